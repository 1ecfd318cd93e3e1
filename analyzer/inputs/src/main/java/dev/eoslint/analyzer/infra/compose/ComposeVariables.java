package dev.eoslint.analyzer.infra.compose;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ValueStyle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes what {@code .env} files hold into the document of a Compose file.
 *
 * @param project the variables that Compose puts in for {@code ${NAME}}
 * @param envFile reads the file that an {@code env_file} names
 */
public record ComposeVariables(
    List<ConfigEntry> project, Function<String, List<ConfigEntry>> envFile) {
  private static final Pattern REFERENCE =
      Pattern.compile("\\$\\$|\\$\\{(\\w+)(?::?[-?][^${}]*)?}|\\$(\\w+)");
  private static final Pattern ENV_FILE =
      Pattern.compile("(services\\..+)\\.env_file(?:\\[\\d+](?:\\.path)?)?");
  private static final Pattern ENVIRONMENT =
      Pattern.compile("(services\\..+?)\\.environment(?:\\[\\d+]|\\.(.+))");

  /** Bounds a value in which variables repeat each other. */
  private static final int LONGEST_VALUE = 2_000;

  /** Returns the document with the variables of each {@code env_file} as entries below that key. */
  public ConfigDocument appliedTo(ConfigDocument compose) {
    Map<String, ConfigEntry> known = new HashMap<>();
    project.forEach(entry -> known.put(entry.key(), interpolated(entry, known)));
    List<ConfigEntry> entries = new ArrayList<>();
    Map<String, ConfigEntry> fromFiles = new LinkedHashMap<>();
    for (ConfigEntry written : compose.entries()) {
      Matcher variable = ENVIRONMENT.matcher(written.key());
      Matcher file = ENV_FILE.matcher(written.key());
      if (variable.matches()) {
        String name =
            variable.group(2) != null ? variable.group(2) : written.value().split("=", 2)[0];
        entries.add(variable(written, name, variable.group(2) == null, known));
        continue;
      }
      ConfigEntry entry = interpolated(written, known);
      entries.add(entry);
      if (file.matches()) {
        String prefix = file.group(1) + ".env_file.";
        envFile
            .apply(entry.value())
            .forEach(each ->
                fromFiles.put(
                    prefix + each.key(), interpolated(each, known).withKey(prefix + each.key())));
      }
    }
    entries.addAll(fromFiles.values());
    return new ConfigDocument(compose.path(), compose.index(), entries);
  }

  /** A variable whose value comes from the {@code .env} file is located there. */
  private static ConfigEntry variable(
      ConfigEntry written, String name, boolean inList, Map<String, ConfigEntry> known) {
    boolean passedOn = inList ? written.value().equals(name) : written.style() == ValueStyle.NULL;
    ConfigEntry entry =
        passedOn ? written.withValue((inList ? name + "=" : "") + "${" + name + "}") : written;
    return REFERENCE
        .matcher(entry.value())
        .results()
        .flatMap(reference -> referenced(reference, known).stream())
        .findFirst()
        .map(origin -> origin.withKey(entry.key()).withValue(interpolated(entry, known).value()))
        .orElse(written);
  }

  private static ConfigEntry interpolated(ConfigEntry entry, Map<String, ConfigEntry> known) {
    if (known.isEmpty() || entry.value().length() > LONGEST_VALUE) {
      return entry;
    }
    return entry.withValue(
        REFERENCE
            .matcher(entry.value())
            .replaceAll(reference ->
                Matcher.quoteReplacement(
                    referenced(reference, known)
                        .map(ConfigEntry::value)
                        .orElse(reference.group()))));
  }

  private static Optional<ConfigEntry> referenced(
      MatchResult reference, Map<String, ConfigEntry> known) {
    return Optional.ofNullable(reference.group(reference.group(1) == null ? 2 : 1))
        .map(known::get)
        .filter(entry -> !entry.value().isEmpty() && entry.value().length() <= LONGEST_VALUE);
  }
}
