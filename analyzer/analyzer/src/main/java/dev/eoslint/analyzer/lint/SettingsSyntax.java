package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the basic forms of a settings file and collects its errors with their places. */
final class SettingsSyntax {

  private static final Pattern LIST_INDEX = Pattern.compile("\\[\\d+]");

  private final SourceText text;
  private final List<Notice> problems = new ArrayList<>();

  SettingsSyntax(SourceText text) {
    this.text = text;
  }

  void requireNoProblems() throws SettingsException {
    if (!problems.isEmpty()) {
      throw new SettingsException(problems);
    }
  }

  /** Returns the value of an entry whose key ends in {@code rest}, if it is an item of a list. */
  Optional<String> listItem(String rest, ConfigEntry entry, String error) {
    if (LIST_INDEX.matcher(rest).matches() && !isNothing(entry)) {
      return Optional.of(entry.value());
    }
    complain(entry.valueSite(), error);
    return Optional.empty();
  }

  <T> Optional<T> value(
      ConfigEntry entry, List<String> words, Function<String, Optional<T>> parser) {
    Optional<T> value = parser.apply(entry.value());
    if (value.isEmpty()) {
      complain(
          entry.valueSite(),
          "'%s' is not a value of '%s'.%s"
              .formatted(entry.value(), entry.key(), nearestOrAll(entry.value(), words)));
    }
    return value;
  }

  void complain(Site site, String message) {
    Notice problem = new Notice(Notice.Level.INCOMPLETE, site, message);
    if (!problems.contains(problem)) {
      problems.add(problem);
    }
  }

  static boolean isNothing(ConfigEntry entry) {
    return entry.style() == ValueStyle.NULL || entry.style() == ValueStyle.EMPTY_COLLECTION;
  }

  static String nearestOrAll(String written, List<String> words) {
    String question = NearestName.question(written, words);
    return question.isEmpty() ? " Allowed: %s.".formatted(String.join(", ", words)) : question;
  }

  static String firstName(String key) {
    return key.substring(0, FlatKeys.endOfName(key, 0));
  }

  /** Returns where a name above or at {@code entry} is written, which an entry does not know. */
  Site siteOfName(String name, ConfigEntry entry) {
    for (int line = entry.keySite().startLine(); line > 0; line--) {
      String written = text.line(line).stripLeading();
      int indent = text.line(line).length() - written.length();
      boolean quoted = written.startsWith("\"") || written.startsWith("'");
      if (written.startsWith(name, quoted ? 1 : 0)) {
        int start = text.offset(line, indent + 1);
        return text.site(start, start + name.length() + (quoted ? 2 : 0));
      }
    }
    return entry.keySite();
  }
}
