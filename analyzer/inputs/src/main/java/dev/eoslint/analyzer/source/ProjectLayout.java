package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the names of folders and files tell about tests, build output and generated code. */
final class ProjectLayout {

  /** The name of the folder that holds the source sets of a module. */
  private static final String SOURCE_FOLDER = "src";

  /** Never sources of an application, wherever they stand. */
  private static final Set<String> NEVER_READ =
      DataTable.set(ProjectLayout.class, "project-layout.txt", "never-read");

  private static final Set<String> GENERATED =
      DataTable.set(ProjectLayout.class, "project-layout.txt", "generated");

  /**
   * Build output when they lie in the folder of a module. Elsewhere they are packages: {@code out}
   * is where hexagonal applications keep their adapters to Kafka.
   */
  static final Set<String> BUILD_OUTPUT = Set.of("bin", "build", "out", "target");

  /** Entries that Maven, Gradle and IDEs create directly in their output folders. */
  private static final List<String> OUTPUT_ENTRIES =
      List.of("classes", "main", "pom.xml", "production", "resources", "src");

  private static final Set<String> BUILD_FILES =
      DataTable.set(ProjectLayout.class, "project-layout.txt", "build-files");

  private static final Set<String> WITHOUT_SETTINGS =
      DataTable.section(
              DataTable.lines(ProjectLayout.class, "project-layout.txt"), "without-settings")
          .stream()
          .flatMap(line -> Stream.of(line.split(" ")))
          .collect(Collectors.toUnmodifiableSet());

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

  private static final Pattern PACKAGED =
      Pattern.compile("(?:^|/)src/main/(?:java|kotlin|resources)(?:/|$)");

  private ProjectLayout() {}

  /** Returns what the name of a subfolder suggests, given all entries of its parent. */
  static Scope scopeOf(Folder parent, String name, List<String> siblings) {
    if (GENERATED.contains(name)) {
      return Scope.SKIPPED;
    }
    if (isTestFolder(
            parent.name(), name, name.startsWith("test") && siblings.contains(SOURCE_FOLDER))
        && !isModuleInSourceFolder(parent.location(), name)) {
      return Scope.TESTS;
    }
    boolean standard =
        (name.equals("java") || name.equals("resources")) && parent.location().endsWith("src/main");
    return standard ? Scope.MAIN : Scope.OTHER;
  }

  /**
   * Returns whether a folder that is named like build output may be something else when the build
   * writes elsewhere. An IDE or an earlier build tool may still have written to it.
   */
  static boolean mayBeHandWritten(Folder folder) {
    Path location = folder.location();
    try {
      return isBuildOutput(folder.name())
          && Disk.isDirectory(location, LinkOption.NOFOLLOW_LINKS)
          && OUTPUT_ENTRIES.stream().map(location::resolve).noneMatch(Disk::exists)
          && !holdsClasses(location);
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static boolean holdsClasses(Path folder) throws IOException {
    for (Path entry : Disk.list(folder)) {
      if (FileNames.name(entry).endsWith(".class")
          || (Disk.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && holdsClasses(entry))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a file or folder lies among the main sources or resources of a module. */
  static boolean isPackaged(TreePath path) {
    return PACKAGED.matcher(path.toString()).find();
  }

  /** A build copies such a file, often a template, and does not compile it. */
  static boolean isJavaAmongResources(FoundFile file) {
    return file.kind() == FileKind.JAVA
        && file.scope() != Scope.DECLARED_SOURCES
        && ("/" + file.path()).contains("/src/main/resources/");
  }

  /**
   * Returns whether a file of no known language may hold settings. A log keeps its ending before
   * the number of its rotation.
   */
  static boolean mayHoldSettings(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return !WITHOUT_SETTINGS.contains(Words.afterLastDot(lower))
        && !lower.contains(".log.")
        && !lower.contains(".java.")
        && !lower.endsWith("~");
  }

  /** Returns whether a folder of this name holds generated code. */
  static boolean isGenerated(String folder) {
    return GENERATED.contains(folder);
  }

  /** Returns whether a folder of this name is never read. */
  static boolean isNeverRead(String folder) {
    return NEVER_READ.contains(folder);
  }

  /** Returns whether a folder of this name holds build output if it lies in a module. */
  static boolean isBuildOutput(String folder) {
    return BUILD_OUTPUT.contains(folder);
  }

  /** Returns whether a folder with these entries is the folder of a module. */
  static boolean isModule(List<String> entries) {
    return entries.stream()
        .anyMatch(name ->
            name.equals(SOURCE_FOLDER) || BUILD_FILES.contains(name) || name.endsWith(".iml"));
  }

  /**
   * Returns whether a folder holds tests: a source set such as {@code src/test}, {@code src/it},
   * {@code src/integrationTest} or {@code src/jmh}, or the folder {@code test} beside the folder
   * {@code src}.
   *
   * @param parent name of the folder above it
   * @param folder its name
   * @param besideSources whether a folder {@code src} lies beside it
   */
  static boolean isTestFolder(String parent, String folder, boolean besideSources) {
    if (parent.equals(SOURCE_FOLDER)) {
      return Words.of(folder).stream().anyMatch(TEST_WORDS::contains);
    }
    return besideSources && (folder.equals("test") || folder.equals("tests"));
  }

  /**
   * Returns whether the entry {@code name} of {@code parent} is a module rather than a source set.
   * Some repositories keep their modules in {@code src}, which then has no main sources itself.
   */
  static boolean isModuleInSourceFolder(Path parent, String name) {
    Path folder = FileNames.resolve(parent, name);
    return !TEST_WORDS.contains(name.toLowerCase(Locale.ROOT))
        && !Disk.isDirectory(parent.resolve("main"))
        && (Disk.isDirectory(folder.resolve("src/main"))
            || BUILD_FILES.stream().map(folder::resolve).anyMatch(Disk::exists));
  }

  /**
   * Returns whether a folder above a file is called {@code test} or the like, and is no package of
   * main sources.
   */
  static boolean hasTestFolder(TreePath file) {
    return IntStream.range(0, file.length() - 1)
        .mapToObj(file::name)
        .takeWhile(name -> !name.equals("main"))
        .anyMatch(Set.of("javatests", "test", "tests")::contains);
  }

  /** Returns whether a file has a name that build tools expect of a test class. */
  static boolean isTestFile(String name) {
    String file = FileKind.withLowerCaseExtension(name);
    return file.endsWith("Test.java")
        || file.endsWith("Tests.java")
        || file.endsWith("TestCase.java")
        || file.endsWith("ITCase.java")
        || (file.endsWith("IT.java") && !isUpperCase(file.substring(0, file.length() - 5)));
  }

  /** {@code EDIT.java} is no test. */
  private static boolean isUpperCase(String name) {
    return name.equals(name.toUpperCase(Locale.ROOT));
  }
}
