package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/** Adds a setting after the place that its framework names for it. */
record AnchoredAddition(EditableText text, Site site) {

  Optional<TextEdit> add(KeyNaming.Style style, String property, String value) {
    int end = text.end(site);
    return switch (style) {
      case BUILDER_CALL ->
          Optional.of(call(".setProperty(\"%s\", \"%s\")".formatted(property, value)));
      case SQL_OPTION ->
          Optional.of(text.insert(end, ",%s'%s' = '%s'".formatted(gap(), property, value)))
              .filter(any -> text.at(site).matches("'[^']*'\\s*=\\s*'[^']*'"));
      case JSON_MEMBER ->
          Optional.of(text.insert(end, ",%s\"%s\": \"%s\"".formatted(gap(), property, value)));
      case YAML_ENTRY ->
          Optional.of(
                  text.insertLinesAfter(
                      end, List.of(text.indentAt(text.start(site)) + property + ": " + value)))
              .filter(any -> isBlockEntry());
    };
  }

  /** A chain with one call on each line gets another line. */
  private TextEdit call(String call) {
    int end = text.end(site);
    String next =
        site.endLine() < text.source().lineCount() ? text.source().line(site.endLine() + 1) : "";
    return next.stripLeading().startsWith(".") && text.restOfLine(end).matches("\\s*(//.*)?")
        ? text.insertLinesAfter(end, List.of(next.substring(0, next.indexOf('.')) + call))
        : text.insert(end, call);
  }

  private String gap() {
    int start = text.start(site);
    return text.startsLine(start) ? text.lineBreakAt(start) + text.indentAt(start) : " ";
  }

  /** An entry in braces follows a brace or a comma. */
  private boolean isBlockEntry() {
    int start = text.start(site);
    String before = text.content().substring(0, start).stripTrailing();
    return site.startLine() == site.endLine()
        && text.startsLine(start)
        && text.restOfLine(text.end(site)).matches("\\s*(#.*)?")
        && !before.endsWith("{")
        && !before.endsWith(",");
  }
}
