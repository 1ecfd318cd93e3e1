package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.FixContext.EventId;
import dev.eoslint.analyzer.model.FreeNames;
import dev.eoslint.analyzer.model.InboxCall;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spells the id of the consumed record with the variables of the user's code.
 *
 * @param entry the method that receives the record
 * @param copiesRecord whether a retry gets a copy of the record, so that its offset is no id
 */
record EventIds(MethodSymbol entry, boolean copiesRecord) {
  private static final String RECORD = "ConsumerRecord";
  private static final Set<String> BATCHES = Set.of("List", "Collection", "Set", RECORD + "s");

  /** Returns the expression for a place in the receiving method. */
  Optional<EventId> inEntry(Site place) {
    return idAmong(receivedAt(place), entry.owner());
  }

  /**
   * Returns the expression in a method that the entry calls at {@code place}. Only a parameter of a
   * received type counts, since another may be an outgoing event, or its id.
   */
  Optional<EventId> inCallee(MethodSymbol callee, Site place) {
    Set<String> received =
        receivedAt(place).stream()
            .map(each -> entry.owner().resolve(each.type()))
            .flatMap(type -> Stream.concat(Stream.of(type), type.arguments().stream()))
            .map(JavaType::name)
            .collect(Collectors.toSet());
    return idAmong(
        callee.declaration().parameters().stream()
            .filter(
                each ->
                    !isId(each.name())
                        && received.contains(callee.owner().resolve(each.type()).name()))
            .toList(),
        callee.owner());
  }

  /**
   * Returns the id for a call of the inbox in the receiving method, with the parameter or the loop
   * that it takes to get one.
   *
   * @param place a write that the call will contain
   */
  InboxCall.Id forInbox(Site place) {
    Optional<EventId> visible = inEntry(place);
    Optional<Variable> batch =
        entry.declaration().parameters().stream()
            .filter(each -> BATCHES.contains(entry.owner().resolve(each.type()).simpleName()))
            .filter(each -> !each.hasAnnotation("Header"))
            .findFirst();
    String name = freeName("record", entry);
    if (batch.isEmpty()) {
      return visible.isPresent() || copiesRecord
          ? new InboxCall.Id(visible, Optional.empty(), false, Optional.empty())
          : new InboxCall.Id(
              Optional.of(positionOf(name)),
              Optional.of(RECORD + "<?, ?> " + name),
              false,
              Optional.empty());
    } else if (entry
        .find(Statement.Loop.class)
        .anyMatch(loop -> loop.site().contains(place) && isOverRecords(loop))) {
      return new InboxCall.Id(visible, Optional.empty(), true, Optional.empty());
    }
    TypeName all = batch.get().type();
    Optional<TypeName> element =
        all.name().endsWith(RECORD + "s")
            ? Optional.of(new TypeName(all.site(), RECORD, all.arguments(), 0))
            : all.arguments().stream().findFirst();
    return new InboxCall.Id(
        element.flatMap(
            type ->
                idAmong(
                    List.of(new Variable(place, name, type, Optional.empty(), Set.of(), List.of())),
                    entry.owner())),
        Optional.empty(),
        true,
        element.map(
            type -> "for (%s %s : %s)".formatted(spelling(type), name, batch.get().name())));
  }

  /**
   * Adds the position of the record to an id, so that it matches a retry, but not the same event
   * published twice. The event id stays, since a topic that is created anew reuses offsets.
   */
  InboxCall.Id withPosition(InboxCall.Id id) {
    if (id.batch() || copiesRecord || id.code().filter(code -> !code.isOffset()).isEmpty()) {
      return id;
    }
    Optional<String> record =
        entry.declaration().parameters().stream()
            .filter(each -> hasPosition(entry.owner().resolve(each.type())))
            .map(Variable::name)
            .findFirst();
    String name = record.orElseGet(() -> freeName("record", entry));
    String code =
        "%1$s + \"@\" + %2$s.partition() + \"-\" + %2$s.offset()"
            .formatted(id.code().get().code(), name);
    return new InboxCall.Id(
        Optional.of(new EventId(code, /* isOffset= */ true)),
        record.isPresent() ? Optional.empty() : Optional.of(RECORD + "<?, ?> " + name),
        false,
        Optional.empty());
  }

  private static boolean hasPosition(JavaType type) {
    return Set.of(RECORD, "ConsumerRecordMetadata").contains(type.simpleName());
  }

  private static String spelling(TypeName type) {
    String arguments =
        type.arguments().stream().map(EventIds::spelling).collect(Collectors.joining(", "));
    return (type.wildcard() ? "? extends " : "")
        + type.name()
        + (arguments.isEmpty() ? "" : "<" + arguments + ">")
        + "[]".repeat(type.arrayDepth());
  }

