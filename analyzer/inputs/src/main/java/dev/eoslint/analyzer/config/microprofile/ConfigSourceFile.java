package dev.eoslint.analyzer.config.microprofile;

import dev.eoslint.analyzer.source.FileKind;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file that MicroProfile Config reads by itself.
 *
 * <p>Source: "Config Sources" in the configuration reference of Quarkus.
 *
 * @param ordinal its precedence; the higher one wins
 * @param profile the profile in its name
 */
record ConfigSourceFile(int ordinal, Optional<String> profile) {

  private static final Pattern NAME =
      Pattern.compile(
          "(?<folder>.*/)?(?<base>application|microprofile-config)(?:-(?<profile>[^/]+))?"
              + "\\.(?<format>properties|ya?ml)");
  private static final int MICROPROFILE = 100;
  private static final int PACKAGED = 250;
  private static final int EXTERNAL = 260;
  private static final int YAML = 5;

  /** Returns what a path says; empty if such a file is not read. */
  static Optional<ConfigSourceFile> of(String path) {
    Matcher name = NAME.matcher(FileKind.withLowerCaseExtension(path));
    if (!name.matches()) {
      return Optional.empty();
    }
    Optional<String> profile = Optional.ofNullable(name.group("profile"));
    int rank = (name.group("format").equals("properties") ? 0 : YAML) + (profile.isEmpty() ? 0 : 1);
    if (!name.group("base").equals("application")) {
      return Optional.of(new ConfigSourceFile(MICROPROFILE + rank, profile));
    }
    String folder =
        "/" + Optional.ofNullable(name.group("folder")).orElse("").replace(".jar!/", "/resources/");
    if (folder.contains("/resources/") && !folder.endsWith("/resources/")) {
      return Optional.empty();
    }
    return Optional.of(
        new ConfigSourceFile((folder.endsWith("/config/") ? EXTERNAL : PACKAGED) + rank, profile));
  }
}
