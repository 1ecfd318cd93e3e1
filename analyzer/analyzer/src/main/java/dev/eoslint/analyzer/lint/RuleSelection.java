package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Api;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules chosen for one run, on the command line or in the build.
 *
 * @param select the only rules or groups to run; empty to leave that to the settings
 * @param ignore rules or groups not to run
 */
@Api
public record RuleSelection(List<String> select, List<String> ignore) implements Serializable {

  /** Leaves the choice to the settings. */
  public static final RuleSelection NONE = new RuleSelection(List.of(), List.of());

  /** Accepts comma-separated names in each element. */
  @Api
  public RuleSelection {
    select = names(select);
    ignore = names(ignore);
  }

  /** Returns the error message for the first name that is neither a rule nor a group. */
  public Optional<String> unknownRule(RuleCatalogue catalogue) {
    return Stream.concat(select.stream(), ignore.stream())
        .filter(name -> !catalogue.isRuleOrGroup(name))
        .findFirst()
        .map(catalogue::unknown);
  }

  /**
   * Returns {@code settings} with this selection applied. If a rule is both selected and ignored,
   * the narrower name decides, and of two equal names the ignored one.
   */
  @Api
  public LintSettings over(LintSettings settings, RuleCatalogue catalogue) {
    return (select.isEmpty() ? settings : settings.withOnlyRules(select, catalogue))
        .withSelective(settings.selective() || !equals(NONE))
        .withoutRules(
            ignore.stream()
                .flatMap(name -> catalogue.rulesNamed(name).stream())
                .filter(rule -> isIgnored(rule, catalogue))
                .toList());
  }

  private boolean isIgnored(String rule, RuleCatalogue catalogue) {
    return catalogue.namesFor(rule).stream()
        .filter(name -> ignore.contains(name) || select.contains(name))
        .limit(1)
        .anyMatch(ignore::contains);
  }

  /** Maven passes an empty XML element as null. */
  private static List<String> names(List<String> lists) {
    return lists.stream()
        .filter(Objects::nonNull)
        .flatMap(list -> Stream.of(list.split(",")))
        .map(String::strip)
        .toList();
  }
}
