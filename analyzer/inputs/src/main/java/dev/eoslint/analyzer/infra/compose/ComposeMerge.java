package dev.eoslint.analyzer.infra.compose;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Merges the entries of a service with those that it gets from a base or from an earlier file.
 * Compose does so before it works out any variable, so an earlier {@code environment} beats a later
 * {@code env_file}.
 *
 * <p>Source: "Merge" in the Compose Specification.
 */
public final class ComposeMerge {
  private static final String ENVIRONMENT = "environment";
  private static final String ENV_FILE = "env_file";

  /** The lists that add to those of the base. Any other list replaces it. */
  private static final Set<String> JOINED = Set.of(ENVIRONMENT, ENV_FILE, "ports", "volumes");

  private static final Pattern ITEM = Pattern.compile("(\\w+)\\[(\\d{1,8})(].*)");

  private final Set<Site> replaced = new HashSet<>();

  /** Returns the places of the entries that a merge has overridden so far. */
  public Set<Site> replaced() {
    return Set.copyOf(replaced);
  }

  /**
   * Returns the own entries and the inherited ones that they do not override. The first own entry
   * stays first, as the place of the service, and the own {@code env_file} comes last, as it wins.
   */
  List<ConfigEntry> of(List<ConfigEntry> inherited, List<ConfigEntry> own) {
    Set<String> subjects =
        own.stream()
            .map(ComposeMerge::subjectOf)
            .filter(subject -> !JOINED.contains(subject))
            .collect(Collectors.toSet());
    Predicate<ConfigEntry> isOverridden = entry -> isOverridden(subjectOf(entry), subjects);
    inherited.stream().filter(isOverridden).map(ConfigEntry::site).forEach(replaced::add);
    List<ConfigEntry> merged =
        Stream.of(
                own.stream().filter(entry -> !isOfEnvFile(entry)),
                inherited.stream()
                    .filter(isOverridden.negate())
                    .map(entry -> shifted(entry, own.size())),
                own.stream().filter(ComposeMerge::isOfEnvFile))
            .flatMap(Function.identity())
            .toList();
    beaten(merged).map(ConfigEntry::site).forEach(replaced::add);
    return merged;
  }

  /** Returns the variables of env files that {@code environment} sets too. */
  private static Stream<ConfigEntry> beaten(List<ConfigEntry> merged) {
    Set<String> subjects = merged.stream().map(ComposeMerge::subjectOf).collect(Collectors.toSet());
    return merged.stream()
        .filter(entry ->
            (entry.key().startsWith(ENV_FILE + ".")
                && subjects.contains(ENVIRONMENT + entry.key().substring(ENV_FILE.length()))));
  }

  private static boolean isOfEnvFile(ConfigEntry entry) {
    return FlatKeys.firstName(entry.key()).equals(ENV_FILE);
  }

  /** Returns what an entry sets: a variable, a list or a value. */
  private static String subjectOf(ConfigEntry entry) {
    return entry.key().startsWith(ENVIRONMENT + "[")
        ? ENVIRONMENT + "." + entry.value().split("=", 2)[0]
        : entry.key().split("\\[", 2)[0];
  }

  /** Returns whether a subject is set again, or lies in a block that a tag replaces. */
  private static boolean isOverridden(String subject, Set<String> own) {
    return own.contains(subject)
        || IntStream.rangeClosed(0, subject.length())
            .filter(end -> end == 0 || end == subject.length() || subject.charAt(end) == '.')
            .anyMatch(end -> own.contains(subject.substring(0, end) + FlatKeys.REPLACES));
  }

  /** Moves an item of a joined list behind the first {@code count} positions. */
  private static ConfigEntry shifted(ConfigEntry entry, int count) {
    Matcher item = ITEM.matcher(entry.key());
    return item.matches() && JOINED.contains(item.group(1))
        ? entry.withKey(
            item.group(1) + "[" + (Integer.parseInt(item.group(2)) + count) + item.group(3))
        : entry;
  }
}
