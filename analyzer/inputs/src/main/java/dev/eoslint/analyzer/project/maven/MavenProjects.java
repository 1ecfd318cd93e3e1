package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.model.BuildFileException;
import dev.eoslint.analyzer.project.model.BuildProject;
import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.project.version.Libraries;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.path.FileNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Parent;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Maven projects of a tree. Parents and BOMs outside the tree only give {@link
 * InheritedVersions}.
 */
public final class MavenProjects {

  private static final String BOOT = "org.springframework.boot:spring-boot-";
  private static final Set<String> BOOT_OVERRIDES =
      Set.of("${spring-kafka.version}", "${kafka.version}");
  private final Map<String, Pom> poms;
  private final PomIndex index;
  private final BuildSources sources;
  private final LocalRepository repository;

  private MavenProjects(Map<String, Pom> poms, BuildSources sources, LocalRepository repository) {
    this.sources = sources;
    this.repository = repository;
    this.poms = poms;
    this.index = new PomIndex(poms.values());
  }

  /** Returns a project for each {@code pom.xml}, including those that cannot be read. */
  public static List<BuildProject> read(
      BuildSources sources, MavenFiltering filtering, LocalRepository repository) {
    Map<String, BuildProject> projects = new TreeMap<>();
    Map<String, Pom> poms = new TreeMap<>();
    for (SourceFile file : sources.files(FileKind.XML)) {
      if (file.name().equals(Pom.FILE_NAME)) {
        projects.put(file.folder(), BuildProject.unknown(file.folder()));
        sources
            .parse(file.path(), PomReader::read)
            .ifPresent(model -> poms.put(file.folder(), new Pom(file.folder(), model)));
      }
    }
    MavenProjects reader = new MavenProjects(poms, sources, repository);
    reader.forEach(each -> reader.index.add(each.expand(each.pom().coordinates()), each.pom()));
    reader.forEach(each -> projects.put(each.pom().folder(), reader.project(each, filtering)));
    return List.copyOf(projects.values());
  }

  private void forEach(Consumer<EffectivePom> action) {
    for (Pom pom : poms.values()) {
      try {
        action.accept(effective(pom));
      } catch (BuildFileException problem) {
        sources.refuse(Folders.child(pom.folder(), Pom.FILE_NAME), problem);
      }
    }
  }

  private EffectivePom effective(Pom pom) {
    Set<Pom> lineage = new LinkedHashSet<>();
    Optional<Pom> next = Optional.of(pom);
    while (next.isPresent() && lineage.add(next.get())) {
      Pom child = next.get();
      next = child.parent().flatMap(parent -> find(parent, child));
    }
    return new EffectivePom(List.copyOf(lineage));
  }

  private Optional<Pom> find(Parent parent, Pom child) {
    String coordinates = Objects.toString(parent.getGroupId(), "") + ":" + parent.getArtifactId();
    // Maven 4's model has no default for the path, and lets it stand for the coordinates.
    return child
        .projectFolder(Objects.requireNonNullElse(parent.getRelativePath(), ".."))
        .map(poms::get)
        .filter(pom -> parent.getArtifactId() == null || pom.coordinates().equals(coordinates))
        .or(() -> index.find(coordinates, child));
  }

  private BuildProject project(EffectivePom effective, MavenFiltering filtering) {
    Pom pom = effective.pom();
    Map<Pom, EffectivePom> boms = new LinkedHashMap<>();
    addWithImports(effective, boms);
    Management management = new Management(effective, List.copyOf(boms.values()));
    Map<String, Dependency> dependencies = effective.dependencies();
    // Profiles assemble an application from optional modules, such as the adapters of its ports.
    effective.dependenciesOfProfiles().entrySet().stream()
        .filter(entry -> index.find(entry.getKey(), pom).isPresent())
        .forEach(entry -> dependencies.putIfAbsent(entry.getKey(), entry.getValue()));
    dependencies
        .entrySet()
        .removeIf(entry -> management.isTestScoped(entry.getKey(), entry.getValue()));
    List<String> projects = new ArrayList<>();
    Set<String> external = new HashSet<>();
    for (String artifact : dependencies.keySet()) {
      index
          .find(artifact, pom)
          .ifPresentOrElse(found -> projects.add(found.folder()), () -> external.add(artifact));
    }
    BuildSection build = new BuildSection(effective);
    return new BuildProject(
        pom.folder(),
        build.names(),
        pom.model().getPackaging().equals("pom"),
        List.copyOf(projects),
        withInherited(
            Libraries.of(
                    external,
                    artifact -> management.version(artifact, dependencies.get(artifact)),
                    text ->
                        management.importsBoot() && BOOT_OVERRIDES.contains(text)
                            ? text
                            : effective.expand(text))
                .withComplete(effective.showsAllDependencies()),
            effective),
        build.roots(),
        filtering.of(effective),
        Optional.ofNullable(pom.model().getArtifactId())
            .map(name -> effective.expand(pom.coordinates())),
        build.encoding());
  }

