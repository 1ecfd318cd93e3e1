package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Simulates the operators of Reactor and Mutiny, such as {@code map}, {@code block} and {@code
 * subscribe}, for the model checker. A reactive chain runs in one thread, an item at a time.
 */
final class Chains {
  private Chains() {}

  /**
   * A group of Mutiny, such as {@code onFailure()}, which says what the next method means.
   *
   * @param opening the call that may have a filter as its argument
   */
  private record Group(Publisher source, String name, LibraryCall opening) implements Publisher {
    @Override
    public void subscribe(Consumer<Val> onNext) {
      source.subscribe(onNext);
    }
  }

  static Val call(Publisher self, LibraryCall call) {
    if (self instanceof Group group) {
      return ofGroup(group, call);
    }
    Host host = call.host();
    Kind kind = searched(ReactiveOperator.of(call.method()));
    return switch (kind) {
      case SELECTOR -> new Group(self, call.method(), call);
      case COLLECT ->
          call.arguments().isEmpty()
              ? self
              : Signals.gathered(
                  self, items -> Signals.just(Collector.collect(call.argument(0), items)));
      case BLOCK -> Values.await(self, host);
      case BLOCK_FIRST -> Operands.first(Signals.all(self));
      case BLOCK_OPTIONAL -> {
        Val result = Values.await(self, host);
        yield result instanceof Data ? result : Sequence.optional(result);
      }
      case TO_ITERABLE -> Sequence.list(Signals.all(self));
      case TO_STREAM -> Sequence.stream(Signals.all(self));
      case SUBSCRIBE -> new Subscription(self, call);
      case TO_FUTURE -> new Subscription(self, call).promise();
      case APPLY -> host.isFunction(call.argument(0)) ? Operands.apply(call, 0, self) : self;
      default -> operator(kind, self, call);
    };
  }

  private static Kind searched(ReactiveOperator operator) {
    return operator.is(Trait.NOT_SEARCHED) ? Kind.UNKNOWN : operator.kind();
  }

  /** Returns what a method does behind a selector, where {@code first} takes several items. */
  private static Kind selected(String method) {
    Kind own = searched(ReactiveOperator.ofMutiny(method));
    return method.equals("first")
        ? Kind.TAKE
        : own == Kind.UNKNOWN ? searched(ReactiveOperator.of(method)) : own;
  }

  private static Val ofGroup(Group group, LibraryCall call) {
    Publisher source = group.source();
    String method = call.method();
    switch (method) {
      case "ifNull", "ifNotNull", "ifEmpty", "retry" -> {
        return new Group(source, method, group.opening());
      }
      case "withBackOff", "withJitter", "after", "asOptional" -> {
        return group;
      }
      default -> {}
    }
    Val filter = group.opening().argument(0);
    return switch (group.name()) {
      case "await" -> Values.await(source, call.host());
      case "onItem", "select" -> operator(selected(method), source, call);
      case "retry" ->
          Recoveries.retry(
              source,
              method.equals("atMost") ? call.argument(0) : Val.NULL,
              group.opening().arguments().isEmpty() && !Operands.hasFunction(call),
              call.host());
      case "onFailure" ->
          Recoveries.onFailure(
              source,
              filter,
              call,
              failure ->
                  switch (method) {
                    case "invoke", "call" ->
                        Recoveries.failAfter(
                            () -> Values.await(Operands.apply(call, 0, failure), call.host()),
                            failure);
                    case "transform" ->
                        throw new Thrown(Operands.failure(Operands.apply(call, 0, failure)));
                    case "recoverWithNull" -> Signals.just(Val.NULL);
                    case "recoverWithCompletion" -> Signals.of(List.of());
                    default -> Signals.flat(given(call, failure), call.host());
                  });
      case "onItemOrFailure" -> Recoveries.onItemOrFailure(source, call);
      case "onTermination" -> operator(Kind.ON_TERMINATE, source, call);
      case "onCompletion" ->
          operator(
              method.equals("invoke") || method.equals("call")
                  ? Kind.ON_COMPLETE
                  : Kind.CONCAT_WITH,
              source,
              call);
      case "ifEmpty" -> operator(Kind.SWITCH_IF_EMPTY, source, call);
      case "ifNull", "ifNotNull" ->
          Signals.each(
              source,
              call,
              (item, out) -> {
                boolean isNull = item.equals(Val.NULL) || Signals.isAbsent(item, call);
                if (isNull != group.name().equals("ifNull")) {
                  out.accept(isNull ? Val.NULL : item);
                } else if (method.startsWith("fail")) {
                  throw new Thrown(Operands.failure(Sources.supplied(call)));
                } else {
                  (isNull
                          ? Signals.flat(Sources.supplied(call), call.host())
                          : operator(selected(method), Signals.just(item), call))
                      .subscribe(out);
                }
              });
      // Timeouts, cancellation and overflow do not happen in a run.
      default -> source;
    };
  }

