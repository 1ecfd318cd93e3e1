package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * Starts {@link AnalysisMain} on the Java that runs Maven, with the options of the command's
 * launcher.
 *
 * @param userOptions the parameter {@code jvmArgs}, which wins over the other options
 */
@DirectFileAccess("The JVM that it starts notes its own inputs.")
record AnalysisJvm(List<Path> classPath, List<String> userOptions) {

  private static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Returns the process, whose standard error goes to its standard output. */
  Process start(Path workingFolder) throws MojoExecutionException {
    return start(new ProcessBuilder().directory(workingFolder.toFile()));
  }

  /** Starts the process in the folder and with the environment of a builder. */
  Process start(ProcessBuilder builder) throws MojoExecutionException {
    builder.redirectErrorStream(true);
    try {
      // The class path can be longer than a command line on Windows.
      Path file = Files.createTempFile("eoslint-", ".args");
      try {
        writeArguments(file, acceptedPreferences(builder, file));
        Process process =
            builder
                .command(java(), "@" + file, AnalysisMain.class.getName(), file.toString())
                .redirectOutput(Redirect.PIPE)
                .start();
        // A JVM that rejects its options cannot delete the file itself.
        var unused = process.onExit().thenRun(file.toFile()::delete);
        return process;
      } catch (IOException failure) {
        Files.deleteIfExists(file);
        throw failure;
      }
    } catch (IOException failure) {
      throw new MojoExecutionException(
          "The JVM of eoslint cannot be started. To analyze in Maven's JVM: -Deoslint.fork=false",
          failure);
    }
  }

  /**
   * Returns the launcher's collector and a heap as large as Maven's, as far as they go with the
   * user's options. Java does not start with two collectors, or with an {@code -Xms} above the
   * {@code -Xmx}. Only Java can tell, since options have many spellings and may be in files.
   */
  private List<String> acceptedPreferences(ProcessBuilder builder, Path file) throws IOException {
    List<String> collector = launcherOptions("collector.options");
    List<String> heap = List.of("-Xmx" + (Runtime.getRuntime().maxMemory() >> 20) + "m");
    List<String> both = Stream.concat(collector.stream(), heap.stream()).toList();
    if (userOptions.isEmpty()
        && OPTION_VARIABLES.stream().noneMatch(builder.environment()::containsKey)) {
      return both;
    }
    for (List<String> preferences : List.of(both, heap, collector)) {
      writeArguments(file, preferences);
      if (starts(builder, file)) {
        return preferences;
      }
    }
    return List.of();
  }

  private static boolean starts(ProcessBuilder builder, Path file) throws IOException {
    Process trial =
        builder.command(java(), "@" + file, "-version").redirectOutput(Redirect.DISCARD).start();
    try {
      return trial.waitFor() == 0;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("eoslint was interrupted.", interrupted);
    } finally {
      trial.destroyForcibly();
    }
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  private static List<String> launcherOptions(String name) throws IOException {
    try (InputStream in = AnalysisJvm.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("-"))
          .toList();
    }
  }

  /** Java reads the file in the charset of the system. */
  private void writeArguments(Path file, List<String> preferences) throws IOException {
    String path =
        classPath.stream().map(FileNames::toString).collect(Collectors.joining(File.pathSeparator));
    String arguments =
        Stream.of(launcherOptions("jvm.options"), preferences, userOptions, List.of("-cp", path))
            .flatMap(List::stream)
            .map(argument -> '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n")
            .collect(Collectors.joining());
    Files.write(file, arguments.getBytes(Charset.forName(System.getProperty("native.encoding"))));
  }
}