  /** Returns {@code stated} with the versions from the local repository, which take precedence. */
  private Libraries withInherited(Libraries stated, EffectivePom project) {
    Map<String, String> inherited = inheritedBy(project);
    Map<String, String> versions = new HashMap<>(stated.versions());
    if (InheritedVersions.haveBoot(inherited)) {
      versions.keySet().removeAll(BOOT_OVERRIDES);
    }
    versions.putAll(inherited);
    return new Libraries(
        stated.artifacts(), Map.copyOf(versions), stated.complete(), hidesParent(project));
  }

  /**
   * Returns whether the outer parent has a version range, or lies in the build's own repository.
   */
  private boolean hidesParent(EffectivePom project) {
    return project
        .externalParent()
        .filter(parent ->
            Objects.requireNonNullElse(parent.getVersion(), "").contains(",")
                || namesOwnRepository(project.pom().folder()))
        .isPresent();
  }

  private boolean namesOwnRepository(String folder) {
    return repository.isReplacedIn(FileNames.resolve(sources.root(), folder))
        || (!folder.isEmpty() && namesOwnRepository(Folders.parent(folder)));
  }

  /** Returns the versions from the local repository. A POM there that cannot be used is a gap. */
  private Map<String, String> inheritedBy(EffectivePom project) {
    try {
      return InheritedVersions.of(
          project, repository, bom -> index.find(bom, project.pom()).map(this::effective));
    } catch (BuildFileException problem) {
      sources.add(
          new CoverageGap(
              Site.startOf(Folders.child(project.pom().folder(), Pom.FILE_NAME)),
              CoverageGap.Kind.UNKNOWN_SETTING,
              "The versions that this build inherits were not read from the local Maven repository: "
                  + problem.getMessage()
                  + ".",
              "Let Maven download the POM again, or state 'spring-boot.version' in this file."));
      return Map.of();
    }
  }

  private void addWithImports(EffectivePom bom, Map<Pom, EffectivePom> boms) {
    if (boms.putIfAbsent(bom.pom(), bom) == null) {
      bom.lineage().stream()
          .flatMap(pom -> pom.imports().stream())
          .flatMap(entry -> index.find(bom.coordinates(entry), bom.pom()).stream())
          .forEach(imported -> addWithImports(effective(imported), boms));
    }
  }

  /** The dependency management of a project: its own, then that of the BOMs it imports. */
  private record Management(EffectivePom project, List<EffectivePom> boms) {
    boolean isTestScoped(String artifact, Dependency declared) {
      return field(artifact, declared, Dependency::getScope).filter("test"::equals).isPresent();
    }

    /**
     * Returns whether Boot's versions come only from its BOM, whose properties no build can
     * override.
     */
    boolean importsBoot() {
      return first(bom -> bom.managed(BOOT + "dependencies", Dependency::getVersion)).isPresent()
          && first(bom -> bom.externalParentVersion(BOOT + "starter-parent")).isEmpty();
    }

    Optional<String> version(String artifact, @Nullable Dependency declared) {
      return field(artifact, declared, Dependency::getVersion)
          .or(() -> first(bom -> bom.externalParentVersion(artifact)));
    }

    private Optional<String> field(
        String artifact, @Nullable Dependency declared, Function<Dependency, String> field) {
      return Optional.ofNullable(declared)
          .map(field)
          .map(project::expand)
          .or(() -> first(bom -> bom.managed(artifact, field)));
    }

    private Optional<String> first(Function<EffectivePom, Optional<String>> lookup) {
      return boms.stream().map(lookup).flatMap(Optional::stream).findFirst();
    }
  }
}
