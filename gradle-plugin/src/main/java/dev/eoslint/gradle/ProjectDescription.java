package dev.eoslint.gradle;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.artifacts.ArtifactView;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.component.ModuleComponentIdentifier;
import org.gradle.api.artifacts.component.ModuleComponentSelector;
import org.gradle.api.artifacts.component.ProjectComponentIdentifier;
import org.gradle.api.artifacts.result.DependencyResult;
import org.gradle.api.artifacts.result.ResolutionResult;
import org.gradle.api.artifacts.result.ResolvedDependencyResult;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.file.FileCollection;
import org.gradle.api.file.SourceDirectorySet;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.testing.base.TestingExtension;

/** Asks Gradle for the source sets, the dependencies and the jars of a project. */
record ProjectDescription(Project project) {
  private static final Pattern WORD_BOUNDARY = Pattern.compile("[-_.]|(?<=[a-z0-9])(?=[A-Z])");
  private static final Pattern JAR = Pattern.compile("([\\w.+-]+\\.jar) \\(");
  private static final Pattern COORDINATES =
      Pattern.compile("[\\w.-]+:([\\w.-]+):\\W?([\\w.+-]*[\\w+])");
  private static final Set<String> TEST_WORDS =
      Set.of(
          "benchmark",
          "benchmarks",
          "e2e",
          "gatling",
          "inttest",
          "it",
          "itest",
          "jcstress",
          "jmh",
          "test",
          "tests");

  /** Returns the folder of a project, and those of its subprojects that lie elsewhere. */
  static List<Path> folders(Project project) {
    Path own = Lines.real(project.getProjectDir()).toPath();
    List<Path> folders = new ArrayList<>(List.of(own));
    for (Project subproject : project.getSubprojects()) {
      Path folder = Lines.real(subproject.getProjectDir()).toPath();
      if (!folder.startsWith(own) && Files.isDirectory(folder)) {
        folders.add(folder);
      }
    }
    return List.copyOf(folders);
  }

  /** Returns nothing for a project without a main source set, which is left to its script. */
  List<String> module() {
    Lines lines = new Lines();
    main()
        .ifPresent(main -> {
          lines.add("folder", Lines.real(project.getProjectDir()));
          lines.add(
              "output", Lines.real(project.getLayout().getBuildDirectory().get().getAsFile()));
          lines.addAll("sourceRoots", real(main.getJava().getSrcDirs()));
          kotlinCompilation().forEach(task -> addKotlin(main, task, lines));
          for (SourceSet each : project.getExtensions().getByType(SourceSetContainer.class)) {
            if (holdsTests(each.getName())) {
              lines.addAll("testRoots", real(each.getAllSource().getSrcDirs()));
            }
          }
          // What a container provides is only on the first. A version on the second wins.
          addDependencies(configuration(main.getCompileClasspathConfigurationName()), lines);
          addDependencies(runtime(main), lines);
        });
    return lines.toList();
  }

  List<String> classPath() {
    Lines lines = new Lines();
    for (File file : externalFiles()) {
      if (file.getName().toLowerCase(Locale.ROOT).endsWith(".jar")) {
        lines.add("jars", file);
      }
    }
    // No such file exists, so the analysis reports a gap with its name.
    File nowhere =
        project.getLayout().getBuildDirectory().dir("eoslint/unresolved").get().getAsFile();
    externalArtifacts().stream()
        .flatMap(view -> view.getArtifacts().getFailures().stream())
        .map(ProjectDescription::fileNameOf)
        .distinct()
        .sorted()
        .forEach(name -> lines.add("jars", new File(nowhere, name)));
    return lines.toList();
  }

  /** Gradle tells what it could not resolve only in words: a jar, or else coordinates. */
  private static String fileNameOf(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    Matcher jar = JAR.matcher(message);
    if (jar.find()) {
      return jar.group(1);
    }
    Matcher module = COORDINATES.matcher(message);
    return (module.find() ? module.group(1) + "-" + module.group(2) : "dependency") + ".pom";
  }

