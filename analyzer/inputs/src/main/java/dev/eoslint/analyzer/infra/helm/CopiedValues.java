package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Puts the values that a template copies with {@code toYaml} among its entries. They keep their
 * places in the values file, since a user edits them there.
 */
record CopiedValues(HelmTemplate template) {
  private static final String MARK = "__values__";
  private static final Pattern COPY =
      Pattern.compile(
          "\\{\\{-?\\s*+(?:tpl\\s*+\\(\\s*+)?(?:toYaml\\s++(\\$?\\.[\\w.]*+)|(\\$?\\.[\\w.]*+)\\s*+\\|\\s*+toYaml)"
              + "(?:\\s*+\\)\\s*+[.$])?\\s*+\\|\\s*+n?indent\\s++(\\d{1,2})\\s*+-?}}");

  /**
   * Makes an entry of each such action on a line of its own, so that the parser finds its parent.
   */
  SourceText marked() {
    SourceText text = template.text();
    StringJoiner lines = new StringJoiner("\n");
    for (int number = 1; number <= text.lineCount(); number++) {
      Matcher copy = COPY.matcher(text.line(number).strip());
      if (copy.matches()) {
        Site place = new Site(text.path(), number, 1, number, 1);
        lines.add(
            valuesOf(copy, place).stream()
                .findFirst()
                .map(first ->
                    " ".repeat(Integer.parseInt(copy.group(3)))
                        + (first.key().startsWith("[") ? "- " : "")
                        + MARK
                        + ": "
                        + copy.group())
                .orElse(""));
      } else {
        lines.add(text.line(number));
      }
    }
    return new SourceText(text.path(), lines.toString());
  }

  /** Returns the entries of the marked template, with those that it copies or repeats. */
  List<ConfigEntry> addedTo(List<ConfigEntry> written) {
    return new RepeatedEntries(template).unrolled(written).stream().flatMap(this::copies).toList();
  }

  private Stream<ConfigEntry> copies(ConfigEntry entry) {
    Matcher copy = COPY.matcher(entry.value());
    if (!copy.matches() || template.presence(entry) != EntryValues.Presence.PRESENT) {
      return Stream.of(entry);
    }
    return valuesOf(copy, entry.keySite()).stream()
        .map(value ->
            value.withKey(
                (entry.key() + value.key())
                    .replace("]." + MARK + "[", "_")
                    .replace(MARK + ".", "")));
  }

  private List<ConfigEntry> valuesOf(Matcher copy, Site place) {
    return template
        .values()
        .at(template.absolute(copy.group(copy.group(1) == null ? 2 : 1), place))
        .stream()
        .filter(value -> !value.key().isEmpty())
        .toList();
  }
}
