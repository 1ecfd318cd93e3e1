package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.RemovedInputs;
import dev.eoslint.analyzer.dialect.effect.catalogue.CallRule;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.Receiver;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.catalogue.TypeRules;
import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.http.HttpRequests;
import dev.eoslint.analyzer.dialect.effect.http.RequestInterceptors;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Follows the library calls that the catalogue describes. */
final class CatalogueCalls implements LibrarySemantics {

  private final Catalogue catalogue;
  private final EffectReporter reporter;
  private final RequestInterceptors interceptors;
  private final Function<String, Optional<KafkaVersion>> versions;
  private Optional<Unsent> unsent = Optional.empty();

  CatalogueCalls(
      Catalogue catalogue,
      Function<String, Optional<KafkaVersion>> versions,
      EffectReporter reporter,
      RequestInterceptors interceptors) {
    this.versions = versions;
    this.catalogue = catalogue;
    this.reporter = reporter;
    this.interceptors = interceptors;
  }

  @Override
  public boolean actsOn(String qualifiedName) {
    return catalogue.rulesOf(qualifiedName).isPresent();
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return catalogue.knows(qualifiedName) || DuplicateKeys.isException(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    if (catalogue.isMarked("names", typeName)) {
      return Optional.of(AbstractValue.known(field, site));
    } else if (catalogue.isMarked("headers", typeName)) {
      return Optional.of(
          AbstractValue.known(field.toLowerCase(Locale.ROOT).replace('_', '-'), site));
    }
    return Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation written) {
    Invocation invocation = withoutSession(UntypedClients.typed(written, catalogue));
    Optional<TypeRules> rules =
        invocation
            .type()
            .filter(type -> type.arrayDepth() == 0)
            .filter(type -> type.symbol().isEmpty() || catalogue.isDeclared(type.name()))
            .map(JavaType::name)
            .flatMap(catalogue::rulesOf);
    if (rules.isEmpty() || !isFollowed(rules.get(), invocation)) {
      return Optional.empty();
    }
    Optional<CallRule> rule =
        rules
            .get()
            .rule(
                invocation.method(),
                invocation.arguments().size(),
                choice -> holds(choice, invocation));
    if (rule.isEmpty() || rule.get().isInert()) {
      rule.ifPresent(inert -> RemovedInputs.noteInert(inert, invocation));
      return Optional.empty();
    }
    Receiver receiver = rules.get().receiver();
    AbstractValue result =
        new CatalogueCall(invocation, receiver, reporter, interceptors).execute(rule.get());
    invocation
        .state()
        .object(result, LibraryObject.class)
        .filter(object -> isLazy(object.type()))
        .filter(publisher -> publisher.creation().equals(Optional.of(invocation.site())))
        .map(Draft::of)
        .ifPresent(draft ->
            reporter.awaitsSubscriber(
                draft, () -> HttpRequests.describe(draft, invocation), invocation));
    unsent =
        rule.get().steps().stream()
            .filter(step -> step.kind() == RowStep.Kind.SENDS_IF_DROPPED)
            .findFirst()
            .map(step -> new Unsent(invocation, receiver, step));
    return Optional.of(result);
  }

  private boolean isLazy(JavaType type) {
    return catalogue
        .rulesOf(type.name())
        .filter(rules -> rules.receiver() == Receiver.LAZY)
        .isPresent();
  }

  /** Tells overloads of one length apart, and options that change what a call does. */
  private static boolean holds(RowStep choice, Invocation call) {
    CallObjects objects = new CallObjects(call);
    List<AbstractValue> tested =
        choice.operands().isEmpty() ? call.arguments() : objects.arguments(choice);
    return choice.kind() == RowStep.Kind.IF_GIVEN
        || tested.stream()
            .flatMap(value ->
                (choice.kind() == RowStep.Kind.IF_TYPE
                        ? simpleType(value, objects)
                        : spelling(value.asValue()))
                    .stream())
            .anyMatch(choice::lists);
  }

  private static Optional<String> simpleType(AbstractValue value, CallObjects objects) {
    ScalarType scalar = ScalarType.of(value);
    if (value instanceof AbstractValue.Null) {
      return Optional.of("null");
    } else if (scalar != ScalarType.UNSTATED) {
      return Optional.of(scalar.isNumeric() ? "Number" : "String");
    }
    return objects.typeOf(value).map(Words::afterLastDot);
  }

  /** Of the constant of a library, only the name is known. */
  private static Optional<String> spelling(Value value) {
    return value instanceof Value.External constant && Value.isUnseenConstant(value)
        ? Optional.of(Words.afterLastDot(constant.name()))
        : value.text();
  }

  /** MongoDB has an overload of each method that takes a session first, and does the same. */
  private Invocation withoutSession(Invocation call) {
    return call.argument(0)
            .flatMap(new CallObjects(call)::typeOf)
            .filter(type -> catalogue.isMarked("session", type))
            .isEmpty()
        ? call
        : new Invocation(
            call.site(),
            call.type(),
            call.receiver(),
            call.method(),
            call.arguments().subList(1, call.arguments().size()),
            call.state(),
            call.frame(),
            call.engine());
  }

  /** The latest call, if some releases of its library send the request without a further one. */
  private record Unsent(Invocation invocation, Receiver receiver, RowStep step) {}

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    Optional<Unsent> dropped = unsent.filter(latest -> latest.invocation().site().equals(call));
    unsent = Optional.empty();
    dropped.ifPresent(request ->
        new CatalogueCall(request.invocation(), request.receiver(), reporter, interceptors)
            .execute(new CallRule(Set.of(), stepsInVersion(request.step()))));
  }

  private List<RowStep> stepsInVersion(RowStep sendsIfDropped) {
    String[] words = sendsIfDropped.text().split(" ", 2);
    Optional<KafkaVersion> used = versions.apply(words[0]);
    if (used.isEmpty()) {
      return List.of(
          new RowStep(RowStep.Kind.KIND, List.of(), EffectKind.HTTP.name()),
          new RowStep(RowStep.Kind.MAY_ADD, List.of(), ""));
    }
    return used.get().isMinorOrLater(KafkaVersion.parse(words[1]).orElseThrow())
        ? List.of()
        : List.of(new RowStep(RowStep.Kind.SENDS, List.of(), ""));
  }

  private static boolean isFollowed(TypeRules rules, Invocation invocation) {
    return rules.receiver() != Receiver.LAZY
        || invocation.receiverAs(LibraryObject.class).isPresent();
  }
}
