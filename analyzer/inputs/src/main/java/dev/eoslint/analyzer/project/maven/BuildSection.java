package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.project.model.ResourceFilter;
import dev.eoslint.analyzer.project.model.ResourceFilter.Delimiter;
import dev.eoslint.analyzer.source.SourceLayout.Role;
import dev.eoslint.analyzer.source.SourceLayout.Root;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.maven.model.Build;
import org.apache.maven.model.BuildBase;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.Profile;
import org.apache.maven.model.Resource;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** The effective {@code build} element of a POM: folders, resource filtering and output names. */
final class BuildSection {
  private static final String RESOURCES = "src/main/resources";

  /** Where the Jib, Spring Boot and Docker plugins name the image that they build. */
  private static final List<String> IMAGE_NAMES =
      List.of("to/image", "image/name", "images/image/name");

  private final EffectivePom pom;
  private final List<BuildBase> builds;

  /**
   * Spring Boot's parent filters {@code application*} files, and only between at signs. Any parent
   * that is not known may inherit from it.
   */
  private final boolean filtersLikeBoot;

  BuildSection(EffectivePom pom) {
    this.pom = pom;
    this.builds = pom.lineage().stream().flatMap(BuildSection::buildsOf).toList();
    this.filtersLikeBoot = pom.externalParent().isPresent();
  }

  private static Stream<BuildBase> buildsOf(Pom pom) {
    return pom.sections().stream()
        .map(section ->
            section instanceof Profile profile ? profile.getBuild() : pom.model().getBuild())
        .filter(Objects::nonNull);
  }

  /** Inherited names are left out: they would not tell sibling modules apart. */
  List<String> names() {
    List<String> names = new ArrayList<>(List.of(pom.pom().model().getArtifactId()));
    for (BuildBase build : buildsOf(pom.pom()).toList()) {
      Optional.ofNullable(build.getFinalName()).ifPresent(names::add);
      plugins(build)
          .flatMap(BuildSection::configurations)
          .forEach(each -> IMAGE_NAMES.forEach(path -> values(each, path).forEach(names::add)));
    }
    return names.stream().map(pom::expand).toList();
  }

  List<Root> roots() {
    return Stream.of(
            pom.pom().modules().stream().map(folder -> new Root(folder, Role.MODULE)),
            roots(Role.OUTPUT, directory(Build::getDirectory, "target")),
            roots(Role.SOURCES, directory(Build::getSourceDirectory, "src/main/java")),
            roots(Role.SOURCES, addedSources("add-source")),
            roots(Role.RESOURCES, resources().stream().map(Resource::getDirectory)),
            roots(Role.TESTS, directory(Build::getTestSourceDirectory, "src/test/java")),
            roots(Role.TESTS, addedSources("add-test-source")),
            roots(Role.TESTS, testResources()))
        .flatMap(Function.identity())
        .toList();
  }

  private Stream<Root> roots(Role role, Stream<String> paths) {
    return paths.flatMap(path -> resolve(path).stream()).map(folder -> new Root(folder, role));
  }

  private Optional<String> resolve(String path) {
    return Folders.resolve(pom.pom().folder(), BuildSources.boundedPath(pom.expand(path)));
  }

  private Stream<String> directory(Function<Build, String> element, String standard) {
    return Stream.of(
        builds.stream()
            .filter(Build.class::isInstance)
            .map(Build.class::cast)
            .map(element)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(standard));
  }

  private Stream<String> addedSources(String goal) {
    return goalOption("build-helper-maven-plugin", goal, "sources/source");
  }

  private Stream<String> goalOption(String artifactId, String goal, String path) {
    return plugin(artifactId)
        .flatMap(plugin ->
            plugin.getExecutions().stream()
                .filter(execution -> execution.getGoals().contains(goal))
                .flatMap(execution ->
                    values(execution.getConfiguration() == null ? plugin : execution, path)));
  }

  /** A profile adds to the resources of its POM, which replace those of the parents. */
  private List<Resource> declared(Function<BuildBase, List<Resource>> element) {
    return pom.lineage().stream()
        .map(each -> buildsOf(each).map(element).flatMap(List::stream).toList())
        .filter(list -> !list.isEmpty())
        .limit(1)
        .flatMap(List::stream)
        .filter(resource -> resource.getDirectory() != null)
        .toList();
  }

  /** Tests often borrow folders such as {@code config}, which remain part of the application. */
  private Stream<String> testResources() {
    return Stream.concat(
        Stream.of("src/test/resources"),
        declared(BuildBase::getTestResources).stream()
            .map(Resource::getDirectory)
            .filter(path -> path.contains("test")));
  }

