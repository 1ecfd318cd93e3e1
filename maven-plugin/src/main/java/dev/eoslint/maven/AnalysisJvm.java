package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.fork.ClassDataArchive;
import dev.eoslint.fork.JvmOptions;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * Starts {@link AnalysisMain} on the Java that runs Maven, with the options of the command's
 * launcher.
 *
 * @param userOptions the parameter {@code jvmArgs}, which wins over the other options
 * @param cacheFolder where its class-data archive is kept; empty for none
 */
@DirectFileAccess("The JVM that it starts notes its own inputs.")
record AnalysisJvm(List<Path> classPath, List<String> userOptions, Optional<Path> cacheFolder) {

  /** A JVM, whose standard error goes to its standard output, and the archive that it uses. */
  record Started(Process process, ClassDataArchive archive) {}

  /**
   * Starts the JVM.
   *
   * @param analyzes whether the result cache is expected to lack its result
   */
  Started start(Path workingFolder, boolean analyzes) throws MojoExecutionException {
    return start(new ProcessBuilder().directory(workingFolder.toFile()), analyzes);
  }

  /** Starts it in the folder and with the environment of a builder. */
  Started start(ProcessBuilder builder, boolean analyzes) throws MojoExecutionException {
    builder.redirectErrorStream(true);
    try {
      // The class path can be longer than a command line on Windows.
      Path file = Files.createTempFile("eoslint-", ".args");
      try {
        List<String> preferences = acceptedPreferences(builder, file);
        ClassDataArchive archive =
            archiveFor(builder.environment(), analyzes)
                .ifAccepted(sharing -> {
                  writeArguments(file, preferences, sharing);
                  return starts(builder, file);
                });
        writeArguments(file, preferences, archive.options());
        Process process =
            builder
                .command(java(), "@" + file, AnalysisMain.class.getName(), file.toString())
                .redirectOutput(Redirect.PIPE)
                .start();
        // A JVM that rejects its options cannot delete the file itself.
        var _ = process.onExit().thenRun(file.toFile()::delete);
        return new Started(process, archive);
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
    List<String> collector = JvmOptions.collector();
    List<String> heap = List.of("-Xmx" + (Runtime.getRuntime().maxMemory() >> 20) + "m");
    List<String> both = Stream.concat(collector.stream(), heap.stream()).toList();
    if (userOptions.isEmpty() && JvmOptions.inEnvironment(builder.environment()).isEmpty()) {
      return both;
    }
    for (List<String> preferences : List.of(both, heap, collector)) {
      writeArguments(file, preferences, List.of());
      if (starts(builder, file)) {
        return preferences;
      }
    }
    return List.of();
  }

  private ClassDataArchive archiveFor(Map<String, String> environment, boolean analyzes) {
    return cacheFolder
        .map(folder -> new ClassDataArchive.Launch(folder, classPath, userOptions, environment))
        .map(launch -> ClassDataArchive.of(launch, analyzes, Instant.now()))
        .orElse(ClassDataArchive.NONE);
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

  /** Java reads the file in the charset of the system. */
  private void writeArguments(Path file, List<String> preferences, List<String> sharing)
      throws IOException {
    String path =
        classPath.stream().map(FileNames::toString).collect(Collectors.joining(File.pathSeparator));
    String arguments =
        Stream.of(JvmOptions.general(), preferences, sharing, userOptions, List.of("-cp", path))
            .flatMap(List::stream)
            .map(argument -> '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n")
            .collect(Collectors.joining());
    Files.write(file, arguments.getBytes(Charset.forName(System.getProperty("native.encoding"))));
  }
}
