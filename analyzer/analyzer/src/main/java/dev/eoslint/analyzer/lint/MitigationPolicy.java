package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lowers a warning to an info if a {@link Mitigation} applies, such as a setting for local use or
 * the loss of mere side work. It weighs that against the pipeline's transaction and promised
 * guarantee, to decide whether the warning is worth a failed build.
 *
 * @param loadGenerators those of the flows that only produce test data
 * @param isPromised whether a comment or setting promises that a flow loses nothing
 * @param isLocalSetting whether a place is a setting of a profile for local use or tests
 * @param newer lowers what rests on a release that is not supported yet
 */
record MitigationPolicy(
    List<Flow> flows,
    List<Flow> loadGenerators,
    Predicate<Flow> isPromised,
    Predicate<Site> isLocalSetting,
    NewerReleases newer) {

  MitigationPolicy(
      List<Flow> flows,
      Predicate<Flow> isPromised,
      Predicate<Site> isLocalSetting,
      NewerReleases newer) {
    this(
        flows,
        flows.stream().filter(Environments::isLoadGenerator).toList(),
        isPromised,
        isLocalSetting,
        newer);
  }

  MitigationPolicy withoutPromises() {
    return new MitigationPolicy(flows, loadGenerators, flow -> false, isLocalSetting, newer);
  }

  /** Returns the problem as an info, or unchanged if more is at stake. */
  Problem weigh(Problem said, RuleDescription rule) {
    Problem problem = newer.weigh(said, rule);
    // A broken promise fails the build wherever it is made.
    if (problem.severity().orElse(rule.severity()) != Severity.WARNING
        || rule.tags().contains("guarantees")) {
      return problem;
    }
    return mitigationOf(problem, rule)
        .filter(mitigation -> counts(mitigation, problem))
        .map(mitigation -> asInfo(problem, mitigation))
        .orElse(problem);
  }

  private static Problem asInfo(Problem problem, Mitigation mitigation) {
    Problem info =
        problem
            .withSeverity(Severity.INFO)
            .withWhy((problem.why() + " " + reason(mitigation)).strip());
    return mitigation == Mitigation.LOCAL_USE
        ? info.withCircumstance(Circumstance.LOCAL_USE)
        : info;
  }

  /** The place alone tells local use, so no rule has to. */
  private Optional<Mitigation> mitigationOf(Problem problem, RuleDescription rule) {
    return isLocalSetting.test(problem.site())
            || isInLocalFile(problem.site(), rule)
            || isOfLoadGenerator(problem)
        ? Optional.of(Mitigation.LOCAL_USE)
        : problem.mitigation();
  }

  /**
   * A Compose file weakens brokers to fit one machine, which is no reason to break the consumer or
   * the id of a transaction.
   */
  private static boolean isInLocalFile(Site place, RuleDescription rule) {
    boolean breaksTransaction =
        rule.tags().contains("transactions")
            && (rule.tags().contains("consumer") || rule.tags().contains("identity"));
    return breaksTransaction
        ? Environments.isExampleOrTest(place)
        : Environments.isLocalFile(place);
  }

  /** Every warning comes here, so the few load generators are asked before all flows are. */
  private boolean isOfLoadGenerator(Problem problem) {
    List<Site> places =
        Stream.concat(Stream.of(problem.site()), problem.related().stream().map(RelatedSite::site))
            .toList();
    return loadGenerators.stream()
            .anyMatch(flow -> places.stream().anyMatch(place -> holds(flow, place)))
        && places.stream()
            .flatMap(this::holding)
            .allMatch(flow -> Environments.isLoadGenerator(flow) && !asksForMore(flow));
  }

  private boolean counts(Mitigation mitigation, Problem problem) {
    return switch (mitigation) {
      // Transactions and promises speak of production, where such a file has no part.
      case LOCAL_USE -> true;
      case NOT_PROMISED -> flowsOf(problem).noneMatch(isPromised);
      case DELIBERATE -> flowsOf(problem).noneMatch(this::asksForMore);
      case SIDE_WORK ->
          flowsOf(problem).noneMatch(flow -> asksForMore(flow) || SideWork.isPurposeOf(flow));
    };
  }

  private static String reason(Mitigation mitigation) {
    return switch (mitigation) {
      case DELIBERATE -> "This is only an info because it looks deliberate.";
      case SIDE_WORK ->
          "This is only an info because the names suggest something nonessential, such as an alert or a cache.";
      case NOT_PROMISED -> "";
      case LOCAL_USE -> "This is only an info because it seems to be for local use or tests.";
    };
  }

  private boolean asksForMore(Flow flow) {
    return flow.isTransactional() || isPromised.test(flow);
  }

  /** A place that no flow holds, such as a line of a starter's settings, is found by its users. */
  Stream<Flow> flowsOf(Problem problem) {
    List<Flow> direct = holding(problem.site()).toList();
    return direct.isEmpty()
        ? problem.related().stream().map(RelatedSite::site).flatMap(this::holding)
        : direct.stream();
  }

  private Stream<Flow> holding(Site place) {
    return flows.stream().filter(flow -> holds(flow, place));
  }

  private static boolean holds(Flow flow, Site place) {
    return FlowPlaces.bearsOn(place, flow) || FlowPlaces.isWorkOf(place, flow);
  }
}