  private List<Resource> resources() {
    List<Resource> declared = declared(BuildBase::getResources);
    if (!declared.isEmpty()) {
      return declared;
    }
    Resource standard = new Resource();
    standard.setDirectory(RESOURCES);
    standard.setFiltering(filtersLikeBoot);
    standard.addInclude("**/application*.*");
    return List.of(standard);
  }

  /**
   * Returns the paths of the filter files; a later one overrides an earlier one. Maven's model
   * merger appends those of profiles, and then those of parents.
   */
  List<String> filterFiles() {
    Set<String> paths = new LinkedHashSet<>();
    if (resourceOption("useBuildFilters").noneMatch("false"::equals)) {
      for (Pom each : pom.lineage()) {
        List<BuildBase> own = new ArrayList<>(buildsOf(each).toList());
        Collections.reverse(own);
        own.forEach(build -> paths.addAll(build.getFilters()));
      }
    }
    return Stream.concat(paths.stream().map(pom::expand), resourceOption("filters/filter"))
        .toList();
  }

  /** Returns the paths of the files that are loaded over the properties of the project. */
  List<String> propertyFiles() {
    return goalOption("properties-maven-plugin", "read-project-properties", "files/file")
        .map(pom::expand)
        .toList();
  }

  List<ResourceFilter> filters(Function<String, Optional<String>> properties) {
    return resources().stream()
        .filter(
            resource -> Boolean.parseBoolean(pom.expand(String.valueOf(resource.getFiltering()))))
        .flatMap(resource ->
            resolve(resource.getDirectory())
                .map(folder ->
                    new ResourceFilter(
                        folder,
                        resource.getIncludes(),
                        resource.getExcludes(),
                        delimiters(),
                        properties))
                .stream())
        .toList();
  }

  private List<Delimiter> delimiters() {
    boolean defaults =
        resourceOption("useDefaultDelimiters")
            .findFirst()
            .map(Boolean::parseBoolean)
            .orElse(!filtersLikeBoot);
    List<String> custom = resourceOption("delimiters/delimiter").toList();
    if (custom.isEmpty() && filtersLikeBoot) {
      custom = List.of(pom.property("resource.delimiter").orElse("@"));
    }
    List<Delimiter> delimiters = new ArrayList<>();
    if (defaults || custom.contains("${*}")) {
      delimiters.add(Delimiter.DOLLAR);
    }
    if (defaults || custom.contains("@")) {
      delimiters.add(Delimiter.AT);
    }
    return delimiters;
  }

  /** Returns the encoding of the sources, as the compiler plugin looks it up. */
  Optional<String> encoding() {
    return option("maven-compiler-plugin", "default-compile", "encoding")
        .findFirst()
        .or(() -> pom.property("encoding").map(pom::expand))
        .or(() -> pom.property("project.build.sourceEncoding").map(pom::expand));
  }

  private Stream<String> resourceOption(String path) {
    return option("maven-resources-plugin", "default-resources", path);
  }

  /** The nearest configuration replaces the others. */
  private Stream<String> option(String artifactId, String executionId, String path) {
    List<Plugin> plugins = plugin(artifactId).toList();
    return Stream.<ConfigurationContainer>concat(
            plugins.stream()
                .flatMap(plugin -> plugin.getExecutions().stream())
                .filter(execution -> executionId.equals(execution.getId())),
            plugins.stream())
        .map(each -> values(each, path).toList())
        .filter(list -> !list.isEmpty())
        .limit(1)
        .flatMap(List::stream)
        .map(pom::expand);
  }

  private Stream<Plugin> plugin(String artifactId) {
    return builds.stream()
        .flatMap(BuildSection::plugins)
        .filter(plugin -> artifactId.equals(plugin.getArtifactId()));
  }

  private static Stream<Plugin> plugins(BuildBase build) {
    return Stream.concat(
        build.getPlugins().stream(),
        Stream.ofNullable(build.getPluginManagement())
            .flatMap(managed -> managed.getPlugins().stream()));
  }

  private static Stream<ConfigurationContainer> configurations(Plugin plugin) {
    return Stream.concat(Stream.of(plugin), plugin.getExecutions().stream());
  }

  private static Stream<String> values(ConfigurationContainer container, String path) {
    Stream<Xpp3Dom> elements =
        container.getConfiguration() instanceof Xpp3Dom root ? Stream.of(root) : Stream.empty();
    for (String name : path.split("/")) {
      elements = elements.flatMap(element -> Arrays.stream(element.getChildren(name)));
    }
    return elements.map(Xpp3Dom::getValue).filter(Objects::nonNull);
  }
}