  /** Returns the task that compiles the main Kotlin sources; none without the Kotlin JVM plugin. */
  List<Task> kotlinCompilation() {
    return main()
        .filter(any -> project.getPluginManager().hasPlugin("org.jetbrains.kotlin.jvm"))
        .stream()
        .map(main -> project.getTasks().getByName(main.getCompileTaskName("kotlin")))
        .toList();
  }

  /** Asks by name, since the classes of the Kotlin plugin may be in another class loader. */
  private void addKotlin(SourceSet main, Task compilation, Lines lines) {
    if (main.getExtensions().findByName("kotlin") instanceof SourceDirectorySet sources) {
      lines.addAll("sourceRoots", real(sources.getSrcDirs()));
    }
    if (compilation.property("destinationDirectory") instanceof DirectoryProperty classes) {
      lines.add("classes", Lines.real(classes.getLocationOnly().get().getAsFile()));
    }
    // The option -x takes it out of the graph.
    lines.add(
        "compiled",
        compilation.getEnabled() && project.getGradle().getTaskGraph().hasTask(compilation));
  }

  FileCollection externalFiles() {
    return externalArtifacts().map(ArtifactView::getFiles).orElseGet(project::files);
  }

  /** Other projects are read as sources, so their jars need not be built. */
  private Optional<ArtifactView> externalArtifacts() {
    return main()
        .map(main ->
            runtime(main)
                .getIncoming()
                .artifactView(view ->
                    view.lenient(true)
                        .componentFilter(id -> !(id instanceof ProjectComponentIdentifier))));
  }

  private Optional<SourceSet> main() {
    return Optional.ofNullable(project.getExtensions().findByType(SourceSetContainer.class))
        .map(sourceSets -> sourceSets.findByName(SourceSet.MAIN_SOURCE_SET_NAME));
  }

  private Configuration runtime(SourceSet main) {
    return configuration(main.getRuntimeClasspathConfigurationName());
  }

  private Configuration configuration(String name) {
    return project.getConfigurations().getByName(name);
  }

  private boolean holdsTests(String sourceSet) {
    TestingExtension testing = project.getExtensions().findByType(TestingExtension.class);
    return (testing != null && testing.getSuites().getNames().contains(sourceSet))
        || WORD_BOUNDARY
            .splitAsStream(sourceSet)
            .anyMatch(word -> TEST_WORDS.contains(word.toLowerCase(Locale.ROOT)));
  }

  private void addDependencies(Configuration classPath, Lines lines) {
    ResolutionResult graph = classPath.getIncoming().getResolutionResult();
    lines.addAll("dependencies", versions(graph));
    for (DependencyResult direct : graph.getRoot().getDependencies()) {
      if (!direct.isConstraint()
          && direct instanceof ResolvedDependencyResult resolved
          && resolved.getSelected().getId() instanceof ProjectComponentIdentifier used
          && graph.getRoot().getId() instanceof ProjectComponentIdentifier own
          && used.getBuild().equals(own.getBuild())) {
        lines.add(
            "usedModules", Lines.real(project.project(used.getProjectPath()).getProjectDir()));
      }
    }
  }

  /** A dependency that cannot be resolved counts with the version that was asked for. */
  private static Set<String> versions(ResolutionResult graph) {
    Set<String> versions = new TreeSet<>();
    for (DependencyResult dependency : graph.getAllDependencies()) {
      if (dependency instanceof ResolvedDependencyResult resolved) {
        if (resolved.getSelected().getId() instanceof ModuleComponentIdentifier id) {
          versions.add(id.getGroup() + ":" + id.getModule() + ":" + id.getVersion());
        }
      } else if (dependency.getRequested() instanceof ModuleComponentSelector asked) {
        versions.add(asked.getGroup() + ":" + asked.getModule() + ":" + asked.getVersion());
      }
    }
    return versions;
  }

  private static List<File> real(Set<File> folders) {
    return folders.stream().map(Lines::real).toList();
  }
}
