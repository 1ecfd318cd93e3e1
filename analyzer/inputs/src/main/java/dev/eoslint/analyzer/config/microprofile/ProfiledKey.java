package dev.eoslint.analyzer.config.microprofile;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A key such as {@code %prod,staging.name}, taken apart.
 *
 * @param profiles the profiles in which it holds; empty if it holds in all
 */
record ProfiledKey(List<String> profiles, String name) {

  private static final Pattern PREFIXED = Pattern.compile("%([\\w, -]+)\\.(.+)");

  static ProfiledKey of(String key) {
    Matcher prefixed = PREFIXED.matcher(key);
    return prefixed.matches()
        ? new ProfiledKey(
            Stream.of(prefixed.group(1).split(",")).map(String::strip).toList(), prefixed.group(2))
        : new ProfiledKey(List.of(), key);
  }
}
