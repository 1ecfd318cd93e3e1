package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.UnitModels;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out which applications a finding harms, or an unchecked place may harm.
 *
 * <p>Its line does not tell: a client in a shared library can be wrong for one application and
 * right for the next, and a manifest can lie anywhere. So where several units come into question,
 * the rule judges each of them alone.
 */
final class HarmedModules {

  private record Trial(String rule, Set<AnalysisUnit> units) {}

  private final UnitModels models;
  private final KafkaApplication whole;
  private final BiFunction<String, List<DeployedModel>, List<Finding>> judge;
  private final Function<List<DeployedModel>, Set<Site>> survey;
  private final Map<AnalysisUnit, Set<Site>> unchecked = new HashMap<>();
  private final Map<Trial, Map<Site, Finding>> trials = new HashMap<>();

  /**
   * Creates it for one run.
   *
   * @param judge gives the findings of one rule on a model
   * @param survey gives the places of a model that were not checked
   */
  HarmedModules(
      UnitModels models,
      KafkaApplication whole,
      BiFunction<String, List<DeployedModel>, List<Finding>> judge,
      Function<List<DeployedModel>, Set<Site>> survey) {
    this.survey = survey;
    this.models = models;
    this.whole = whole;
    this.judge = judge;
  }

  /** Returns the folders of the modules that a finding without parts harms. */
  Set<String> of(Finding finding) {
    List<AnalysisUnit> candidates = candidatesFor(finding.site());
    boolean isPrivate =
        candidates.size() == 1 && models.reading(finding.site().file()).findAny().isPresent();
    return foldersOf(isPrivate ? candidates : harmedAmong(candidates, finding), finding.site());
  }

  /**
   * Returns the folders of the modules for which a place was not checked. If the model of no unit
   * shows that, as for code that was not reached, it concerns the units that hold or use the place.
   */
  Set<String> ofUnchecked(Site place) {
    List<AnalysisUnit> candidates = candidatesFor(place);
    List<AnalysisUnit> showing =
        candidates.stream().filter(unit -> uncheckedIn(unit).contains(place)).toList();
    ApplicationModule holder = models.modules().owning(place.file());
    Stream<AnalysisUnit> using =
        models
            .reading(place.file())
            .filter(unit ->
                unit.members().contains(holder) || uses(models.linked(Set.of(unit)), place));
    return foldersOf(showing.isEmpty() ? using.toList() : showing, place);
  }

  private Set<Site> uncheckedIn(AnalysisUnit unit) {
    return unchecked.computeIfAbsent(unit, first -> survey.apply(alone(Set.of(unit))));
  }

  private List<DeployedModel> alone(Set<AnalysisUnit> units) {
    return models.deployed(units).stream().map(each -> each.withPeers(whole.peers())).toList();
  }

