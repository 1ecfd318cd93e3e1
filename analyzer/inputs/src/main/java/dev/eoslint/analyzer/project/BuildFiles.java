package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.project.gradle.GradleProjects;
import dev.eoslint.analyzer.project.maven.LocalRepository;
import dev.eoslint.analyzer.project.maven.MavenFiltering;
import dev.eoslint.analyzer.project.maven.MavenProjects;
import dev.eoslint.analyzer.project.model.BuildProject;
import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.project.model.ResourceFilter;
import dev.eoslint.analyzer.source.Encoding;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceLayout;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What the Maven and Gradle files of a tree declare. Safe for use from several threads. */
public final class BuildFiles {
  private static final String STANDARD_SOURCES = "/src/main/java/";

  private final Map<String, List<BuildProject>> projects = new TreeMap<>();
  private final Map<String, List<ResourceFilter>> filters = new HashMap<>();
  private final Set<String> moduleFolders = new TreeSet<>();
  private final List<CoverageGap> gaps;

  private BuildFiles(SourceTree tree, List<ResolvedModule> resolved, LocalRepository repository) {
    BuildSources sources = new BuildSources(tree);
    ResolvedProjects running = new ResolvedProjects(tree.root());
    List<BuildProject> declared =
        new ArrayList<>(
            MavenProjects.read(
                sources,
                new MavenFiltering(tree.root(), running.invocations(resolved)),
                repository));
    for (SourceFile file : sources.files(FileKind.JAVA)) {
      int end = file.path().indexOf(STANDARD_SOURCES);
      if (end > 0) {
        moduleFolders.add(file.path().substring(0, end));
      }
    }
    declared.forEach(project -> moduleFolders.remove(project.folder()));
    declared.addAll(GradleProjects.read(sources, moduleFolders));
    running.complete(declared, resolved).forEach(this::add);
    moduleFolders.addAll(projects.keySet());
    moduleFolders.add("");
    gaps = sources.gaps();
  }

  /** Reads the build files of {@code sources}, without those of tests. */
  public static BuildFiles read(SourceTree sources) {
    return read(sources, List.of());
  }

  public static BuildFiles read(SourceTree sources, List<ResolvedModule> resolved) {
    return read(sources, resolved, new LocalRepository(Optional.empty()));
  }

  /** Reads the build files, with the versions that they inherit from POMs in {@code repository}. */
  static BuildFiles read(
      SourceTree sources, List<ResolvedModule> resolved, LocalRepository repository) {
    return new BuildFiles(sources, resolved, repository);
  }

  private void add(BuildProject project) {
    projects.computeIfAbsent(project.folder(), folder -> new ArrayList<>()).add(project);
    project
        .filters()
        .forEach(filter ->
            filters.computeIfAbsent(filter.folder(), folder -> new ArrayList<>()).add(filter));
  }

  /** Returns a gap for each build file that is malformed or past a limit, sorted by place. */
  public List<CoverageGap> gaps() {
    return gaps;
  }

  /** Returns what the build does to the values in a resource file; empty if it copies the file. */
  public Optional<UnaryOperator<String>> filterOf(SourceFile file) {
    return Folders.upwardsFrom(file.folder()).stream()
        .flatMap(folder -> filters.getOrDefault(folder, List.of()).stream())
        .filter(filter -> filter.appliesTo(file.path()))
        .findFirst()
        .map(filter -> filter::apply);
  }

  /** Returns the Kafka version that the build file in a folder states or implies. */
  public Optional<KafkaVersion> kafkaVersionIn(String folder) {
    return projectsIn(folder).stream()
        .flatMap(project -> project.libraries().kafkaVersion().stream())
        .findFirst();
  }

  /** Returns the group and name of each project that states a name, by its folder. */
  public Map<String, String> ids() {
    Map<String, String> ids = new TreeMap<>();
    projects.forEach((folder, found) ->
        found.forEach(project ->
            project
                .id()
                .filter(id -> !id.contains("$"))
                .ifPresent(id -> ids.putIfAbsent(folder, id))));
    return ids;
  }

  SourceLayout layout() {
    return new SourceLayout(
        projects.values().stream()
            .flatMap(List::stream)
            .flatMap(project ->
                Stream.concat(
                    Stream.of(new SourceLayout.Root(project.folder(), SourceLayout.Role.MODULE)),
                    project.roots().stream()))
            .toList(),
        charsets());
  }

  /** Returns the encoding of each project's sources, by its folder and its source roots. */
  private Map<String, Charset> charsets() {
    Map<String, Charset> charsets = new HashMap<>();
    for (BuildProject project : projects.values().stream().flatMap(List::stream).toList()) {
      Charset charset = project.encoding().flatMap(Encoding::named).orElse(StandardCharsets.UTF_8);
      charsets.putIfAbsent(project.folder(), charset);
      project.roots().stream()
          .filter(root -> root.role() == SourceLayout.Role.SOURCES)
          .forEach(root -> charsets.putIfAbsent(root.folder(), charset));
    }
    return charsets;
  }

  /** Returns the root, the folders of projects and those with {@code src/main/java}, sorted. */
  public Set<String> moduleFolders() {
    return Collections.unmodifiableSet(moduleFolders);
  }

  /** Returns the projects in a folder: more than one if both Maven and Gradle build it. */
  List<BuildProject> projectsIn(String folder) {
    return projects.getOrDefault(folder, List.of());
  }

  /** Returns the libraries of modules, those of the first module first. */
  ModuleDependencies dependenciesOf(Collection<ApplicationModule> modules) {
    return new ModuleDependencies(
        modules.stream()
            .flatMap(module -> projectsIn(module.root()).stream())
            .map(BuildProject::libraries)
            .toList());
  }
}
