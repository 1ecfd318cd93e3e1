package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.EvidenceTable;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives each problem of a delivery rule the evidence class of its place. */
final class EvidenceIndex {

  /** The classes of the losses that the search or the suspect pass has decided. */
  private final Map<Site, Set<EvidenceClass>> decided = new HashMap<>();

  /** The classes of what a framework's settings show by themselves. */
  private final Map<Site, Set<EvidenceClass>> stated = new HashMap<>();

  /** The classes that effects have outside a Kafka transaction. */
  private final Map<Site, Set<EvidenceClass>> ofEffects = new HashMap<>();

  private final Map<Site, List<Flow>> callers = new HashMap<>();
  private final Map<Site, List<DeliveryHazard.ProvenHarm>> harms;

  EvidenceIndex(KafkaApplication application) {
    harms =
        application
            .hazards(DeliveryHazard.ProvenHarm.class)
            .collect(Collectors.groupingBy(DeliveryHazard::site));
    application.flows().stream()
        .flatMap(flow -> flow.review().suspects().stream())
        .forEach(suspect ->
            suspect.evidence().ifPresent(evidence -> add(decided, suspect.site(), evidence)));
    application
        .hazards(DeliveryHazard.class)
        .forEach(hazard -> of(hazard).ifPresent(evidence -> add(stated, hazard.site(), evidence)));
    application
        .protocol()
        .pollingFaults(PollingFault.Kind.COMMITS_DISCARDED_RECORDS)
        .forEach(fault -> add(stated, fault.site(), EvidenceClass.EARLY_COMMIT));
    for (Flow flow : application.flows()) {
      flow.effects()
          .forEach(each ->
              callers.computeIfAbsent(each.effect().site(), first -> new ArrayList<>()).add(flow));
    }
    Stream.concat(
            application.flows().stream()
                .flatMap(flow -> flow.effects().stream())
                .map(Flow.SideEffect::effect),
            application.pipelines().stream().flatMap(pipeline -> pipeline.effects().stream()))
        .forEach(effect -> add(ofEffects, effect.site(), of(effect)));
  }

  private static void add(Map<Site, Set<EvidenceClass>> index, Site site, EvidenceClass evidence) {
    index.computeIfAbsent(site, first -> new HashSet<>()).add(evidence);
  }

  private static EvidenceClass of(Effect effect) {
    return effect.kind().domain().remembers()
        ? EvidenceClass.REPEATED_WRITE
        : EvidenceClass.REPEATED_REQUEST;
  }

  private static Optional<EvidenceClass> of(DeliveryHazard hazard) {
    if (hazard instanceof DeliveryHazard.BufferedSend
        || hazard instanceof DeliveryHazard.UnsubscribedSend) {
      return Optional.of(EvidenceClass.UNCHECKED_SEND);
    } else if (hazard instanceof DeliveryHazard.RepeatedWrite) {
      return Optional.of(EvidenceClass.REPEATED_WRITE);
    } else if (hazard instanceof DeliveryHazard.ProvenHarm harm) {
      return harm.context()
          // A catch block that a run has got through has the class that the search gave it.
          .filter(context -> context != FailureHandler.CATCH || harm.counterexample().isEmpty())
          .flatMap(EvidenceIndex::of)
          .or(() -> of(harm));
    }
    return hazard instanceof DeliveryHazard.SplitWrite
        ? Optional.of(EvidenceClass.DUAL_WRITE)
        : Optional.empty();
  }

  private static Optional<EvidenceClass> of(HarmContext context) {
    if (context instanceof FailureHandler handler) {
      return Optional.of(
          handler == FailureHandler.CATCH
              ? EvidenceClass.UNCONFIRMED
              : EvidenceClass.ERROR_HANDLER);
    } else if (context instanceof HarmContext.Acknowledgment) {
      return Optional.of(EvidenceClass.EARLY_COMMIT);
    }
    return context instanceof HarmContext.Send
        ? Optional.of(EvidenceClass.UNCHECKED_SEND)
        : Optional.empty();
  }

