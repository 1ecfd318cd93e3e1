package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.project.model.Interpolator;
import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.MavenInvocation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Model;
import org.apache.maven.model.ModelBase;
import org.apache.maven.model.Parent;

/**
 * A POM with what it inherits from the parents that are known.
 *
 * @param lineage the POM, then its parents
 * @param invocation adds its properties to those of the POMs
 */
record EffectivePom(List<Pom> lineage, Optional<MavenInvocation> invocation) {

  EffectivePom(List<Pom> lineage) {
    this(lineage, Optional.empty());
  }

  Pom pom() {
    return lineage.get(0);
  }

  Stream<ModelBase> sections() {
    return lineage.stream().flatMap(pom -> pom.sections().stream());
  }

  String expand(String text) {
    return Interpolator.expand(text, this::property);
  }

  /** Looks a name up as Maven's model interpolation does, which tries the environment last. */
  Optional<String> property(String name) {
    if (isWithheld(name)) {
      return Optional.empty();
    }
    return builtIn(name)
        .or(() -> given(MavenInvocation::user, name))
        .or(() -> declared(name))
        .or(() -> given(MavenInvocation::system, name))
        .or(() ->
            isWithheld("env." + name)
                ? Optional.empty()
                : given(MavenInvocation::system, "env." + name));
  }

  /** Returns a property of the project as it is written. The settings override every POM. */
  Optional<String> declared(String name) {
    return given(MavenInvocation::settings, name)
        .or(() ->
            sections()
                .map(section -> section.getProperties().getProperty(name))
                .filter(Objects::nonNull)
                .findFirst());
  }

  Optional<String> given(Function<MavenInvocation, BuildProperties> source, String name) {
    return invocation.map(source).flatMap(properties -> properties.get(name));
  }

  /** A secret from outside is unknown: the default in the POM does not stand in for it. */
  boolean isWithheld(String name) {
    return invocation.stream()
        .flatMap(it -> Stream.of(it.user(), it.system(), it.settings()))
        .anyMatch(properties -> properties.withholds(name));
  }

  /** Returns a property unless it depends on the profile or on where the project is built. */
  Optional<String> fixedProperty(String name) {
    boolean varies =
        name.endsWith("basedir")
            || lineage.stream()
                .flatMap(pom -> pom.model().getProfiles().stream())
                .anyMatch(profile -> profile.getProperties().containsKey(name));
    return varies ? Optional.empty() : property(name);
  }

  Optional<String> builtIn(String name) {
    Model model = pom().model();
    Optional<Parent> parent = pom().parent();
    return switch (name) {
      case "project.groupId", "pom.groupId", "groupId" -> pom().groupId();
      case "project.artifactId", "pom.artifactId", "artifactId" ->
          Optional.of(model.getArtifactId());
      case "project.version", "pom.version" ->
          Optional.ofNullable(model.getVersion()).or(() -> parent.map(Parent::getVersion));
      case "project.name" ->
          Optional.of(Objects.requireNonNullElse(model.getName(), model.getArtifactId()));
      case "project.parent.groupId", "parent.groupId" -> parent.map(Parent::getGroupId);
      case "project.parent.artifactId", "parent.artifactId" -> parent.map(Parent::getArtifactId);
      case "project.parent.version", "parent.version" -> parent.map(Parent::getVersion);
      case "project.basedir", "basedir" -> Optional.of(".");
      default -> Optional.empty();
    };
  }

  String coordinates(Dependency dependency) {
    return expand(Objects.toString(dependency.getGroupId(), "") + ":" + dependency.getArtifactId());
  }

  /** Returns own and inherited dependencies of any scope, by coordinates, without test jars. */
  Map<String, Dependency> dependencies() {
    return byCoordinates(sections());
  }

  /** Returns the dependencies of the POM's own profiles, active or not, by coordinates. */
  Map<String, Dependency> dependenciesOfProfiles() {
    return byCoordinates(pom().model().getProfiles().stream());
  }

  private Map<String, Dependency> byCoordinates(Stream<? extends ModelBase> sections) {
    Map<String, Dependency> dependencies = new LinkedHashMap<>();
    sections
        .flatMap(section -> section.getDependencies().stream())
        .filter(EffectivePom::isMainJar)
        .forEach(dependency -> dependencies.putIfAbsent(coordinates(dependency), dependency));
    return dependencies;
  }

  /** Returns a field of the entry in {@code dependencyManagement}, without following imports. */
  Optional<String> managed(String coordinates, Function<Dependency, String> field) {
    String artifactId = coordinates.substring(coordinates.indexOf(':') + 1);
    for (Pom pom : lineage) {
      for (Dependency entry : pom.managed(artifactId)) {
        if (isMainJar(entry) && coordinates(entry).equals(coordinates)) {
          return Optional.of(entry).map(field).map(this::expand);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Spring Boot's parents only manage versions; any other outside the tree may add dependencies.
   */
  boolean showsAllDependencies() {
    return externalParent().stream()
            .allMatch(parent -> "org.springframework.boot".equals(parent.getGroupId()))
        && lineage.stream()
            .flatMap(pom -> pom.model().getProfiles().stream())
            .allMatch(profile -> profile.getDependencies().isEmpty());
  }

  Optional<Parent> externalParent() {
    return lineage.get(lineage.size() - 1).parent();
  }

  /** Returns the version of the first parent outside the tree, if it has these coordinates. */
  Optional<String> externalParentVersion(String coordinates) {
    return externalParent()
        .filter(parent -> coordinates.equals(parent.getGroupId() + ":" + parent.getArtifactId()))
        .map(Parent::getVersion)
        .map(this::expand);
  }

  private static boolean isMainJar(Dependency dependency) {
    return !"test-jar".equals(dependency.getType())
        && !Objects.toString(dependency.getClassifier(), "").startsWith("test");
  }
}
