package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.project.model.BuildFileException;
import dev.eoslint.analyzer.project.model.BuildProject;
import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the Gradle builds of a tree. A project need not have a script of its own. */
public final class GradleProjects {
  private static final List<String> SETTINGS = List.of("settings.gradle", "settings.gradle.kts");
  private static final List<String> BUILD_SCRIPTS = List.of("build.gradle", "build.gradle.kts");

  private final BuildSources sources;
  private final Scripts scripts;
  private final Map<String, GradleBuild> builds = new TreeMap<>();
  private final Set<String> withScript = new TreeSet<>();
  private final Map<String, List<SourceFile>> catalogs = new HashMap<>();

  private GradleProjects(BuildSources sources) {
    this.sources = sources;
    this.scripts = new Scripts(sources);
    // Scripts without settings form one build, since the settings may be outside the tree.
    builds.put("", new GradleBuild(""));
    for (SourceFile file : sources.files(FileKind.GRADLE)) {
      if (SETTINGS.contains(file.name())) {
        builds.computeIfAbsent(file.folder(), GradleBuild::new);
        withScript.add(file.folder());
      } else if (BUILD_SCRIPTS.contains(file.name())) {
        withScript.add(file.folder());
      } else if (file.name().endsWith(VersionCatalog.SUFFIX)
          && Folders.name(file.folder()).equals("gradle")) {
        withScript.add(Folders.parent(file.folder()));
        catalogs
            .computeIfAbsent(Folders.parent(file.folder()), folder -> new ArrayList<>())
            .add(file);
      }
    }
  }

  /**
   * Returns the projects of all builds.
   *
   * @param sourceFolders the folders with {@code src/main/java} that no other tool builds
   */
  public static List<BuildProject> read(BuildSources sources, Set<String> sourceFolders) {
    return sources.files(FileKind.GRADLE).isEmpty()
        ? List.of()
        : new GradleProjects(sources).projects(sourceFolders);
  }

  private List<BuildProject> projects(Set<String> sourceFolders) {
    builds.values().forEach(this::readSettings);
    Set<String> included = new HashSet<>();
    builds
        .values()
        .forEach(build ->
            build.includedFolders().stream()
                .filter(folder -> !folder.equals(build.root().folder()))
                .forEach(included::add));
    // Project generators leave settings in folders that later become subprojects.
    builds
        .values()
        .removeIf(
            build -> included.contains(build.root().folder()) && build.includedFolders().isEmpty());
    Map<String, Set<String>> discovered =
        Stream.concat(withScript.stream(), sourceFolders.stream())
            .filter(folder -> !included.contains(folder))
            .collect(Collectors.groupingBy(this::buildFolder, Collectors.toSet()));
    List<BuildProject> projects = new ArrayList<>();
    builds.forEach((folder, build) -> {
      build.createProjects(discovered.getOrDefault(folder, Set.of()));
      configure(build);
      build.projects().stream()
          .filter(project ->
              included.contains(project.folder())
                  || Folders.upwardsFrom(project.folder()).stream().anyMatch(withScript::contains))
          .map(this::toModel)
          .forEach(projects::add);
    });
    return projects;
  }

  private String buildFolder(String folder) {
    return Folders.upwardsFrom(folder).stream().filter(builds::containsKey).findFirst().orElse("");
  }

  private void readSettings(GradleBuild build) {
    GradleProject root = build.root();
    defineVariables(root);
    for (String name : SETTINGS) {
      String path = Folders.child(root.folder(), name);
      new ScriptEvaluator(build, scripts).applyScript(path, root);
      scripts.run(
          path,
          script ->
              script
                  .flattened()
                  .forEach(statement -> {
                    build.include(statement);
                    if (statement.name().endsWith("versionCatalogs")) {
                      statement.body().forEach(catalog -> declareCatalog(catalog, root));
                    }
                  }));
    }
  }

  private void declareCatalog(Statement block, GradleProject root) {
    String name = Expressions.strings(block.text()).stream().findFirst().orElse(block.name());
    block.body().stream()
        .filter(statement -> statement.name().equals("from"))
        .flatMap(statement -> root.evaluate(statement.arguments()).stream())
        .flatMap(path -> Folders.resolve(root.folder(), path).stream())
        .forEach(path -> readCatalog(name, path, root));
    VersionCatalog.ofBlock(name, block).forEach(root::define);
  }

  private void readCatalog(String name, String path, GradleProject project) {
    sources
        .parse(path, content -> VersionCatalog.ofToml(name, content))
        .ifPresent(variables -> variables.forEach(project::define));
  }

  private void defineVariables(GradleProject project) {
    sources
        .parse(Folders.child(project.folder(), "gradle.properties"), GradleProjects::properties)
        .ifPresent(properties ->
            properties.forEach(
                (key, value) -> project.define(key.toString(), value.toString().strip())));
    for (SourceFile file : catalogs.getOrDefault(project.folder(), List.of())) {
      readCatalog(file.name().replace(VersionCatalog.SUFFIX, ""), file.path(), project);
    }
  }

  private static Properties properties(String content) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(content));
    } catch (IOException | IllegalArgumentException malformed) {
      throw new BuildFileException("it has a malformed Unicode escape");
    }
    return properties;
  }

  private void configure(GradleBuild build) {
    build.root().subprojects().forEach(this::defineVariables);
    ScriptEvaluator evaluator = new ScriptEvaluator(build, scripts);
    for (GradleProject project : build.projects()) {
      // Some builds set buildFileName to the name of each project.
      for (String name : List.of("build", Folders.name(project.folder()))) {
        evaluator.applyScript(Folders.child(project.folder(), name + ".gradle"), project);
        evaluator.applyScript(Folders.child(project.folder(), name + ".gradle.kts"), project);
      }
    }
  }

  private BuildProject toModel(GradleProject project) {
    try {
      return project.toModel();
    } catch (BuildFileException problem) {
      sources.refuse(project.folder().isEmpty() ? "." : project.folder(), problem);
      return BuildProject.unknown(project.folder());
    }
  }
}
