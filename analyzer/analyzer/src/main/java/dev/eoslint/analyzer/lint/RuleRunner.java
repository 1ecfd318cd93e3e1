package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.UnattachedSetting;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the active rules, and turns their problems into findings. */
final class RuleRunner {
  private final List<RuleDescription> active;
  private final MitigationPolicy mitigationPolicy;
  private final LibraryProblems libraryProblems;
  private final FindingMaker findings;
  private final List<UnattachedSetting> unattached;
  private final Consumer<Notice> failures;
  private final Map<String, List<Problem>> problems = new HashMap<>();
  private final List<Finding> byDefault = new ArrayList<>();

  RuleRunner(
      List<RuleDescription> active,
      MitigationPolicy mitigationPolicy,
      LibraryProblems libraryProblems,
      FindingMaker findings,
      List<UnattachedSetting> unattached,
      Consumer<Notice> failures) {
    this.active = active;
    this.mitigationPolicy = mitigationPolicy;
    this.libraryProblems = libraryProblems;
    this.findings = findings;
    this.unattached = unattached;
    this.failures = failures;
  }

  /** Returns the problems of each rule that has run to its end. */
  Map<String, List<Problem>> problems() {
    return problems;
  }

  /** Returns the findings as they would be without promises, strict mode and chosen severities. */
  List<Finding> byDefault() {
    return byDefault;
  }

  List<Finding> judge(Map<String, Rule> rules, List<DeployedModel> models) {
    List<Function<Rule, List<Problem>>> judges =
        models.stream().map(DeployedModel::application).map(RuleRunner::judgeOf).toList();
    EnvironmentProblems said = new EnvironmentProblems(models, unattached);
    for (RuleDescription description : active) {
      Rule rule = rules.get(description.name());
      if (rule != null) {
        try {
          said.add(description, judges.stream().map(judge -> judge.apply(rule)).toList());
        } catch (RuntimeException | StackOverflowError fault) {
          report(description, fault);
        }
      }
    }
    List<Finding> judged = new ArrayList<>();
    active.stream()
        .filter(said::has)
        .forEach(description -> judged.addAll(judge(description, () -> said.of(description))));
    return judged;
  }

  private static Function<Rule, List<Problem>> judgeOf(KafkaApplication application) {
    Counterexamples counterexamples = new Counterexamples(application);
    EvidenceIndex evidence = new EvidenceIndex(application);
    return rule ->
        evidence.addedTo(
            counterexamples.addedTo(
                GuessGate.admit(ProofGate.admit(rule.judge(application), rule), rule), rule),
            rule);
  }

  /** Returns the findings of one rule on other models, and leaves this runner as it is. */
  List<Finding> judgeAgain(String name, Map<String, Rule> rules, List<DeployedModel> models) {
    List<Notice> faults = new ArrayList<>();
    List<Finding> found =
        new RuleRunner(
                named(name).toList(),
                mitigationPolicy,
                libraryProblems,
                findings,
                unattached,
                faults::add)
            .judge(rules, models);
    // A rule that fails here has cleared nobody: its findings on the whole project stand.
    return faults.isEmpty()
        ? found
        : named(name)
            .flatMap(
                rule -> findings.findings(rule, problems.getOrDefault(name, List.of())).stream())
            .toList();
  }

  /** Returns a finding for each of the problems that were merged into this one. */
  List<Finding> unmerged(Finding finding) {
    return problems.getOrDefault(finding.rule(), List.of()).stream()
        .filter(problem -> problem.site().equals(finding.site()))
        .flatMap(problem ->
            named(finding.rule())
                .flatMap(rule -> findings.findings(rule, List.of(problem)).stream()))
        .toList();
  }

  private Stream<RuleDescription> named(String name) {
    return active.stream().filter(rule -> rule.name().equals(name));
  }

  List<Finding> judge(Class<?> ownRule, Supplier<List<Problem>> rule) {
    return ownRule(ownRule).map(description -> judge(description, rule)).orElse(List.of());
  }

  /** Runs one of the linter's own rules, whose severity no profile or precaution may lower. */
  List<Finding> judgeUnweighed(Class<?> ownRule, Supplier<List<Problem>> rule) {
    Optional<RuleDescription> description = ownRule(ownRule);
    if (description.isEmpty()) {
      return List.of();
    }
    try {
      List<Problem> found = rule.get();
      problems.put(description.get().name(), found);
      return findings(ownRule, found);
    } catch (RuntimeException | StackOverflowError fault) {
      report(description.get(), fault);
      return List.of();
    }
  }

  /** A rule that fails is left out; the others still have their say. */
  private List<Finding> judge(RuleDescription description, Supplier<List<Problem>> rule) {
    try {
      List<Problem> said = rule.get();
      List<Problem> found = weighed(said, mitigationPolicy, description);
      byDefault.addAll(
          FindingMaker.BY_DEFAULT.findings(
              description, weighed(said, mitigationPolicy.withoutPromises(), description)));
      problems.put(description.name(), found);
      return findings.findings(description, found);
    } catch (RuntimeException | StackOverflowError fault) {
      report(description, fault);
      return List.of();
    }
  }

  private void report(RuleDescription description, Throwable fault) {
    failures.accept(
        Notice.ofFault(
            LintRun.NO_FILE,
            "The rule '%s' failed and reported nothing".formatted(description.name()),
            fault));
  }

  private List<Problem> weighed(List<Problem> said, MitigationPolicy scale, RuleDescription rule) {
    return libraryProblems.inOwnCode(
        said.stream().map(problem -> scale.weigh(problem, rule)).toList(), rule);
  }

  /** The findings of one of the linter's own rules, if it runs. */
  List<Finding> findings(Class<?> ownRule, Collection<Problem> found) {
    ownRule(ownRule)
        .ifPresent(rule -> byDefault.addAll(FindingMaker.BY_DEFAULT.findings(rule, found)));
    return ownRule(ownRule)
        .map(description -> findings.findings(description, found))
        .orElse(List.of());
  }

  private Optional<RuleDescription> ownRule(Class<?> type) {
    RuleInfo info = type.getAnnotation(RuleInfo.class);
    return Stream.ofNullable(info).map(RuleInfo::name).flatMap(this::named).findFirst();
  }
}
