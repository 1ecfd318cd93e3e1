package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The transactional pipelines that make a reported call. The call gets one finding however many
 * they are, but each of them repeats it on its own.
 */
public final class EffectCallers {

  static final EffectCallers NONE =
      new EffectCallers(List.of(), finding -> List.of(), module -> Stream.empty());

  /**
   * A pipeline that makes the call.
   *
   * @param finding as it would read if this were the only one
   * @param modules the folders of its module and of the applications that run it
   */
  public record Caller(Flow pipeline, Finding finding, List<String> modules) {

    /** Returns whether a selection of paths from the root has the call or this pipeline. */
    public boolean isSelected(Predicate<String> selection) {
      return selection.test(finding.site().file()) || modules.stream().anyMatch(selection);
    }
  }

  private final List<Flow> flows;
  private final Function<Finding, List<Finding>> unmerged;
  private final Function<ApplicationModule, Stream<ApplicationModule>> applications;

  /** Takes a function that gives a finding for each problem that was merged into one. */
  EffectCallers(
      List<Flow> flows,
      Function<Finding, List<Finding>> unmerged,
      Function<ApplicationModule, Stream<ApplicationModule>> applications) {
    this.flows = flows;
    this.unmerged = unmerged;
    this.applications = applications;
  }

  /** Returns all pipelines that the run has analyzed. */
  public List<Flow> pipelines() {
    return flows;
  }

  /** Returns the callers for a finding without parts; none if it reports no call. */
  public List<Caller> of(Finding finding) {
    return callersOf(finding, single -> single.severity() == finding.severity());
  }

  /** Also returns the callers for which the call is a lesser mistake. */
  public List<Caller> atAnySeverity(Finding finding) {
    return callersOf(finding, single -> true);
  }

  private List<Caller> callersOf(Finding finding, Predicate<Finding> counted) {
    Map<List<Object>, Caller> callers = new LinkedHashMap<>();
    for (Finding single : unmerged.apply(finding)) {
      if (counted.test(single)) {
        for (Flow flow : pipelinesOf(single)) {
          callers.putIfAbsent(
              List.of(flow.module(), flow.entry(), flow.origin()),
              new Caller(flow, single, modulesOf(flow)));
        }
      }
    }
    return List.copyOf(callers.values());
  }

  /** Of the pipelines with the call, a finding means those that run most of its other places. */
  private List<Flow> pipelinesOf(Finding single) {
    // A call in a jar is reported in the code that leads to it, and is a related place then.
    List<Site> places =
        Stream.concat(Stream.of(single.site()), single.related().stream().map(RelatedSite::site))
            .toList();
    List<Flow> transactional = flows.stream().filter(Flow::isTransactional).toList();
    List<Flow> calling = transactional.stream().filter(flow -> repeatsOneOf(places, flow)).toList();
    if (calling.isEmpty() && MainCheck.of(single.rule()).equals(Optional.of(MainCheck.EFFECTS))) {
      // A call into code that was not read is not among the effects of its pipeline.
      calling =
          transactional.stream().filter(flow -> FlowPlaces.bearsOn(single.site(), flow)).toList();
    }
    return FlowPlaces.closestTo(
        Stream.concat(single.path().stream(), single.related().stream()), calling);
  }

  private static boolean repeatsOneOf(List<Site> places, Flow flow) {
    return flow.effects().stream()
        .map(Flow.SideEffect::effect)
        .anyMatch(effect -> places.contains(effect.site()) && !Mistakes.isSafeWrite(effect));
  }

  private List<String> modulesOf(Flow flow) {
    return Stream.concat(Stream.of(flow.module()), applications.apply(flow.module()))
        .map(ApplicationModule::root)
        .distinct()
        .toList();
  }
}
