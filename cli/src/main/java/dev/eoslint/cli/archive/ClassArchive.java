package dev.eoslint.cli.archive;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.reports.ReportFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Archives the classes, lambda proxies and lambda forms that linting the bundled samples needs, and
 * the rest of eoslint's classes. An archive only serves the Java build that made it, so it cannot
 * be shipped.
 */
@DirectFileAccess("It is a program of its own.")
public final class ClassArchive {

  private static final String OWN_CODE = "dev/eoslint/";
  private static final String SAMPLES = "dev/eoslint/cli/archive/samples/";
  private static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private final Path jar;
  private final Path jvmOptions;
  private final Path scratch;
  private final Path classList;

  private ClassArchive(Path jar, Path jvmOptions, Path scratch) {
    this.jar = jar;
    this.jvmOptions = jvmOptions;
    this.scratch = scratch;
    this.classList = scratch.resolve("classes.list");
  }

  /** Takes the paths of the standalone jar, of the file with Java's options, and of the archive. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path archive = Path.of(arguments[2]).toAbsolutePath();
    try (ScratchFolder scratch = ScratchFolder.in(archive.resolveSibling(""))) {
      Path draft =
          new ClassArchive(Path.of(arguments[0]), Path.of(arguments[1]), scratch.path()).make();
      // Other launchers may be starting at the same time.
      Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private Path make() throws IOException, InterruptedException {
    try (ZipFile contents = new ZipFile(jar.toFile())) {
      lint(extractSamples(contents));
      Files.write(classList, ownClasses(contents), StandardOpenOption.APPEND);
    }
    Path draft = scratch.resolve("classes.jsa");
    int exitCode =
        java(
            List.of(
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + classList,
                "-XX:SharedArchiveFile=" + draft,
                "-cp",
                jar.toString()));
    if (exitCode != 0) {
      throw new IOException("java -Xshare:dump exited with " + exitCode + ".");
    }
    return draft;
  }

  private Path extractSamples(ZipFile contents) throws IOException {
    Path root = Files.createDirectory(scratch.resolve("samples"));
    Files.writeString(root.resolve(".eoslint.yml"), "failOn: never\n");
    for (ZipEntry entry : filesIn(contents, SAMPLES)) {
      Path file = root.resolve(entry.getName().substring(SAMPLES.length()));
      Files.createDirectories(file.resolveSibling(""));
      try (InputStream in = contents.getInputStream(entry)) {
        Files.copy(in, file);
      }
    }
    return root;
  }

  /** The exit code is ignored: an incomplete run still lists useful classes. */
  private void lint(Path samples) throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(List.of("@" + jvmOptions, "-XX:DumpLoadedClassList=" + classList));
    arguments.addAll(List.of("-jar", jar.toString(), "check", samples.toString()));
    arguments.addAll(List.of("--format=text", "--color=always"));
    for (ReportFormat format : ReportFormat.values()) {
      arguments.add("--format=" + format.word() + "=" + scratch.resolve(format.fileName()));
    }
    java(arguments);
  }

  private static List<String> ownClasses(ZipFile contents) throws IOException {
    List<String> lines = new ArrayList<>();
    for (ZipEntry entry : filesIn(contents, OWN_CODE)) {
      if (entry.getName().endsWith(".class")) {
        lines.add(entry.getName().replace(".class", ""));
      }
    }
    return lines;
  }

  private static List<? extends ZipEntry> filesIn(ZipFile contents, String folder) {
    return contents.stream()
        .filter(entry -> !entry.isDirectory() && entry.getName().startsWith(folder))
        .toList();
  }

  private int java(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ProcessBuilder process = new ProcessBuilder(command).inheritIO();
    // The archive also serves runs with other options, and an agent or -Xshare would stop the dump.
    process.environment().keySet().removeAll(OPTION_VARIABLES);
    // The classes of the result cache belong in the archive, but the samples' result is of no use.
    process.environment().put("EOSLINT_CACHE", scratch.resolve("cache").toString());
    return process.start().waitFor();
  }
}