  /**
   * An unsaved change is no suspect, and the flow of a sender is not always among those of the
   * model.
   */
  private static Optional<EvidenceClass> of(DeliveryHazard.ProvenHarm harm) {
    return switch (harm.kind()) {
      case UNSAVED_CHANGE -> Optional.of(EvidenceClass.UNCONFIRMED);
      case UNCONFIRMED_SEND, UNOBSERVED_SEND, MARKED_UNSENT ->
          Optional.of(
              harm.counterexample().isEmpty()
                  ? EvidenceClass.UNCONFIRMED
                  : EvidenceClass.UNCHECKED_SEND);
      default -> Optional.empty();
    };
  }

  List<Problem> addedTo(List<Problem> problems, Rule rule) {
    RuleInfo info = rule.getClass().getAnnotation(RuleInfo.class);
    if (info == null) {
      return problems;
    }
    List<EvidenceClass> ofRule = takenBy(info);
    return problems.stream()
        .map(problem ->
            classOf(problem, ofRule)
                // A proof from the producer's states needs no simulated run.
                .filter(any -> problem.proof().filter(Proof::isComplete).isEmpty())
                .map(problem::withEvidence)
                .orElse(problem))
        .map(problem -> isRisk(problem, info) ? problem.withEvidence(EvidenceClass.RISK) : problem)
        .toList();
  }

  private static boolean isRisk(Problem problem, RuleInfo rule) {
    return List.of(rule.evidence()).contains(EvidenceClass.RISK)
        && problem.evidence().isEmpty()
        && problem.severity().orElse(rule.severity()) == Severity.WARNING;
  }

  /**
   * A rule on effects tells an unknown call by the effect itself. A suspect at its place can be of
   * another call, since one line of an SDK sends its reads and its writes.
   */
  private static List<EvidenceClass> takenBy(RuleInfo rule) {
    return Stream.of(rule.evidence())
        .filter(
            each -> each != EvidenceClass.UNKNOWN_CALL || !List.of(rule.tags()).contains("effects"))
        .toList();
  }

  /** One call can have findings of several rules, so only the classes of this rule count. */
  private Optional<EvidenceClass> classOf(Problem problem, List<EvidenceClass> ofRule) {
    // An effect that a Kafka transaction repeats belongs to a headline check, which has no class.
    Stream<Set<EvidenceClass>> ofEffect =
        isInTransaction(problem)
            ? Stream.empty()
            : Stream.ofNullable(ofEffects.get(problem.site()));
    return Stream.concat(ofLoss(problem), ofEffect)
        .flatMap(classes -> ofRule.stream().filter(classes::contains))
        .findFirst()
        .map(evidence ->
            isRepetition(evidence) && problem.counterexample().isEmpty()
                ? EvidenceClass.UNCONFIRMED
                : evidence);
  }

  /**
   * Returns the classes of the harm whose counterexample a problem shows, or else those of all
   * harms at its place. Pipelines that share the code there can have harms of different classes.
   */
  private Stream<Set<EvidenceClass>> ofLoss(Problem problem) {
    return harms.getOrDefault(problem.site(), List.of()).stream()
        .filter(harm ->
            !harm.counterexample().isEmpty()
                && harm.counterexample().equals(problem.counterexample()))
        .min(
            Comparator.comparing(harm ->
                harm.evidence().map(EvidenceTable::severityOf).equals(Optional.of(Severity.INFO))))
        .map(harm ->
            Stream.concat(harm.evidence().stream(), of((DeliveryHazard) harm).stream())
                .map(Set::of))
        .orElseGet(() ->
            Stream.of(decided, stated)
                .flatMap(index -> Stream.ofNullable(index.get(problem.site()))));
  }

  /** A listener without a transaction can share its helper with one that has. */
  private boolean isInTransaction(Problem problem) {
    return FlowPlaces.closestTo(problem, callers.getOrDefault(problem.site(), List.of())).stream()
        .anyMatch(Flow::isTransactional);
  }

  private static boolean isRepetition(EvidenceClass evidence) {
    return evidence == EvidenceClass.REPEATED_WRITE || evidence == EvidenceClass.REPEATED_REQUEST;
  }
}
