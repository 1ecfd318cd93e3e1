package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.project.model.BuildProject;
import dev.eoslint.analyzer.project.model.Interpolator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Gradle project while scripts configure it. It inherits variables and plugin versions. */
final class GradleProject {
  private final String folder;
  private final String buildFolder;
  private final @Nullable GradleProject parent;
  private final List<GradleProject> children = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();
  private final List<String> names = new ArrayList<>();
  private final GradleDependencies dependencies;
  private final SourceSets sourceSets;
  private @Nullable String encoding;

  GradleProject(String folder, String buildFolder, @Nullable GradleProject parent) {
    this.folder = folder;
    this.buildFolder = buildFolder;
    this.parent = parent;
    this.dependencies = new GradleDependencies(parent == null ? null : parent.dependencies);
    this.sourceSets = new SourceSets(folder);
  }

  GradleProject addChild(String childFolder) {
    GradleProject child = new GradleProject(childFolder, buildFolder, this);
    children.add(child);
    return child;
  }

  String folder() {
    return folder;
  }

  GradleDependencies dependencies() {
    return dependencies;
  }

  SourceSets sourceSets() {
    return sourceSets;
  }

  Stream<GradleProject> subprojects() {
    return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.subprojects()));
  }

  void addName(String template) {
    names.add(expand(template));
  }

  void setEncoding(String template) {
    encoding = template;
  }

  void define(String name, String template) {
    variables.put(name, template);
  }

  String expand(String template) {
    return Interpolator.expand(template, this::variable);
  }

  /** Evaluates comma-separated arguments; a variable that holds a list gives all its items. */
  List<String> evaluate(String arguments) {
    return Expressions.values(arguments).stream()
        .flatMap(template -> Expressions.split(expand(template), ',').stream())
        .toList();
  }

  Optional<String> variable(String name) {
    return switch (name) {
      case "projectDir" -> Optional.of(".");
      case "rootDir", "settingsDir", "rootProject.projectDir" ->
          Optional.of(Folders.relative(folder, buildFolder));
      case "name" ->
          parent == null ? variable("rootProject.name") : Optional.of(Folders.name(folder));
      default ->
          Optional.ofNullable(variables.get(name))
              .or(() -> Optional.ofNullable(parent).flatMap(outer -> outer.variable(name)));
    };
  }

  BuildProject toModel() {
    return new BuildProject(
        folder,
        List.copyOf(names),
        false,
        dependencies.projects(),
        dependencies.libraries(this::expand),
        sourceSets.roots(),
        sourceSets.filters(this::variable),
        variable("name").map(name -> expand(variable("group").orElse("") + ":" + name)),
        Optional.ofNullable(encoding).map(this::expand));
  }
}
