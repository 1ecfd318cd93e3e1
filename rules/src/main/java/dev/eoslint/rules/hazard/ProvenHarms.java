package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Kind;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.rule.EvidenceTable;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the losses and duplicates that belong to one rule into its problems. */
public final class ProvenHarms {

  private final KafkaApplication application;
  private final List<ProvenHarm> harms;

  /**
   * Pipelines that share code each have a harm there. A misuse of a transaction comes first, then
   * the one that matters most, and then the best proven.
   */
  private final Map<Site, List<ProvenHarm>> weighedBySite = new LinkedHashMap<>();

  /** Takes the harms of these kinds. */
  public ProvenHarms(KafkaApplication application, Kind... kinds) {
    this.application = application;
    this.harms =
        application
            .hazards(ProvenHarm.class)
            .filter(harm -> List.of(kinds).contains(harm.kind()))
            .toList();
    harms.stream()
        .filter(harm -> !harm.isSelfEvident())
        .sorted(
            Comparator.comparing((ProvenHarm harm) ->
                    harm.evidence().isPresent() || harm.stake() == ProvenHarm.Stake.SLIGHT)
                .thenComparing(ProvenHarm::stake)
                .thenComparing(harm -> !harm.assumption().isEmpty())
                .thenComparing(harm ->
                    harm.evidence()
                        .map(EvidenceTable::severityOf)
                        .equals(Optional.of(Severity.INFO))))
        .forEach(harm ->
            weighedBySite.computeIfAbsent(harm.site(), first -> new ArrayList<>()).add(harm));
  }

  /** Returns their problems, each in the words of its context. */
  public List<Problem> problems() {
    return problems(harm -> Stream.of());
  }

  /**
   * Returns their problems, for a rule that can describe some harms more precisely.
   *
   * @param describe gives nothing for a harm that the usual words fit
   */
  public List<Problem> problems(Function<ProvenHarm, Stream<Problem>> describe) {
    return problems(describe, harm -> Optional.empty());
  }

  /** Returns the same, for a rule that also has its own fix for some harms in the usual words. */
  public List<Problem> problems(
      Function<ProvenHarm, Stream<Problem>> describe,
      Function<ProvenHarm, Optional<SuggestedFix>> ownFix) {
    List<Problem> problems = new ArrayList<>(harms.stream().flatMap(describe).distinct().toList());
    problems.addAll(LoopProblems.of(harms, application));
    problems.addAll(ListenerProblems.of(harms, application));
    problems.addAll(SendProblems.unconfirmed(harms));
    Set<Site> worded = problems.stream().map(Problem::site).collect(Collectors.toSet());
    HarmFixes fixes = new HarmFixes(application);
    weighedBySite.values().stream()
        .map(same -> same.get(0))
        .filter(harm -> !worded.contains(harm.site()))
        .map(harm ->
            HarmTexts.problem(harm, ownFix.apply(harm).or(() -> fixes.of(harm)))
                .withPath(harm.path()))
        .forEach(problems::add);
    RetryFixes retries = RetryFixes.of(application);
    return withCauses(
        problems.stream()
            .map(problem -> afterRemoval(problem.site(), retries).orElse(problem))
            .map(this::withEvidence)
            .map(this::withIntent)
            .map(this::withChoices)
            .toList());
  }

  /** Returns whether the pipeline analysis has decided on a harm at {@code site}. */
  public boolean isAt(Site site) {
    return weighedBySite.containsKey(site);
  }

  private Optional<Problem> afterRemoval(Site site, RetryFixes fixes) {
    return harms.stream()
        .filter(harm -> harm.site().equals(site))
        .findFirst()
        .flatMap(fixes::afterRemoval);
  }

  private Problem withIntent(Problem problem) {
    return harms.stream()
        .filter(harm -> harm.site().equals(problem.site()))
        .findFirst()
        .map(harm -> new IntentFixes(application).addTo(problem, harm))
        .orElse(problem);
  }

  /** Returns a problem with the choices of the most certain of its harms. */
  private Problem withChoices(Problem problem) {
    return harms.stream()
        .filter(harm -> harm.site().equals(problem.site()))
        .map(ProvenHarm::choices)
        .min(Comparator.comparing(choices -> TargetChoice.guessesAmong(choices).size()))
        .map(problem::withChoices)
        .orElse(problem);
  }

  private Problem withEvidence(Problem problem) {
    List<ProvenHarm> same = weighedBySite.get(problem.site());
    if (same == null) {
      return problem;
    }
    Problem result = weighed(told(problem, same.get(0)), same.get(0));
    for (ProvenHarm other : same.subList(1, same.size())) {
      result = reachedAgain(result, other);
    }
    return result;
  }

  /** Of the problems with one cause, the first in its file comes first, and so is the one shown. */
  private List<Problem> withCauses(List<Problem> problems) {
    Map<Object, List<Problem>> byCause = new LinkedHashMap<>();
    for (Problem problem : problems) {
      Optional<Object> cause =
          Optional.ofNullable(weighedBySite.get(problem.site()))
              .flatMap(same -> sharedCause(same.get(0)));
      byCause
          .computeIfAbsent(cause.orElseGet(byCause::size), first -> new ArrayList<>())
          .add(cause.map(problem::withCause).orElse(problem));
    }
    return byCause.values().stream()
        .flatMap(same -> same.stream().sorted(Comparator.comparing(Problem::site)))
        .toList();
  }

  /** The branches of a method often repeat one mistake: they send, or hand off the same task. */
  private static Optional<Object> sharedCause(ProvenHarm harm) {
    List<CallStep> toMethod =
        harm.path().stream().takeWhile(call -> !harm.site().contains(call.site())).toList();
    List<Object> method =
        List.of(harm.site().file(), harm.stake(), toMethod.isEmpty() ? harm.other() : toMethod);
    return switch (harm.kind()) {
      case UNCONFIRMED_SEND, GUARD_DEFEATED -> Optional.of(method);
      case HAND_OFF -> Optional.of(List.of(method, harm.work()));
      default -> Optional.empty();
    };
  }

  /** A helper that several pipelines share is one cause. */
  private static Problem reachedAgain(Problem problem, ProvenHarm harm) {
    return harm.path().stream()
        .findFirst()
        .filter(call -> problem.path().stream().noneMatch(step -> step.site().equals(call.site())))
        .map(call -> problem.withRelated(call.site(), "another call that leads to this problem"))
        .orElse(problem);
  }

  /** Of the runs that lose work at one place, the finding shows the one that has decided it. */
  private static Problem told(Problem problem, ProvenHarm harm) {
    return problem.counterexample().isEmpty()
        ? problem.withCounterexample(harm.counterexample())
        : problem;
  }

  private static Problem weighed(Problem problem, ProvenHarm harm) {
    Problem explained = problem.withWhy((problem.why() + " " + harm.assumption()).strip());
    return switch (harm.stake()) {
      case WORK -> explained;
      case DELIBERATE -> explained.withMitigation(Mitigation.DELIBERATE);
      case SIDE_WORK -> explained.withMitigation(Mitigation.SIDE_WORK);
      case SLIGHT -> explained.withSeverity(Severity.INFO);
    };
  }
}
