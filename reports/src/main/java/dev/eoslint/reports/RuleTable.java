package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules at a glance, one on each line. Of several severities, the usual one comes first. */
public final class RuleTable {

  private static final List<String> HEADINGS =
      List.of("Rule", "Severity", "Confidence", "Default", "Title", "Fixable");
  private static final String GAP = "  ";

  private final List<RuleDescription> rules;
  private final Set<String> onByDefault;
  private final Optional<RuleCatalogue> grouping;

  /**
   * Creates a table in the order of the names.
   *
   * @param onByDefault the names of the rules that run unless the settings say otherwise
   */
  public RuleTable(Collection<RuleDescription> rules, Set<String> onByDefault) {
    this(
        rules.stream().sorted(Comparator.comparing(RuleDescription::name)).toList(),
        onByDefault,
        Optional.empty());
  }

  private RuleTable(
      List<RuleDescription> rules, Set<String> onByDefault, Optional<RuleCatalogue> grouping) {
    this.rules = rules;
    this.onByDefault = Set.copyOf(onByDefault);
    this.grouping = grouping;
  }

  /** Returns a table of all rules in the order of their groups, which a last column names. */
  public static RuleTable byGroup(RuleCatalogue catalogue) {
    Stream<RuleDescription> grouped =
        catalogue.groups().stream().flatMap(group -> group.rules().stream());
    return new RuleTable(
        Stream.concat(grouped, catalogue.rules().stream()).distinct().toList(),
        catalogue.onByDefault(),
        Optional.of(catalogue));
  }

  /** Returns the table for a terminal, columns aligned, with a final line feed. */
  public String text() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(headings());
    rules.forEach(rule -> rows.add(cells(rule, rule.name(), rule.title())));
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        line.append(row.get(column)).append(GAP);
        line.append(" ".repeat(width(rows, column) - row.get(column).length()));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  /**
   * Returns the table in Markdown, with a final line feed.
   *
   * @param pages what stands before {@code <rule-name>.md} in the links: a folder or address that
   *     ends in a slash
   */
  public String markdown(String pages) {
    StringBuilder text = new StringBuilder();
    appendRow(text, headings());
    appendRow(text, headings().stream().map(heading -> "---").toList());
    for (RuleDescription rule : rules) {
      String link = "[%s](%s%s.md)".formatted(rule.name(), pages, rule.name());
      appendRow(text, cells(rule, link, rule.title().replace("|", "\\|")));
    }
    return text.toString();
  }

  private List<String> headings() {
    return Stream.concat(HEADINGS.stream(), grouping.map(any -> "Groups").stream()).toList();
  }

  private List<String> cells(RuleDescription rule, String name, String title) {
    Stream<String> facts =
        Stream.of(
            name,
            severities(rule),
            rule.confidence().word(),
            onByDefault.contains(rule.name()) ? "on" : "off",
            title,
            rule.fixable() ? "yes" : "");
    Optional<String> groups =
        grouping.map(catalogue ->
            catalogue.namesFor(rule.name()).stream().skip(1).collect(Collectors.joining(",")));
    return Stream.concat(facts, groups.stream()).toList();
  }

  private static String severities(RuleDescription rule) {
    return Stream.concat(Stream.of(rule.severity()), rule.otherSeverities().keySet().stream())
        .map(Severity::word)
        .collect(Collectors.joining("/"));
  }

  private static int width(List<List<String>> rows, int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }

  private static void appendRow(StringBuilder text, List<String> cells) {
    text.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }
}
