package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the settings {@code rules} and {@code overrides}. */
final class RuleSettings {

  private static final Pattern OVERRIDE = Pattern.compile("(\\[\\d+])\\.([^.\\[]+)(.*)");
  private static final String OVERRIDE_FORM =
      "'overrides' takes a list of entries, each with 'paths' and 'rules'.";
  private static final List<String> OVERRIDE_KEYS = List.of("paths", "rules");

  private static final String PATHS_FORM =
      "'paths' takes a list of patterns such as '[\"legacy/**\"]'.";
  private static final List<String> RULE_KEYS = List.of("severity");
  static final List<String> SEVERITIES =
      Arrays.stream(Severity.values()).map(Severity::word).toList();

  private final SettingsSyntax syntax;
  private final RuleCatalogue catalogue;
  private final Map<String, RuleSetting> everywhere = new HashMap<>();
  private final Map<String, Draft> overrides = new LinkedHashMap<>();

  private record Draft(
      Site site, Set<String> keys, List<String> paths, Map<String, RuleSetting> rules) {}

  RuleSettings(SettingsSyntax syntax, RuleCatalogue catalogue) {
    this.syntax = syntax;
    this.catalogue = catalogue;
  }

  void readRule(String rest, ConfigEntry entry) {
    readRule(rest, entry, everywhere::put);
  }

  private void readRule(String rest, ConfigEntry entry, BiConsumer<String, RuleSetting> target) {
    if (rest.isEmpty() && SettingsSyntax.isNothing(entry)) {
      return;
    }
    if (!rest.startsWith(".")) {
      syntax.complain(
          syntax.siteOfName("rules", entry),
          "'rules' takes names of rules, each with a value below it.");
      return;
    }
    String rule = SettingsSyntax.firstName(rest.substring(1));
    String property = rest.substring(1 + rule.length());
    if (!catalogue.isRuleOrGroup(rule)) {
      syntax.complain(syntax.siteOfName(rule, entry), catalogue.unknown(rule));
    } else if (property.isEmpty()) {
      syntax
          .value(entry, RuleSetting.words(), RuleSetting::of)
          .ifPresent(setting -> target.accept(rule, setting));
    } else if (property.equals(".severity")) {
      syntax
          .value(entry, SEVERITIES, Severity::of)
          .ifPresent(severity -> target.accept(rule, RuleSetting.of(severity)));
    } else {
      String unknown = property.substring(1);
      syntax.complain(
          entry.keySite(),
          "A rule has no setting '%s'.%s"
              .formatted(unknown, SettingsSyntax.nearestOrAll(unknown, RULE_KEYS)));
    }
  }

  void readOverride(String rest, ConfigEntry entry) {
    Matcher item = OVERRIDE.matcher(rest);
    if (!item.matches()) {
      syntax.complain(entry.keySite(), OVERRIDE_FORM);
      return;
    }
    Draft draft =
        overrides.computeIfAbsent(
            item.group(1),
            index ->
                new Draft(entry.keySite(), new HashSet<>(), new ArrayList<>(), new HashMap<>()));
    String key = item.group(2);
    draft.keys().add(key);
    switch (key) {
      case "rules" -> readRule(item.group(3), entry, draft.rules()::put);
      case "paths" ->
          syntax.listItem(item.group(3), entry, PATHS_FORM).ifPresent(draft.paths()::add);
      default ->
          syntax.complain(
              entry.keySite(),
              "An override has no setting '%s'.%s"
                  .formatted(key, SettingsSyntax.nearestOrAll(key, OVERRIDE_KEYS)));
    }
  }

  /** Returns what {@code rules} says, by rule. */
  Map<String, RuleSetting> rules() {
    return byRule(everywhere);
  }

  /** Returns the overrides that were read, and reports the incomplete ones. */
  List<PathOverride> overrides() {
    overrides.values().stream()
        .filter(draft -> !draft.keys().containsAll(OVERRIDE_KEYS))
        .forEach(draft -> syntax.complain(draft.site(), OVERRIDE_FORM));
    return overrides.values().stream()
        .map(draft -> new PathOverride(draft.paths(), byRule(draft.rules()), draft.site()))
        .toList();
  }

  /**
   * The narrowest name decides. A rule that is off by default is turned on only by its own name.
   */
  private Map<String, RuleSetting> byRule(Map<String, RuleSetting> written) {
    Map<String, RuleSetting> settings = new LinkedHashMap<>();
    for (String rule : catalogue.names()) {
      boolean canTurnOn = written.containsKey(rule) || catalogue.onByDefault().contains(rule);
      catalogue.namesFor(rule).stream()
          .flatMap(name -> Stream.ofNullable(written.get(name)))
          .findFirst()
          .filter(setting -> canTurnOn || !setting.on())
          .ifPresent(setting -> settings.put(rule, setting));
    }
    return settings;
  }
}
