package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.project.model.BuildFileException;
import dev.eoslint.analyzer.project.model.BuildSources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The projects of one Gradle build, by folder and by the paths that scripts call them. */
final class GradleBuild {
  private static final Pattern DESCRIPTOR =
      Pattern.compile(
          "(?:findP|p)roject ?\\( ?[\"']:?([^\"']++)[\"'] ?\\)[?!]*\\.(projectDir|name) ?= ?(.*)");

  private static final int MAX_INCLUDES = 10_000;

  private final GradleProject root;
  private final Map<String, String> included = new LinkedHashMap<>();
  private final Map<String, GradleProject> byFolder = new LinkedHashMap<>();
  private final Map<String, GradleProject> byAccessor = new HashMap<>();
  private final Map<String, List<GradleProject>> byName = new HashMap<>();

  private int includes;

  GradleBuild(String folder) {
    root = new GradleProject(folder, folder, null);
    byFolder.put(folder, root);
  }

  GradleProject root() {
    return root;
  }

  /** Returns the projects, each after its parent. */
  Collection<GradleProject> projects() {
    return byFolder.values();
  }

  /** Reads a statement of the settings that includes, moves or renames projects. */
  void include(Statement statement) {
    Matcher descriptor = DESCRIPTOR.matcher(statement.text());
    if (statement.name().equals("include") || statement.name().equals("includeFlat")) {
      for (String written : root.evaluate(statement.arguments())) {
        String path = withoutLeadingColon(written);
        locate(path, (statement.name().equals("include") ? "" : "../") + path.replace(':', '/'));
      }
    } else if (descriptor.matches()) {
      String path = descriptor.group(1);
      String value = String.join("", root.evaluate(descriptor.group(3)));
      if (descriptor.group(2).equals("projectDir")) {
        locate(path, value);
      } else if (included.containsKey(path)) {
        put(path.substring(0, path.lastIndexOf(':') + 1) + value, included.get(path));
      }
    }
  }

  private void locate(String path, String directory) {
    Folders.resolve(root.folder(), BuildSources.boundedPath(directory))
        .ifPresent(folder -> put(path, folder));
  }

  private void put(String path, String folder) {

    if (++includes > MAX_INCLUDES) {
      throw new BuildFileException(
          "it includes, moves or renames more than " + MAX_INCLUDES + " projects");
    }
    included.put(BuildSources.boundedPath(path), folder);
  }

  Collection<String> includedFolders() {
    return included.values();
  }

  /** Creates the included projects, and those in {@code discovered}, which settings may compute. */
  void createProjects(Collection<String> discovered) {
    Set<String> folders = new TreeSet<>(discovered);
    folders.addAll(included.values());
    folders.remove(root.folder());
    for (String folder : folders) {
      GradleProject project =
          Folders.upwardsFrom(folder).stream()
              .map(byFolder::get)
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(root)
              .addChild(folder);
      byFolder.put(folder, project);
      if (discovered.contains(folder)) {
        byName
            .computeIfAbsent(normalized(Folders.name(folder)), name -> new ArrayList<>())
            .add(project);
      }
    }
    included.forEach(
        (path, folder) -> byAccessor.put(normalized(path), byFolder.getOrDefault(folder, root)));
  }

  /** Finds a project by its path, {@code :libs:kafka-io}, or its accessor, {@code libs.kafkaIo}. */
  Optional<GradleProject> find(String reference, GradleProject from) {
    String path = withoutLeadingColon(reference);
    if (path.isEmpty()) {
      return Optional.of(root);
    }
    String accessor = normalized(path);
    Optional<GradleProject> computed =
        Optional.ofNullable(byName.get(Words.afterLastDot(accessor)))
            .filter(found -> found.size() == 1)
            .map(found -> found.get(0));
    return Optional.ofNullable(included.get(path))
        .map(byFolder::get)
        .or(() -> Optional.ofNullable(byAccessor.get(accessor)))
        .or(() ->
            Folders.upwardsFrom(from.folder()).stream()
                .map(folder -> byFolder.get(Folders.child(folder, path.replace(':', '/'))))
                .filter(Objects::nonNull)
                .findFirst())
        .or(() -> computed);
  }

  private static String withoutLeadingColon(String path) {
    return path.startsWith(":") ? path.substring(1) : path;
  }

  private static String normalized(String path) {
    return Words.relaxed(path.replace(':', '.'));
  }
}
