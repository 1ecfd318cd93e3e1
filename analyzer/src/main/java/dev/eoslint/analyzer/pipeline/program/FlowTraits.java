package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.LateWork;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.dialect.aop.Advices;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Site;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the traits of a flow from its events, without lowering its code. A doubt counts as yes. */
public final class FlowTraits {
  private FlowTraits() {}

  /** Returns the traits of a flow that would be searched as {@code plans}. */
  public static Set<FlowTrait> of(FlowCode code, List<Programs.Plan> plans) {
    Set<FlowTrait> traits = EnumSet.of(code.onlyProduces() ? FlowTrait.SENDER : FlowTrait.CONSUMER);
    if (code.loop().isPresent()) {
      traits.add(FlowTrait.POLL_LOOP);
    }
    if (code.isTransactional()
        || code.has(FlowTraits::isOfTransaction)
        || plans.stream()
            .flatMap(plan -> plan.container().stream())
            .anyMatch(Container::transactional)) {
      traits.add(FlowTrait.TRANSACTION);
    }
    if (!code.onlyProduces()
        && (code.loop().isPresent()
            || code.has(FlowTraits::commitsOrQueues)
            || plans.stream().anyMatch(FlowTraits::mayCommitEarly))) {
      traits.add(FlowTrait.EARLY_COMMIT);
    }
    return traits;
  }

  private static boolean isOfTransaction(Event event) {
    return !Transactions.around(event.frame()).kafka().isEmpty()
        || event.calls(
            "beginTransaction", "sendOffsetsToTransaction", "commitTransaction", "abortTransaction")
        || event.has(Event.Trait.PERHAPS_IN_TRANSACTION)
        || event.step().stream()
            .flatMap(
                step ->
                    step.operation() instanceof Operation.Send send
                        ? send.producer().stream()
                        : Stream.empty())
            .anyMatch(producer -> !producer.identities().isEmpty());
  }

  private static boolean mayCommitEarly(Programs.Plan plan) {
    List<LibraryCalls.Call> calls =
        plan.trace().calls().all().filter(call -> isPartOf(call, plan)).toList();
    return plan.container()
            .filter(it -> it.commit() == Container.Commit.ON_RETURN && it.task().isEmpty())
            .isEmpty()
        || calls.stream().anyMatch(call -> isLate(call, plan))
        || Stream.concat(
                plan.code().methods().stream(),
                calls.stream().flatMap(call -> call.frame().entered().stream()))
            .distinct()
            .anyMatch(method -> Advices.mayRunElsewhere(plan.code().advisers(), method));
  }

  /** A recoverer is recorded with the start-up code that creates its error handler. */
  private static boolean isPartOf(LibraryCalls.Call call, Programs.Plan plan) {
    Site root = plan.roots().get(0).site();
    return plan.role() == Programs.Role.RECOVERER
        ? root.contains(call.site())
            || call.frame().path().stream().anyMatch(step -> root.contains(step.site()))
        : !call.frame().isStartup();
  }

  private static boolean isLate(LibraryCalls.Call call, Programs.Plan plan) {
    return LateWork.mayStartAt(
        call.type(), call.method(), call.takesObject() && runsElsewhere(call, plan));
  }

  private static boolean runsElsewhere(LibraryCalls.Call call, Programs.Plan plan) {
    return plan.trace().recording().visits(call.site(), call.method()).stream()
        .flatMap(visit -> visit.ran().stream())
        .anyMatch(Visit.Run::elsewhere);
  }

  private static boolean commitsOrQueues(Event event) {
    return event.is(Operation.Basic.ACKNOWLEDGE)
        || event.calls("commitSync", "commitAsync")
        || event.what() == Event.Plain.ENQUEUES;
  }
}
