package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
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

  private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC\\b");
  private static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Returns the process, whose standard error goes to its standard output. */
  Process start(Path workingFolder) throws MojoExecutionException {
    ProcessBuilder builder =
        new ProcessBuilder().directory(workingFolder.toFile()).redirectErrorStream(true);
    try {
      // The class path can be longer than a command line on Windows.
      Path file = Files.createTempFile("eoslint-", ".args");
      try {
        Files.write(file, argumentFile(builder.environment()));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process =
            builder
                .command(java, "@" + file, AnalysisMain.class.getName(), file.toString())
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

  /** Returns the options but for the class path. The heap may grow as large as Maven's. */
  List<String> options(Map<String, String> environment) throws IOException {
    // Java does not start with two collectors.
    boolean ownCollector =
        Stream.concat(
                userOptions.stream(),
                OPTION_VARIABLES.stream().map(name -> environment.getOrDefault(name, "")))
            .anyMatch(COLLECTOR.asPredicate());
    List<String> options = new ArrayList<>(launcherOptions());
    options.removeIf(option -> ownCollector && COLLECTOR.matcher(option).matches());
    options.add("-Xmx" + (Runtime.getRuntime().maxMemory() >> 20) + "m");
    options.addAll(userOptions);
    return options;
  }

  private static List<String> launcherOptions() throws IOException {
    try (InputStream in = AnalysisJvm.class.getResourceAsStream("jvm.options")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("-"))
          .toList();
    }
  }

  /** Java reads the file in the charset of the system. */
  private byte[] argumentFile(Map<String, String> environment) throws IOException {
    String path =
        classPath.stream().map(FileNames::toString).collect(Collectors.joining(File.pathSeparator));
    return Stream.concat(options(environment).stream(), Stream.of("-cp", path))
        .map(argument -> '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n")
        .collect(Collectors.joining())
        .getBytes(Charset.forName(System.getProperty("native.encoding")));
  }
}
