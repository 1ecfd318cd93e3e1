package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads lines of {@code NAME=value}. A literal dollar sign in a value is doubled, as in Compose.
 *
 * <p>Source: "Env_file format" in the Compose specification.
 */
final class DotEnvReader implements ConfigReader {
  private static final Pattern SKIPPED =
      Pattern.compile("\\s++|#.*+|(?:export[ \\t]++)?[\\w.-]++[ \\t]*+(?m:$)|set[ \\t].*+");
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?:export[ \\t]++)?(?<name>[\\w.\\[\\]-]++)[ \\t]*+[=:][ \\t]*+"
              + "(?<value>'[^']*+'|\"(?:[^\"\\\\]++|\\\\(?s:.))*+\"|(?![\"']).*+).*+");
  private static final Pattern COMMENT = Pattern.compile("[ \\t]#");

  @Override
  public ConfigFile read(SourceText text) {
    return ReadBudget.read(text, budget -> read(text, budget));
  }

  private static ConfigFile read(SourceText text, ReadBudget budget) {
    Matcher skipped = SKIPPED.matcher(text.content());
    Matcher variable = VARIABLE.matcher(text.content());
    int length = text.content().length();
    List<ConfigEntry> entries = new ArrayList<>();
    List<Notice> notices = new ArrayList<>();
    int at = 0;
    while (at < length) {
      if (skipped.region(at, length).lookingAt()) {
        at = skipped.end();
      } else if (variable.region(at, length).lookingAt()) {
        budget.addNodes(2);
        entries.add(entry(variable, text));
        at = variable.end();
      } else {
        int line = text.lineOf(at);
        if (notices.isEmpty()) {
          notices.add(
              new Notice(
                  Notice.Level.INCOMPLETE,
                  text.site(at, at),
                  "The line is not NAME=value, or its quote is never closed."));
        }
        at = line < text.lineCount() ? text.offset(line + 1, 1) : length;
      }
    }
    return new ConfigFile(
        entries.isEmpty() ? List.of() : List.of(new ConfigDocument(text.path(), 0, entries)),
        notices);
  }

  private static ConfigEntry entry(Matcher variable, SourceText text) {
    String written = variable.group("value");
    boolean quoted = written.startsWith("'") || written.startsWith("\"");
    if (!quoted) {
      written = COMMENT.split(written, 2)[0].strip();
    }
    String value = quoted ? written.substring(1, written.length() - 1) : written;
    int start = variable.start("value");
    return new ConfigEntry(
        variable.group("name"),
        written.startsWith("'") ? value.replace("$", "$$") : value.replace("\\\"", "\""),
        text.site(variable.start("name"), variable.end("name")),
        text.site(start, start + written.length()),
        quoted ? ValueStyle.QUOTED : ValueStyle.PLAIN);
  }
}