  /** Returns {@code name}, with a number if a method or its class uses that already. */
  static String freeName(String name, MethodSymbol method) {
    Set<String> used =
        Stream.concat(
                method.declaration().parameters().stream().map(Variable::name),
                method.locals().stream().map(local -> local.declaration().name()))
            .collect(Collectors.toSet());
    return FreeNames.choose(
        each -> used.contains(each) || method.owner().field(each).isPresent(), name);
  }

  private static EventId positionOf(String record) {
    return new EventId(
        "%1$s.topic() + \"-\" + %1$s.partition() + \"-\" + %1$s.offset()".formatted(record),
        /* isOffset= */ true);
  }

  /** Returns whether a loop runs over the records of a batch or a poll. */
  boolean isOverRecords(Statement.Loop loop) {
    return loop.element()
            .filter(each -> entry.owner().resolve(each.type()).simpleName().equals(RECORD))
            .isPresent()
        || (entry.declaration().site().contains(loop.site())
            && loop.iterable()
                .filter(all -> mentionsAny(Stream.of(all), entry.declaration().parameters()))
                .isPresent());
  }

  /**
   * Returns the parameters, the elements of their batch, and the local variables that are parsed
   * from those.
   */
  private List<Variable> receivedAt(Site place) {
    List<Variable> received = new ArrayList<>(entry.declaration().parameters());
    entry
        .find(Statement.Loop.class)
        .filter(loop -> loop.site().contains(place) && isOverRecords(loop))
        .forEach(loop -> loop.element().ifPresent(received::add));
    entry
        .find(Statement.Block.class)
        .filter(block -> block.site().contains(place))
        .flatMap(
            block -> block.statements().stream().takeWhile(each -> !each.site().contains(place)))
        .flatMap(each -> each.variables().stream())
        .filter(local -> isParsed(local, received))
        .forEachOrdered(received::add);
    return received;
  }

  private boolean isParsed(Variable local, List<Variable> received) {
    return local.initialiser().orElse(null) instanceof Expression.Call call
        && Set.of("readValue", "fromJson", "parseObject", "parseFrom").contains(call.name())
        && mentionsAny(call.arguments().stream().map(EventIds::startOf), received);
  }

  private boolean mentionsAny(Stream<Expression> code, List<Variable> variables) {
    return code.anyMatch(each -> variables.stream().anyMatch(entry.part(each)::names));
  }

  /** Returns what a chain of calls starts with. */
  static Expression startOf(Expression chain) {
    Expression start = chain;
    while (start instanceof Expression.Call call && call.scope().isPresent()) {
      start = call.scope().get();
    }
    return start;
  }

  private Optional<EventId> idAmong(List<Variable> variables, TypeSymbol scope) {
    return Stream.concat(
            variables.stream()
                .flatMap(
                    each ->
                        (isId(each.name())
                                ? Optional.of(each.name())
                                : idOf(each.name(), scope.resolve(each.type())))
                            .stream())
                .map(code -> new EventId(code, /* isOffset= */ false)),
            variables.stream()
                .filter(each -> !copiesRecord && hasPosition(scope.resolve(each.type())))
                .map(each -> positionOf(each.name())))
        .findFirst();
  }

  private static Optional<String> idOf(String value, JavaType type) {
    if (type.simpleName().equals(RECORD) && type.arguments().size() == 2) {
      return idOf(value + ".value()", type.arguments().get(1));
    } else if (type.is("org.springframework.messaging.Message") && type.arguments().size() == 1) {
      return idOf(value + ".getPayload()", type.arguments().get(0));
    }
    return type.declaration().or(type::generated).filter(any -> type.arrayDepth() == 0).stream()
        .flatMap(payload -> payload.lineage().stream())
        .flatMap(owner -> accessorsIn(owner.declaration()))
        .findFirst()
        .map(accessor -> value + "." + accessor);
  }

  private static Stream<String> accessorsIn(TypeDeclaration type) {
    return Stream.of(
            type.recordComponents().stream()
                .map(Variable::name)
                .filter(EventIds::isId)
                .map(name -> name + "()"),
            type.methods().stream()
                .filter(method -> method.parameters().isEmpty() && isId(method.name()))
                .map(method -> method.name() + "()"),
            type.fields().stream()
                .filter(
                    field ->
                        !field.isStatic()
                            && isId(field.name())
                            && field.modifiers().contains("public"))
                .map(Variable::name))
        .flatMap(each -> each);
  }

  private static boolean isId(String name) {
    return Guess.EVENT_ID.matches(name);
  }
}
