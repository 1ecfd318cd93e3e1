package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/** Describes the defaults of transactional listener containers, once for each factory. */
public final class ContainerDefaults {
  private ContainerDefaults() {}

  /** Returns the problems of one behavior. They are infos, unless an outage breaks a promise. */
  public static List<Problem> of(ContainerDefault.Behavior behavior, KafkaApplication application) {
    return application
        .hazards(ContainerDefault.class)
        .filter(hazard -> hazard.behavior() == behavior)
        .flatMap(hazard ->
            application.flows().stream()
                .filter(flow -> flow.entry().equals(hazard.listener()))
                .map(flow -> problem(hazard, flow)))
        .toList();
  }

  private static Problem problem(ContainerDefault hazard, Flow flow) {
    Problem problem =
        new HazardText("", "", "").at(hazard).withCircumstance(Circumstance.CONTAINER_DEFAULT);
    // A factory that is not in the sources has no place, so its listeners share a cause.
    problem =
        hazard.site().equals(hazard.listener())
            ? problem.withCause(
                List.of(
                    ListenerProblems.applicationOf(flow), flow.module().root(), hazard.behavior()))
            : problem.withRelated(hazard.listener(), "a listener with this default");
    if (!hazard.certain()) {
      return problem
          .withWhy(problem.why() + " It assumes that no setting outside the sources changes this.")
          .withSeverity(Severity.INFO);
    }
    return hazard.behavior() == ContainerDefault.Behavior.DROPS_AFTER_RETRIES && callsOutside(flow)
        ? problem
            .withSeverity(Severity.WARNING)
            .withEvidence(EvidenceClass.ERROR_HANDLER)
            .withMitigation(Mitigation.NOT_PROMISED)
        : problem.withSeverity(Severity.INFO);
  }

  /** An outage of Kafka itself also stops the polls, so it uses up no attempts. */
  private static boolean callsOutside(Flow flow) {
    return !flow.effects().isEmpty() || !flow.unseenWork().gaps().isEmpty();
  }
}
