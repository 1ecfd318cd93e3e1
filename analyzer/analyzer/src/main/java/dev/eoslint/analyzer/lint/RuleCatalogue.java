package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.RuleDescription;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules that a run can choose from, in the order of their names. */
@Api
public final class RuleCatalogue {

  private final List<RuleDescription> rules;
  private final Set<String> onByDefault;
  private final List<RuleGroup> groups;

  /**
   * Creates a catalogue.
   *
   * @param onByDefault the names of the rules that run unless the settings say otherwise
   * @throws IllegalArgumentException when two rules have one name, or a name is of no rule
   */
  RuleCatalogue(Collection<RuleDescription> rules, Set<String> onByDefault) {
    this.rules = rules.stream().sorted(Comparator.comparing(RuleDescription::name)).toList();
    this.onByDefault = Set.copyOf(onByDefault);
    Set<String> names = this.rules.stream().map(RuleDescription::name).collect(Collectors.toSet());
    if (names.size() < rules.size()) {
      throw new IllegalArgumentException("Two rules have one name: " + names());
    }
    if (!names.containsAll(onByDefault)) {
      throw new IllegalArgumentException("A rule that is on by default is unknown: " + onByDefault);
    }
    this.groups =
        BuiltInGroups.of(this.rules).stream()
            .filter(group -> !names.contains(group.name()))
            .toList();
  }

  /** Returns all rules, in the order of their names. */
  public List<RuleDescription> rules() {
    return rules;
  }

  /** Returns the names of all rules, in alphabetical order. */
  public List<String> names() {
    return rules.stream().map(RuleDescription::name).toList();
  }

  /** Returns the names of the rules that run unless the settings say otherwise. */
  public Set<String> onByDefault() {
    return onByDefault;
  }

  /** Returns the rule with this name. */
  public Optional<RuleDescription> find(String name) {
    return rules.stream().filter(rule -> rule.name().equals(name)).findFirst();
  }

  /** Returns whether there is a rule with this name. */
  public boolean contains(String name) {
    return find(name).isPresent();
  }

  /**
   * Returns the groups: {@link RuleGroup#MAIN_CHECKS}, the four that it holds, and then the others.
   * A custom rule is in no group, and hides the group whose name it has.
   */
  @Api
  public List<RuleGroup> groups() {
    return groups;
  }

  /** Returns the group with this name. */
  public Optional<RuleGroup> findGroup(String name) {
    return groups.stream().filter(group -> group.name().equals(name)).findFirst();
  }

  /** Returns the names that stand for a rule, the narrowest first: its own, then its groups'. */
  public List<String> namesFor(String rule) {
    List<String> names = new ArrayList<>(List.of(rule));
    groups.stream()
        .filter(group -> group.ruleNames().contains(rule))
        .forEach(group -> names.add(1, group.name()));
    return List.copyOf(names);
  }

  boolean isRuleOrGroup(String name) {
    return contains(name) || findGroup(name).isPresent();
  }

  /** Returns the rules of the group with this name, or else the name itself. */
  List<String> rulesNamed(String name) {
    return findGroup(name).map(RuleGroup::ruleNames).orElse(List.of(name));
  }

  /**
   * Returns what to tell a user who names a rule that does not exist: one sentence, and the name
   * that was probably meant.
   */
  public String unknown(String name) {
    if (Stream.of(CoverageGap.Kind.values())
        .anyMatch(kind -> kind.name().equalsIgnoreCase(name.replace('-', '_')))) {
      return "There is no rule '%s'. It says why a place was not checked, and needs no suppression."
          .formatted(name);
    }
    List<String> known = new ArrayList<>(names());
    groups.forEach(group -> known.add(group.name()));
    return "There is no rule '%s'.%s".formatted(name, NearestName.question(name, known));
  }

  /** Returns whether a rule is on for a file, given relative to the root. */
  public boolean reportsIn(String rule, String file, LintSettings settings) {
    return canRun(rule, settings)
        && settings.ruleIn(rule, file).map(RuleSetting::on).orElse(onByDefault.contains(rule));
  }

  /** Returns the rules that run under {@code settings}, in the order of their names. */
  List<RuleDescription> active(LintSettings settings) {
    return rules.stream().filter(rule -> isActive(rule.name(), settings)).toList();
  }

  boolean isActive(String name, LintSettings settings) {
    if (!canRun(name, settings)) {
      return false;
    }
    RuleSetting setting = settings.rules().get(name);
    return (setting == null ? onByDefault.contains(name) : setting.on())
        || settings.overrides().stream()
            .anyMatch(override -> override.rules().getOrDefault(name, RuleSetting.OFF).on());
  }

  /** Returns whether the gate lets a rule run, whatever the settings say of that rule. */
  private static boolean canRun(String rule, LintSettings settings) {
    return settings.gate().reportsUnchecked() || !rule.equals(MainCheckAccount.RULE);
  }
}