  private Set<String> foldersOf(List<AnalysisUnit> harmed, Site site) {
    return harmed.stream()
        .filter(unit -> !onlyDependsOnOneOf(harmed, unit, site))
        .flatMap(unit -> modulesOf(unit, site))
        .map(ApplicationModule::root)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * A client or a tool has the listeners of a service on its class path, but does not start them.
   */
  private boolean onlyDependsOnOneOf(List<AnalysisUnit> harmed, AnalysisUnit unit, Site site) {
    Modules modules = models.modules();
    if (harmed.stream()
            .map(AnalysisUnit::main)
            .noneMatch(other -> modules.isService(other) && unit.classPath().contains(other))
        || models.launches().test(unit.main())) {
      return false;
    }
    List<Flow> flows =
        models.linked(Set.of(unit)).flows().stream().filter(flow -> isPartOf(site, flow)).toList();
    return !flows.isEmpty()
        && flows.stream()
            .allMatch(flow ->
                flow.origin().kind() == Flow.Kind.LISTENER
                    && modules.isService(modules.owning(flow.entry().file())));
  }

  /** Returns the folders of the applications that a deployment file runs. */
  Set<String> deployedBy(String file) {
    return whole.deployments().stream()
        .filter(deployment -> deployment.site().file().equals(file))
        .flatMap(deployment -> deployment.module().stream())
        .filter(module -> models.applicationsWith(module).allMatch(module::equals))
        .map(ApplicationModule::root)
        .collect(Collectors.toUnmodifiableSet());
  }

  private List<AnalysisUnit> candidatesFor(Site site) {
    ApplicationModule project = models.modules().projectOf(site.file());
    Stream<AnalysisUnit> configured =
        models.all().stream()
            .filter(any -> !site.isInCode())
            .filter(unit ->
                models
                    .clientsOf(unit)
                    .anyMatch(client ->
                        project.includes(client.module()) || FlowPlaces.setsUp(site, client)));
    return Stream.concat(models.reading(site.file()), configured).distinct().toList();
  }

  private List<AnalysisUnit> harmedAmong(List<AnalysisUnit> candidates, Finding finding) {
    Set<AnalysisUnit> partners = partnersOf(finding, candidates);
    List<AnalysisUnit> harmed =
        candidates.stream()
            .filter(
                unit -> again(finding, Set.of(unit)).isPresent() || addsTo(partners, unit, finding))
            .toList();
    // A finding that only the whole project shows must still stop a build.
    return harmed.isEmpty() ? models.reading(finding.site().file()).toList() : harmed;
  }

  /**
   * Returns the other side of a finding between applications, such as the writer of the topic that
   * is read uncommitted: the units with a related place that no candidate shows alone.
   */
  private Set<AnalysisUnit> partnersOf(Finding finding, List<AnalysisUnit> candidates) {
    Set<Site> unexplained = relatedTo(finding);
    for (AnalysisUnit unit : candidates) {
      again(finding, Set.of(unit)).ifPresent(alone -> unexplained.removeAll(relatedTo(alone)));
    }
    return unexplained.stream()
        .flatMap(site -> models.reading(site.file()))
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether a unit has the finding together with one of its partners, and uses its line.
   */
  private boolean addsTo(Set<AnalysisUnit> partners, AnalysisUnit unit, Finding finding) {
    return partners.stream()
            .filter(partner -> !partner.equals(unit))
            .anyMatch(partner ->
                !again(finding, Set.of(unit, partner)).equals(again(finding, Set.of(partner))))
        && uses(models.linked(Set.of(unit)), finding.site());
  }

  private static boolean uses(KafkaApplication model, Site site) {
    return model.clients().stream().anyMatch(client -> FlowPlaces.setsUp(site, client))
        || model.flows().stream().anyMatch(flow -> isPartOf(site, flow));
  }

  /** Returns the finding as some units have it. Where it is only an info, it fails no build. */
  private Optional<Finding> again(Finding finding, Set<AnalysisUnit> units) {
    Map<Site, Finding> found =
        trials.computeIfAbsent(
            new Trial(finding.rule(), units),
            trial ->
                judge.apply(trial.rule(), alone(units)).stream()
                    .collect(Collectors.toMap(Finding::site, Function.identity())));
    return Optional.ofNullable(found.get(finding.site()))
        .filter(same -> same.severity() != Severity.INFO || finding.severity() == Severity.INFO);
  }

  private Stream<ApplicationModule> modulesOf(AnalysisUnit unit, Site site) {
    ApplicationModule holder = models.modules().owning(site.file());
    List<Flow> flows =
        whole.flows().stream()
            .filter(flow -> unit.members().contains(flow.module()) && isPartOf(site, flow))
            .toList();
    // A service counts as a library if another module, such as its distribution, depends on it.
    Stream<ApplicationModule> callers =
        flows.stream()
            .map(Flow::module)
            .filter(module -> models.modules().partsOf(module).contains(holder));
    if (unit.kind() != AnalysisUnit.Kind.SHARED_LIBRARY) {
      return Stream.concat(Stream.of(unit.main()), callers);
    }
    // No application calls this code, but a framework starts its listeners in each of them.
    Stream<ApplicationModule> users =
        flows.stream()
            .filter(flow -> flow.origin().kind() == Flow.Kind.LISTENER)
            .flatMap(flow -> models.applicationsWith(flow.module()));
    return Stream.of(Stream.of(holder), callers, users).flatMap(Function.identity());
  }

  private static boolean isPartOf(Site site, Flow flow) {
    return FlowPlaces.isWorkOf(site, flow) || FlowPlaces.bearsOn(site, flow);
  }

  private static Set<Site> relatedTo(Finding finding) {
    return finding.related().stream()
        .map(RelatedSite::site)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
