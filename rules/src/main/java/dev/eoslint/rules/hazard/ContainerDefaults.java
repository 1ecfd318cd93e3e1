package dev.eoslint.rules.hazard;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Describes the defaults of transactional listener containers, once for each factory. */
public final class ContainerDefaults {
  private ContainerDefaults() {}

  /** Returns the problems of one behavior. They are infos, unless an outage breaks a promise. */
  public static List<Problem> of(ContainerDefault.Behavior behavior, KafkaApplication application) {
    List<Found> all =
        application
            .hazards(ContainerDefault.class)
            .flatMap(hazard ->
                application.flows().stream()
                    .filter(flow -> flow.entry().equals(hazard.listener()))
                    .map(flow -> new Found(hazard, flow)))
            .toList();
    Map<List<String>, List<ContainerDefault>> losses =
        all.stream()
            .filter(Found::losesRecords)
            .collect(groupingBy(Found::service, mapping(Found::hazard, toList())));
    return all.stream()
        .filter(each -> each.hazard().behavior() == behavior)
        .map(each -> {
          Problem problem = problem(each.hazard(), each.flow());
          return each.losesRecords()
              ? problem.printedUnder(causeOf(losses.getOrDefault(each.service(), List.of())))
              : problem;
        })
        .toList();
  }

  private record Found(ContainerDefault hazard, Flow flow) {
    boolean losesRecords() {
      return hazard.behavior() != ContainerDefault.Behavior.LEAVES_RECOVERED_OFFSET;
    }

    List<String> service() {
      return List.of(ListenerProblems.applicationOf(flow), flow.module().root());
    }
  }

  /** Returns the heading of the one message on all defaults that lose the records of a service. */
  private static FixDetails.Cause causeOf(List<ContainerDefault> losses) {
    String harms =
        losses.stream()
            .map(ContainerDefault::behavior)
            .sorted()
            .map(behavior ->
                behavior == ContainerDefault.Behavior.SKIPS_FENCED_RECORDS
                    ? "skips the records of a fenced transaction"
                    : "drops a record that has failed 10 times")
            .distinct()
            .collect(joining(", and "));
    return new FixDetails.Cause(
        Collections.min(losses.stream().map(ContainerDefault::site).toList()),
        "By default, the transactional container %s.".formatted(harms));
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
