package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.rule.ActionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a user can choose about a run.
 *
 * <p>The more special place wins: a command line or build file over the settings file, the settings
 * file over the defaults. Only excludes add up.
 *
 * @param excludes what not to read: patterns relative to the root, see {@link
 *     dev.eoslint.analyzer.source.SourceRequest}
 * @param includeTests whether test sources are analysed
 * @param gate what makes the run fail
 * @param minimumConfidence findings of less confidence are not reported
 * @param kafkaVersion the version of the Kafka clients; empty when the build files say it
 * @param rules what is said about single rules, by name
 * @param clients what is said about classes with effects outside of Kafka
 * @param docsUrl where the rule pages are published; empty if they are not
 * @param runtime what the sources cannot show
 * @param overrides rule settings for some paths; the last that matches wins
 * @param guarantees what pipelines are promised to guarantee
 * @param libraries whether and from where the code of dependencies is read
 * @param strict whether warnings keep their severity whatever their evidence class
 * @param minimumSeverity findings of a lower severity are neither looked for nor reported
 * @param selective whether the rules were chosen for this run alone, so that pipelines which none
 *     of them needs may stay without a verdict
 * @param searchesForInfos whether the run also searches code in which only infos can be found
 * @param selectedRules the rules that this run selects by their own names, not through a group
 */
