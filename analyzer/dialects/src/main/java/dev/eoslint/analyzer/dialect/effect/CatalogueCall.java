package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.CallOutcome;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.StoreAccess;
import dev.eoslint.analyzer.dialect.effect.catalogue.CallRule;
import dev.eoslint.analyzer.dialect.effect.catalogue.Receiver;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.http.RequestInterceptors;
import dev.eoslint.analyzer.dialect.effect.http.RequestSteps;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.persistence.StatementSteps;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** One call of a library method, executed step by step. */
final class CatalogueCall {

  private final Invocation invocation;
  private final Receiver receiver;
  private final Draft draft;
  private final CallObjects objects;
  private final CallOutcome outcome;
  private final RequestSteps request;
  private final StatementSteps statement;
  private final ContentSteps content;
  private final EffectSteps effect;

  CatalogueCall(
      Invocation invocation,
      Receiver receiver,
      EffectReporter reporter,
      RequestInterceptors interceptors) {
    this.invocation = invocation;
    this.receiver = receiver;
    this.draft = draft(invocation, receiver);
    this.objects = new CallObjects(invocation);
    this.outcome = new CallOutcome(invocation, receiver, draft, reporter);
    this.request = new RequestSteps(invocation, objects, draft, outcome, reporter, interceptors);
    this.statement = new StatementSteps(invocation, objects, draft, outcome, reporter);
    this.content = new ContentSteps(objects, draft);
    StoreAccess store = new StoreAccess(invocation, draft, outcome, reporter);
    this.effect = new EffectSteps(invocation, objects, draft, outcome, store);
  }

  /** A request that comes from elsewhere may hold anything. */
  private static Draft draft(Invocation invocation, Receiver receiver) {
    Optional<LibraryObject> object = invocation.receiverAs(LibraryObject.class);
    Draft draft = object.map(Draft::of).orElseGet(Draft::empty);
    boolean fromElsewhere = invocation.receiver().isPresent() && object.isEmpty();
    if (fromElsewhere && receiver == Receiver.REQUEST) {
      draft.markUnseen();
    }
    return draft;
  }

  AbstractValue execute(CallRule rule) {
    rule.steps().forEach(this::execute);
    objects.runOthers(runsElsewhere() ? Timing.ELSEWHERE : Timing.MAYBE);
    if (isAboutReceiver(rule)) {
      objects.storeInReceiver(draft);
    }
    return outcome.returned().orElseGet(() -> defaultResult(rule));
  }

  /** A request that waits runs what it is given later, a scheduler on a thread of its own. */
  private boolean runsElsewhere() {
    return receiver == Receiver.LAZY || receiver == Receiver.WORKFLOW;
  }

  /** What is said of one request does not hold for the next one that the same client makes. */
  private static boolean isAboutReceiver(CallRule rule) {
    return rule.steps().stream()
        .map(RowStep::kind)
        .allMatch(kind ->
            kind != RowStep.Kind.NEW
                && kind != RowStep.Kind.COPY
                && (kind.isDescription()
                    || kind == RowStep.Kind.WRITES_BODY
                    || kind == RowStep.Kind.READS_ANSWER));
  }

  private void execute(RowStep step) {
    switch (step.kind().subject()) {
      case CHOICE -> {
        // It held, or the row would not have been chosen.
      }
      case RESULT -> result(step).filter(result -> !outcome.isCheck()).ifPresent(outcome::returns);
      case REQUEST -> request.execute(step);
      case STATEMENT -> statement.execute(step);
      case CONTENT -> content.execute(step);
      case EFFECT -> effect.execute(step);
    }
  }

  private Optional<AbstractValue> result(RowStep step) {
    return switch (step.kind()) {
      case NEW -> Optional.of(objects.created(step.text(), draft));
      case COPY -> invocation.type().map(type -> objects.created(type.name(), draft));
      case SELF -> invocation.receiver();
      case VALUE -> objects.argument(step, 0);
      case GIVES -> draft.url();
      case INSTANCE -> objects.argument(step, 0).flatMap(AbstractValue::text).map(this::instance);
      case JSON -> objects.argument(step, 0).flatMap(this::json);
      case LENDS -> lend(step);
      default -> throw new IllegalStateException("No result: " + step.kind());
    };
  }

  /** Runs the callback of {@code jdbi.withHandle(handle -> …)} on the object that it is lent. */
  private Optional<AbstractValue> lend(RowStep step) {
    AbstractValue lent =
        step.text().isEmpty()
            ? objects
                .argument(step, 1)
                .flatMap(AbstractValue::text)
                .map(this::instance)
                .orElseGet(AbstractValue::opaque)
            : objects.emptyObject(step.text());
    return objects
        .argument(step, 0)
        .filter(objects::isClosure)
        .map(code -> objects.run(code, lent));
  }

  private AbstractValue instance(String className) {
    return AbstractValue.ofType(invocation.frame().type().named(className));
  }

  private Optional<AbstractValue> json(AbstractValue object) {
    AbstractValue content = AbstractValue.derivedFrom(Sources.of(object, invocation.state()));
    Optional<AbstractValue> changing =
        ValueOrigins.ofContent(object, invocation.state())
            .generator()
            .map(generator ->
                Scalars.concatenation(
                    List.of(
                        AbstractValue.of(new Value.Random(generator, List.of(invocation.site()))),
                        content)));
    return BodyKeys.serialized(object, changing.orElse(content), invocation).or(() -> changing);
  }

  /** Steps that only say something leave a builder as it is; others answer something unknown. */
  private AbstractValue defaultResult(CallRule rule) {
    boolean builds =
        (receiver == Receiver.REQUEST || receiver == Receiver.LAZY)
            && rule.steps().stream().allMatch(step -> step.kind().isDescription());
    if (builds && invocation.receiver().isPresent()) {
      return invocation.receiver().get();
    }
    return outcome.result();
  }
}
