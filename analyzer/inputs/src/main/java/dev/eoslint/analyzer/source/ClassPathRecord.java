package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The jars of a module as its build last resolved them, for tools that cannot ask the build. The
 * file has one absolute path per line, as {@code --classpath @FILE} reads it.
 */
public record ClassPathRecord(Path file, List<Path> jars) {
  private static final String NAME = "eoslint/classpath.txt";
  private static final List<String> OUTPUTS = List.of("target", "build");
  private static final int MAX_SIZE = 1 << 20;

  /** What decides the dependencies of the modules in and below its folder. */
  private static final List<String> BUILD_FILES =
      List.of(
          "pom.xml",
          "build.gradle",
          "build.gradle.kts",
          "settings.gradle",
          "settings.gradle.kts",
          "gradle.properties",
          "gradle/libs.versions.toml");

  /** Copies the list. */
  public ClassPathRecord {
    jars = List.copyOf(jars);
  }

  /** Returns where the record lies in the output folder of a module. */
  public static Path fileIn(Path output) {
    return output.resolve(NAME);
  }

  /** Records the jars of a module, or deletes the record if it has none. */
  public static void write(ResolvedModule module) {
    Path file = fileIn(module.output());
    String text =
        module.classPath().stream()
            .map(jar -> FileNames.toString(jar) + "\n")
            .collect(Collectors.joining());
    try {
      if (text.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        AtomicFiles.write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
      }
    } catch (IOException unwritable) {
      // The check does not depend on it, and an editor works without it.
    }
  }

  /**
   * Returns the record in the default output folder of Maven or Gradle. One that is damaged, names
   * a jar that is gone, or is older than a build file would give wrong findings, and does not
   * count.
   */
  public static Optional<ClassPathRecord> of(Path module) {
    return OUTPUTS.stream().flatMap(output -> read(module, output).stream()).findFirst();
  }

  /** Returns whether a module has a record, even one that does not count. */
  public static boolean existsIn(Path module) {
    return OUTPUTS.stream().anyMatch(output -> Disk.isRegularFile(fileIn(module.resolve(output))));
  }

  private static Optional<ClassPathRecord> read(Path module, String output) {
    Path file = fileIn(module.resolve(output));
    try {
      if (!Disk.isRegularFile(file)
          || Disk.size(file) > MAX_SIZE
          || buildChangedSince(file, module)) {
        return Optional.empty();
      }
      String text = new String(Disk.readAllBytes(file), StandardCharsets.UTF_8);
      List<Path> jars = text.lines().map(Path::of).toList();
      return text.endsWith("\n") && jars.stream().allMatch(ClassPathRecord::isLocalJar)
          ? Optional.of(new ClassPathRecord(file, jars))
          : Optional.empty();
    } catch (IOException | InvalidPathException damaged) {
      return Optional.empty();
    }
  }

  private static boolean buildChangedSince(Path recorded, Path module) {
    for (Path folder = module; folder != null; folder = folder.getParent()) {
      for (String name : BUILD_FILES) {
        Path file = folder.resolve(name);
        if (Disk.isOlder(recorded, file, Duration.ZERO)) {
          return true;
        }
      }
    }
    return false;
  }

  /** On Windows, merely asking for a file on a network share connects to its host. */
  private static boolean isLocalJar(Path jar) {
    return jar.isAbsolute()
        && !jar.toString().startsWith("\\\\")
        && FileKind.withLowerCaseExtension(FileNames.name(jar)).endsWith(".jar")
        && Disk.isRegularFile(jar);
  }
}
