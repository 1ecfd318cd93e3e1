package dev.eoslint.benchmarks.calls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which modules can share a class path. A module depends on those that its build names. */
final class Modules {
  private static final List<String> BUILDS = List.of("pom.xml", "build.gradle", "build.gradle.kts");
  private static final Pattern PARENT = Pattern.compile("(?s)<parent>.*?</parent>");
  private static final Pattern NAME =
      Pattern.compile("(?:<artifactId>|:)([\\w.-]+)(?=</artifactId>|['\":])");

  private final Map<String, String> names = new HashMap<>();
  private final Map<String, Set<String>> named = new HashMap<>();

  Modules(Path tree, Sources sources) throws IOException {
    for (String module : sources.files().map(Modules::of).distinct().toList()) {
      Path folder = tree.resolve(module);
      names.put(module, String.valueOf(folder.getFileName()));
      for (Path build : BUILDS.stream().map(folder::resolve).filter(Files::exists).toList()) {
        String text = Files.readString(build, StandardCharsets.ISO_8859_1);
        Matcher name = NAME.matcher(PARENT.matcher(text).replaceFirst(""));
        if (build.endsWith("pom.xml") && name.find()) {
          names.put(module, name.group(1));
        }
        named.put(module, name.results().map(each -> each.group(1)).collect(Collectors.toSet()));
      }
    }
  }

  /** Returns the folder of a file's module. */
  static String of(String file) {
    return file.substring(0, Math.max(0, ("/" + file).indexOf("/src/")));
  }

  /** Returns the modules of all applications that include {@code module}. */
  Set<String> deployedWith(String module) {
    return Stream.concat(Stream.of(module), names.keySet().stream())
        .map(each -> addWithLibraries(each, new HashSet<>()))
        .filter(modules -> modules.contains(module))
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  private Set<String> addWithLibraries(String module, Set<String> found) {
    if (found.add(module)) {
      names.forEach((other, name) -> {
        if (named.getOrDefault(module, Set.of()).contains(name)) {
          addWithLibraries(other, found);
        }
      });
    }
    return found;
  }
}
