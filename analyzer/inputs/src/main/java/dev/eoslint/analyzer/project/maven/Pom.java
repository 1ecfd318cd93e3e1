package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.source.MavenInvocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Model;
import org.apache.maven.model.ModelBase;
import org.apache.maven.model.Parent;
import org.apache.maven.model.Profile;

/** One POM as written, indexed so that a large parent costs its children nothing. */
final class Pom {
  static final String FILE_NAME = "pom.xml";

  private final String folder;
  private final Model model;
  private final List<ModelBase> sections = new ArrayList<>();
  private final Map<String, List<Dependency>> managed = new HashMap<>();
  private final List<Dependency> imports = new ArrayList<>();

  Pom(String folder, Model model) {
    this(folder, model, model.getProfiles().stream().filter(Pom::isDefault).toList());
  }

  private Pom(String folder, Model model, List<Profile> active) {
    this.folder = folder;
    this.model = model;
    active.forEach(profile -> sections.add(0, profile));
    sections.add(model);
    for (ModelBase section : sections) {
      if (section.getDependencyManagement() != null) {
        section.getDependencyManagement().getDependencies().forEach(this::manage);
      }
    }
  }

  private static boolean isDefault(Profile profile) {
    return profile.getActivation() != null && profile.getActivation().isActiveByDefault();
  }

  /** As in Maven's DefaultProfileSelector, any other active profile of a POM ends its defaults. */
  Pom with(MavenInvocation.Profiles selection) {
    List<String> triggered = selection.triggered().getOrDefault(model.getArtifactId(), List.of());
    List<Profile> allowed =
        model.getProfiles().stream()
            .filter(it -> !selection.refused().contains(it.getId()))
            .toList();
    List<Profile> chosen =
        allowed.stream()
            .filter(it ->
                selection.requested().contains(it.getId())
                    || (it.getActivation() != null && triggered.contains(it.getId())))
            .toList();
    return new Pom(
        folder,
        model,
        chosen.isEmpty() ? allowed.stream().filter(Pom::isDefault).toList() : chosen);
  }

  private void manage(Dependency dependency) {
    managed.computeIfAbsent(dependency.getArtifactId(), id -> new ArrayList<>()).add(dependency);
    if ("import".equals(dependency.getScope())) {
      imports.add(dependency);
    }
  }

  String folder() {
    return folder;
  }

  Model model() {
    return model;
  }

  /** Returns the active profiles, then the project: highest precedence first. */
  List<ModelBase> sections() {
    return sections;
  }

  Optional<Parent> parent() {
    return Optional.ofNullable(model.getParent());
  }

  Optional<String> groupId() {
    return Optional.ofNullable(model.getGroupId()).or(() -> parent().map(Parent::getGroupId));
  }

  String coordinates() {
    return groupId().orElse("") + ":" + model.getArtifactId();
  }

  List<Dependency> managed(String artifactId) {
    return managed.getOrDefault(artifactId, List.of());
  }

  List<Dependency> imports() {
    return imports;
  }

  /** Returns the folders of the listed modules, including those of all profiles. */
  List<String> modules() {
    return Stream.<ModelBase>concat(Stream.of(model), model.getProfiles().stream())
        .flatMap(section -> section.getModules().stream())
        .flatMap(path -> projectFolder(path).stream())
        .toList();
  }

  /** Resolves a path that names either a POM or its folder. */
  Optional<String> projectFolder(String path) {
    return Folders.resolve(folder, path)
        .map(target -> target.endsWith(FILE_NAME) ? Folders.parent(target) : target);
  }
}
