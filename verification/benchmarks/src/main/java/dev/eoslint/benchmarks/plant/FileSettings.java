package dev.eoslint.benchmarks.plant;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the one-line entries of properties and YAML files that hold the three settings. */
final class FileSettings {
  private static final Pattern ENTRY =
      Pattern.compile("(?m)^([ \\t]*)([\\w.%\"'\\[\\]-]+)[ \\t]*[:=][ \\t]*([^#\\s].*)?");

  private FileSettings() {}

  /**
   * Returns the sites of a file.
   *
   * @param isRequired tells whether a placeholder needs a key, so that the entry has to stay
   */
  static List<Site> in(Source source, Predicate<String> isRequired) {
    List<Site> sites = new ArrayList<>();
    NavigableMap<Integer, String> keysByIndent = new TreeMap<>();
    Matcher entry = ENTRY.matcher(source.text());
    while (entry.find()) {
      int indent = source.file().endsWith(".properties") ? 0 : entry.group(1).length();
      keysByIndent.tailMap(indent).clear();
      keysByIndent.put(indent, entry.group(2));
      if (entry.group(3) == null) {
        continue;
      }
      String key = String.join(".", keysByIndent.values());
      String letters = letters(key);
      String value = letters(entry.group(3));
      if (letters.matches(".*transaction(alid|(al)?idprefix)")) {
        sites.add(new Site(Kind.CONSTANT_ID, source, set(entry, source.idAt(entry.start()))));
      } else if (letters.endsWith("enableautocommit") && value.contains("false")) {
        sites.add(new Site(Kind.AUTO_COMMIT_ON, source, set(entry, "true")));
      } else if (letters.endsWith("isolationlevel") && value.contains("readcommitted")) {
        sites.add(
            new Site(
                Kind.ISOLATION_REMOVED,
                source,
                isRequired.test(key)
                    ? set(entry, "read_uncommitted")
                    : new Edit(entry.start(), entry.end(), "")));
      }
    }
    return sites;
  }

  private static Edit set(Matcher entry, String value) {
    return new Edit(entry.start(3), entry.end(3), value);
  }

  private static String letters(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }
}
