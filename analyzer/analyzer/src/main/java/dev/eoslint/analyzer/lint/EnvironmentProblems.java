package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.UnattachedSetting;
import dev.eoslint.analyzer.lint.suppression.SiblingRules;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gathers what the rules say in each environment, so that a mistake is reported once and names them
 * all.
 */
final class EnvironmentProblems {
  private static final Comparator<Occurrence> WORST_FIRST =
      Comparator.comparing(Occurrence::severity)
          .thenComparing(each -> each.rule().severity())
          .reversed()
          .thenComparingInt(Occurrence::model);

  private final List<DeployedModel> models;
  private final List<UnattachedSetting> unattached;
  private final Map<String, List<Occurrence>> byRule = new HashMap<>();
  private final Map<Mistake, List<Occurrence>> byMistake = new HashMap<>();

  private record Occurrence(RuleDescription rule, Problem problem, int model) {
    Severity severity() {
      return problem.severity().orElse(rule.severity());
    }

    Mistake mistake() {
      return new Mistake(SiblingRules.generalOf(rule.name()), problem.site());
    }
  }

  private record Mistake(String generalRule, Site site) {}

  EnvironmentProblems(List<DeployedModel> models, List<UnattachedSetting> unattached) {
    this.models = models;
    this.unattached = unattached;
  }

  /** Takes a rule's problems in each of the models. */
  void add(RuleDescription rule, List<List<Problem>> problems) {
    List<Occurrence> own =
        IntStream.range(0, models.size())
            .boxed()
            .flatMap(model ->
                problems.get(model).stream().map(problem -> new Occurrence(rule, problem, model)))
            .filter(each -> !comparesIdsAcrossStages(each))
            .toList();
    byRule.put(rule.name(), own);
    own.forEach(
        each -> byMistake.computeIfAbsent(each.mistake(), first -> new ArrayList<>()).add(each));
  }

  /** Production stands in for a stage that an application lacks, but shares no cluster with it. */
  private boolean comparesIdsAcrossStages(Occurrence found) {
    Map<ApplicationModule, String> names = models.get(found.model()).environments();
    return names.size() > 1
        && MainSetting.judgedBy(found.rule().name())
            .equals(Optional.of(MainSetting.TRANSACTIONAL_ID))
        && modulesByPlace(found)
                .filter(modules -> modules.size() == 1)
                .map(modules -> names.getOrDefault(modules.get(0), ""))
                .filter(Environments::isStage)
                .map(Environments::isProduction)
                .distinct()
                .count()
            > 1;
  }

  boolean has(RuleDescription rule) {
    return byRule.containsKey(rule.name());
  }

  /** Returns a rule's problems, after those of all rules have been added. */
  List<Problem> of(RuleDescription rule) {
    return byRule.getOrDefault(rule.name(), List.of()).stream()
        .filter(this::isOfWorstRule)
        .map(each -> withDoubt(withEnvironments(each), each))
        .toList();
  }

  /** One id can be merely constant in staging, and shared by replicas in production. */
  private boolean isOfWorstRule(Occurrence found) {
    int worst = alike(found).min(WORST_FIRST).orElseThrow().model();
    return alike(found)
        .anyMatch(each -> each.model() == worst && each.rule().name().equals(found.rule().name()));
  }

  private Stream<Occurrence> alike(Occurrence found) {
    return byMistake.getOrDefault(found.mistake(), List.of()).stream();
  }

  /** A mistake in code that every environment runs needs no list of them. */
  private Problem withEnvironments(Occurrence found) {
    Problem problem = found.problem();
    List<Occurrence> harmful =
        alike(found)
            .filter(each -> each.severity() != Severity.INFO || found.severity() == Severity.INFO)
            .sorted(Comparator.comparingInt(Occurrence::model))
            .toList();
    boolean everywhere =
        harmful.stream().map(Occurrence::model).distinct().count() == models.size();
    if (models.get(0).environments().isEmpty()
        || (everywhere && MainSetting.judgedBy(found.rule().name()).isEmpty())) {
      return problem;
    }
    List<String> names =
        harmful.stream()
            .flatMap(each ->
                modulesOf(each).stream()
                    .flatMap(module ->
                        Stream.ofNullable(models.get(each.model()).environments().get(module))))
            .distinct()
            .toList();
    if (names.isEmpty()
        || (everywhere && names.size() == 1 && !Environments.isStage(names.get(0)))) {
      return problem;
    }
    return withSentence(
        problem,
        "This applies to the %s '%s'."
            .formatted(
                names.size() == 1 ? "environment" : "environments", String.join("', '", names)));
  }

  private Problem withDoubt(Problem problem, Occurrence found) {
    if (found.severity() != Severity.ERROR) {
      return problem;
    }
    return MainSetting.judgedBy(found.rule().name()).stream()
        .flatMap(setting -> unattached.stream().filter(each -> each.setting() == setting))
        .filter(each -> !Collections.disjoint(each.modules(), modulesOf(found)))
        .findFirst()
        .map(each -> withDoubt(problem, each).withSeverity(Severity.WARNING))
        .orElse(problem);
  }

  private static Problem withDoubt(Problem problem, UnattachedSetting place) {
    return place.basis() == UnattachedSetting.Basis.PRESUMED
        ? withSentence(problem, "This is only a warning because a mounted file may not be loaded.")
            .withRelated(place.site(), "counts only if Spring Boot searches its folder")
        : withSentence(
                problem, "This is only a warning because another file may override the setting.")
            .withRelated(place.site(), "may override it, but is not seen to reach the client");
  }

  /**
   * Its own place can be a manifest anywhere, so the clients and flows tell whose problem it is.
   */
  private List<ApplicationModule> modulesOf(Occurrence found) {
    return modulesByPlace(found)
        .filter(modules -> !modules.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private Stream<List<ApplicationModule>> modulesByPlace(Occurrence found) {
    KafkaApplication application = models.get(found.model()).application();
    return Stream.concat(
            Stream.of(found.problem().site()),
            found.problem().related().stream().map(RelatedSite::site))
        .map(place ->
            Stream.concat(
                    application.clients().stream()
                        .filter(client -> FlowPlaces.setsUp(place, client))
                        .map(Client::module),
                    application.flows().stream()
                        .filter(flow -> FlowPlaces.bearsOn(place, flow))
                        .map(Flow::module))
                .distinct()
                .toList());
  }

  private static Problem withSentence(Problem problem, String sentence) {
    return problem.withWhy((problem.why() + " " + sentence).strip());
  }
}