@Api
public record LintSettings(
    List<String> excludes,
    boolean includeTests,
    Gate gate,
    Confidence minimumConfidence,
    Optional<KafkaVersion> kafkaVersion,
    Map<String, RuleSetting> rules,
    List<DeclaredClient> clients,
    Optional<DocsUrl> docsUrl,
    RuntimeFacts runtime,
    List<PathOverride> overrides,
    List<GuaranteeSetting> guarantees,
    LibrarySettings libraries,
    boolean strict,
    Severity minimumSeverity,
    boolean selective,
    boolean searchesForInfos,
    Set<String> selectedRules) {

  /** Copies the collections. */
  public LintSettings {
    excludes = List.copyOf(excludes);
    rules = Map.copyOf(rules);
    clients = List.copyOf(clients);
    overrides = List.copyOf(overrides);
    guarantees = List.copyOf(guarantees);
    selectedRules = Set.copyOf(selectedRules);
  }

  /** Returns the settings of a project that says nothing. */
  @Api
  public static LintSettings defaults() {
    return new LintSettings(
        List.of(),
        false,
        Gate.DEFAULT,
        Confidence.MEDIUM,
        Optional.empty(),
        Map.of(),
        List.of(),
        Optional.empty(),
        RuntimeFacts.NONE,
        List.of(),
        List.of(),
        LibrarySettings.DEFAULT,
        false,
        Severity.INFO,
        false,
        false,
        Set.of());
  }

  /** Returns these settings with more excludes. */
  public LintSettings withExcludes(Collection<String> more) {
    return with(copy -> copy.excludes.addAll(more));
  }

  LintSettings withOnlyExcludes(Collection<String> others) {
    return with(copy -> copy.excludes = new ArrayList<>(others));
  }

  /** Returns these settings with or without test sources. */
  public LintSettings withIncludeTests(boolean include) {
    return with(copy -> copy.includeTests = include);
  }

  /** Returns these settings with findings on less reliable evidence as warnings, or as infos. */
  @Api
  public LintSettings withStrict(boolean on) {
    return with(copy -> copy.strict = on);
  }

  /** Returns these settings with another gate. */
  public LintSettings withGate(UnaryOperator<Gate> change) {
    return with(copy -> copy.gate = change.apply(gate));
  }

  /** Returns these settings with another minimum of confidence. */
  public LintSettings withMinimumConfidence(Confidence minimum) {
    return with(copy -> copy.minimumConfidence = minimum);
  }

  /** Returns these settings with another minimum of severity. */
  @Api
  public LintSettings withMinimumSeverity(Severity minimum) {
    return with(copy -> copy.minimumSeverity = minimum);
  }

  /** Returns these settings with or without the verdicts that no active rule needs. */
  public LintSettings withSelective(boolean on) {
    return with(copy -> copy.selective = on);
  }

  /** Returns these settings for a run that looks for all infos that reach the minimum severity. */
  public LintSettings searchingForInfos() {
    return with(copy -> copy.searchesForInfos = true);
  }

  /** Returns these settings for an application that runs with this version of Kafka's clients. */
  public LintSettings withKafkaVersion(KafkaVersion version) {
    return with(copy -> copy.kafkaVersion = Optional.of(version));
  }

  /** Returns these settings with {@code setting} for one rule. */
  @Api
  public LintSettings withRule(String name, RuleSetting setting) {
    return with(copy -> copy.rules.put(name, setting));
  }

  /** Returns these settings with what is said about one more class. */
  public LintSettings withClient(DeclaredClient client) {
    return with(copy -> copy.clients.add(client));
  }

  /** Returns these settings with reports linking to the rule pages at {@code url}. */
  public LintSettings withDocsUrl(DocsUrl url) {
    return with(copy -> copy.docsUrl = Optional.of(url));
  }

  /**
   * Returns these settings with only the named rules and groups running; severities stay as they
   * are set. The name of a rule turns it on. That of a group leaves off the rules that are off,
   * unless all are: then it turns on those that are on by default.
   */
  @Api
  public LintSettings withOnlyRules(Collection<String> names, RuleCatalogue catalogue) {
    Set<String> kept = new HashSet<>();
    Set<String> turnedOn = new HashSet<>(names);
    for (String name : names) {
      List<String> named = catalogue.rulesNamed(name);
      kept.addAll(named);
      if (named.stream().noneMatch(rule -> catalogue.isActive(rule, this))) {
        named.stream().filter(catalogue.onByDefault()::contains).forEach(turnedOn::add);
      }
    }
    if (kept.contains(MainCheckAccount.RULE)) {
      // A check that does not run leaves nothing undecided.
      catalogue.names().stream().filter(rule -> MainCheck.of(rule).isPresent()).forEach(kept::add);
    }
    // Selecting the main checks must not hide what they could not decide.
    kept.add(MainCheckAccount.RULE);
    Set<String> byName = names.stream().filter(catalogue::contains).collect(Collectors.toSet());
    LintSettings selected = with(copy -> copy.selectedRules = byName).searchingForInfos();
    for (String name : catalogue.names()) {
      if (turnedOn.contains(name)) {
        selected = selected.withRuleOn(name);
      } else if (!kept.contains(name)) {
        selected = selected.withoutRules(List.of(name));
      }
    }
    return selected;
  }

  /** Returns these settings with the named rules not running. */
  @Api
  public LintSettings withoutRules(Collection<String> names) {
    LintSettings remaining = this;
    for (String name : names) {
      remaining = remaining.withRule(name, RuleSetting.OFF);
    }
    return remaining.withOverrides(
        overrides.stream().map(override -> override.withoutRules(names)).toList());
  }

  /** Returns these settings with other facts about production. */
  public LintSettings withRuntime(RuntimeFacts facts) {
    return with(copy -> copy.runtime = facts);
  }

  /** Returns these settings with other overrides. */
  public LintSettings withOverrides(List<PathOverride> others) {
    return with(copy -> copy.overrides = others);
  }

  /** Returns these settings with other promises. */
  public LintSettings withGuarantees(List<GuaranteeSetting> others) {
    return with(copy -> copy.guarantees = others);
  }

  /** Returns these settings with others for libraries. */
  @Api
  public LintSettings withLibraries(LibrarySettings others) {
    return with(copy -> copy.libraries = others);
  }

  /** Returns the findings that {@code fix} and {@code baseline} act on. */
  public ActionScope actionScope() {
    return new ActionScope(gate.failOn().lowestToActOn(), selectedRules);
  }

  /** Returns the severity that is chosen for a rule in a file, given relative to the root. */
  public Optional<Severity> severityIn(String rule, String file) {
    return ruleIn(rule, file).flatMap(RuleSetting::severity);
  }

  Optional<RuleSetting> ruleIn(String rule, String file) {
    RuleSetting setting = rules.get(rule);
    for (PathOverride override : overrides) {
      if (override.rules().containsKey(rule) && override.fileMatcher().test(file)) {
        setting = override.rules().get(rule);
      }
    }
    return Optional.ofNullable(setting);
  }

  private LintSettings withRuleOn(String name) {
    RuleSetting known = rules.get(name);
    return known != null && known.on() ? this : withRule(name, RuleSetting.ON);
  }

  private LintSettings with(Consumer<MutableCopy> change) {
    MutableCopy copy = new MutableCopy();
    change.accept(copy);
    return new LintSettings(
        copy.excludes,
        copy.includeTests,
        copy.gate,
        copy.minimumConfidence,
        copy.kafkaVersion,
        copy.rules,
        copy.clients,
        copy.docsUrl,
        copy.runtime,
        copy.overrides,
        copy.guarantees,
        copy.libraries,
        copy.strict,
        copy.minimumSeverity,
        copy.selective,
        copy.searchesForInfos,
        copy.selectedRules);
  }

  private final class MutableCopy {
    List<String> excludes = new ArrayList<>(excludes());
    boolean includeTests = includeTests();
    Gate gate = gate();
    Confidence minimumConfidence = minimumConfidence();
    Optional<KafkaVersion> kafkaVersion = kafkaVersion();
    final Map<String, RuleSetting> rules = new LinkedHashMap<>(rules());
    final List<DeclaredClient> clients = new ArrayList<>(clients());
    Optional<DocsUrl> docsUrl = docsUrl();
    RuntimeFacts runtime = runtime();
    List<PathOverride> overrides = overrides();
    List<GuaranteeSetting> guarantees = guarantees();
    LibrarySettings libraries = libraries();
    boolean strict = strict();
    boolean selective = selective();
    boolean searchesForInfos = searchesForInfos();
    Set<String> selectedRules = selectedRules();
    Severity minimumSeverity = minimumSeverity();
  }
}