  private static Publisher operator(Kind kind, Publisher source, LibraryCall call) {
    Host host = call.host();
    // Mutiny passes on a null item where Reactor is empty.
    Publisher present =
        call.op().type().startsWith("io.smallrye") ? source : Signals.found(source, call);
    return switch (kind) {
      case MAP ->
          Signals.each(present, call, (item, out) -> out.accept(Operands.apply(call, 0, item)));
      case MAP_ITEM ->
          Signals.each(source, call, (item, out) -> out.accept(Operands.apply(call, 0, item)));
      case MERGE, MERGE_IN_ORDER, CONCAT -> flatMap(present, call);
      case CHAIN -> flatMap(source, call);
      case FLATTEN_COLLECTION ->
          Signals.each(
              source,
              call,
              (item, out) ->
                  host.elements(
                          host.isFunction(call.argument(0)) ? Operands.apply(call, 0, item) : item)
                      .forEach(out));
      case OBSERVE, DELAY ->
          Signals.each(
              source,
              call,
              (item, out) -> {
                Val result = Operands.apply(call, 0, item);
                if (kind == Kind.DELAY) {
                  Values.await(result, host);
                }
                out.accept(item);
              });
      case FILTER, FILTER_WHEN ->
          Signals.each(
              source,
              call,
              (item, out) -> {
                if (Operands.holds(call, Values.await(Operands.apply(call, 0, item), host))) {
                  out.accept(item);
                }
              });
      case ZIP_WITH_OTHER, ZIP_WITH_RESULT ->
          Signals.each(
              source,
              call,
              (item, out) -> {
                Val other = Values.await(given(call, item), host);
                out.accept(
                    host.isFunction(call.argument(1))
                        ? Operands.apply(call, 1, item, other)
                        : Sequence.list(List.of(item, other)));
              });
      case FAIL ->
          Signals.each(
              source,
              call,
              (item, out) -> {
                throw new Thrown(Operands.failure(given(call, item)));
              });
      case ON_SUBSCRIBE, BEFORE_SUBSCRIBE ->
          out -> {
            Operands.apply(call, 0, Data.named("subscription"));
            source.subscribe(out);
          };
      case CONCAT_WITH, MERGE_WITH, ON_COMPLETE ->
          out -> {
            source.subscribe(out);
            Signals.flat(Sources.supplied(call), host)
                .subscribe(kind == Kind.ON_COMPLETE ? ignored -> {} : out);
          };
      case SWITCH_IF_EMPTY, DEFAULT_IF_EMPTY ->
          out -> {
            List<Val> seen = new ArrayList<>();
            Signals.found(source, call).subscribe(out.andThen(seen::add));
            if (seen.isEmpty()) {
              Signals.flat(Sources.supplied(call), host).subscribe(out);
            }
          };
      default -> ofAllItems(kind, source, call);
    };
  }

  private static Publisher ofAllItems(Kind kind, Publisher source, LibraryCall call) {
    Val first = call.argument(0);
    Function<List<Val>, Publisher> next =
        switch (kind) {
          case THEN ->
              items ->
                  call.arguments().isEmpty()
                      ? Signals.of(List.of())
                      : Signals.flat(first, call.host());
          case THEN_RETURN -> items -> Signals.flat(Sources.supplied(call), call.host());
          case ON_SUCCESS ->
              items -> {
                Operands.applyTo(call, 0, Operands.last(items));
                return Signals.of(items);
              };
          case COLLECT_LIST -> items -> Signals.just(Sequence.list(items));
          case BUFFER -> items -> Signals.of(Containers.chunks(items, first));
          case WINDOW -> items -> publishers(Containers.chunks(items, first), call);
          case GROUP ->
              items -> {
                Map<Val, Sequence> groups = new LinkedHashMap<>();
                items.forEach(item ->
                    groups
                        .computeIfAbsent(
                            Operands.key(Operands.applyTo(call, 0, item)),
                            key -> Sequence.list(List.of()))
                        .add(item));
                return publishers(List.copyOf(groups.values()), call);
              };
          case COUNT -> items -> Signals.just(Num.size(items.size()));
          case HAS_ELEMENTS ->
              items ->
                  Signals.just(
                      Operands.last(items) instanceof Data data && data.is(Data.ANSWER)
                          ? data
                          : Val.of(!items.isEmpty()));
          case LAST ->
              items -> Signals.of(items.subList(Math.max(0, items.size() - 1), items.size()));
          case FIRST -> items -> Signals.of(items.subList(0, Math.min(1, items.size())));
          case TAKE ->
              items ->
                  Signals.of(
                      items.subList(0, Operands.position(first, items.size(), items.size())));
          case REDUCE ->
              items -> {
                Val result = Streams.reduce(items, call);
                return call.arguments().size() == 1
                    ? Signals.of(call.host().elements(result))
                    : Signals.just(result);
              };
          default -> null;
        };
    return next == null ? Recoveries.operator(kind, source, call) : Signals.gathered(source, next);
  }

  private static Publisher flatMap(Publisher source, LibraryCall call) {
    return Signals.each(
        source,
        call,
        (item, out) -> Signals.flat(Operands.apply(call, 0, item), call.host()).subscribe(out));
  }

  private static Publisher publishers(List<Val> lists, LibraryCall call) {
    return Signals.of(
        lists.stream().<Val>map(each -> Signals.of(call.host().elements(each))).toList());
  }

  private static Val given(LibraryCall call, Val input) {
    return call.host().isFunction(call.argument(0))
        ? Operands.apply(call, 0, input)
        : call.argument(0);
  }
}
