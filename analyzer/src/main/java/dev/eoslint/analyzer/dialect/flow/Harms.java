package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.GuardedSend;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** States violations in terms that hold for every framework. */
record Harms(FlowCode code, Search search, FactCollector facts) {
  void add(Violation violation) {
    if (!violation.cause().loses() && !violation.isOfSend()) {
      add(violation, ProvenHarm.Kind.GUARD_DEFEATED);
      return;
    }
    Optional<ProvenHarm.Kind> kind =
        Arrays.stream(ProvenHarm.Kind.values())
            .filter(each -> each.name().equals(violation.cause().name()))
            .findFirst();
    kind.ifPresent(
        known ->
            add(
                violation,
                known == ProvenHarm.Kind.EARLY_COMMIT
                        && code.isTransactional()
                        && violation.isOfSend()
                    ? ProvenHarm.Kind.UNPROCESSED
                    : known == ProvenHarm.Kind.MARKED_EARLY && violation.isOfSend()
                        ? ProvenHarm.Kind.SEND_SKIPPED
                        : known));
  }

  void add(Violation violation, ProvenHarm.Kind kind) {
    Step step = violation.step();
    boolean atStep = kind == ProvenHarm.Kind.SEND_SKIPPED;
    if (atStep) {
      code.events(event -> event.isSend() && search.isAt(step, event))
          .findFirst()
          .ifPresent(send -> addGuardedSend(violation, send));
    }
    facts.addHazard(
        new ProvenHarm(
            atStep ? step.site() : violation.site(),
            kind,
            atStep ? violation.site() : violation.other(),
            step.site(),
            step.action() instanceof Step.Send send ? send.topic() : "",
            step.path(),
            violation.counterexample()));
  }

  /** The released model has a skipped send among the actions of its transaction or pipeline. */
  private void addGuardedSend(Violation violation, Event send) {
    Frame frame = send.frame();
    GuardedSend guarded =
        new GuardedSend(
            send.site(),
            violation.site(),
            search.nameAt(violation.site()),
            violation.other(),
            orderOf(violation, send),
            frame.path());
    if (facts.addToEnclosing(guarded, frame)) {
      return;
    }
    List<ScopeFact> open =
        code.events(event -> event.isAt(send.site(), frame.path()))
            .flatMap(event -> event.as(Event.ClientCall.class).stream())
            .flatMap(call -> call.transactions().stream())
            .distinct()
            .toList();
    open.forEach(scope -> scope.add(Actions.withPath(guarded, scope.pathFrom(frame.path()))));
    facts.pipelines().stream()
        .filter(pipeline -> open.isEmpty() && pipeline.entry().equals(code.flow().entry()))
        .forEach(
            pipeline -> pipeline.add(Actions.withPath(guarded, pipeline.pathFrom(frame.path()))));
  }

  private GuardedSend.Order orderOf(Violation violation, Event send) {
    if (Transactions.around(send.frame()).database().isPresent()
        && code.has(
            mark ->
                mark.site().equals(violation.other()) && mark.is(Operation.Basic.DATABASE_WRITE))) {
      return GuardedSend.Order.WITH_ENCLOSING_DATABASE_COMMIT;
    }
    return code.has(mark -> mark.site().equals(violation.other()) && mark.order() < send.order())
        ? GuardedSend.Order.BEFORE_SEND
        : GuardedSend.Order.BEFORE_KAFKA_COMMIT;
  }
}
