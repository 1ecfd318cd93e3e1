package dev.eoslint.cli.archive;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.fork.ClassDataArchive;
import dev.eoslint.fork.JvmOptions;
import dev.eoslint.reports.ReportFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Lints the bundled samples, so that {@link ClassDataArchive} learns what a run loads. */
@DirectFileAccess("It is a program of its own.")
public final class SampleRun implements ClassDataArchive.Rehearsal {

  private static final String SAMPLES = "dev/eoslint/cli/archive/samples/";

  private final Path jar;
  private final Path jvmOptions;

  private SampleRun(Path jar, Path jvmOptions) {
    this.jar = jar;
    this.jvmOptions = jvmOptions;
  }

  /** Takes the paths of the standalone jar, of the file with Java's options, and of the archive. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path jar = Path.of(arguments[0]);
    ClassDataArchive.prepare(
        Path.of(arguments[2]).toAbsolutePath(), jar, new SampleRun(jar, Path.of(arguments[1])));
  }

  @Override
  public List<String> argumentsIn(Path folder) throws IOException {
    Path samples = folder.resolve("samples");
    try (ZipFile contents = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(contents.entries())) {
        if (!entry.isDirectory() && entry.getName().startsWith(SAMPLES)) {
          Path file = samples.resolve(entry.getName().substring(SAMPLES.length()));
          Files.createDirectories(file.resolveSibling(""));
          // Closing the jar closes its streams.
          Files.copy(contents.getInputStream(entry), file);
        }
      }
    }
    Files.writeString(samples.resolve(".eoslint.yml"), "failOn: never\n");
    List<String> arguments = new ArrayList<>(List.of("@" + jvmOptions, "-jar", jar.toString()));
    arguments.addAll(List.of("check", samples.toString(), "--format=text", "--color=always"));
    for (ReportFormat format : ReportFormat.values()) {
      arguments.add("--format=" + format.word() + "=" + folder.resolve(format.fileName()));
    }
    return arguments;
  }

  @Override
  public boolean java(List<String> arguments, Path folder)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ProcessBuilder process = new ProcessBuilder(command).inheritIO();
    // The archive also serves runs with other options, and an agent or -Xshare would stop the dump.
    process.environment().keySet().removeAll(JvmOptions.VARIABLES);
    // The classes of the result cache belong in the archive, but the samples' result is of no use.
    process.environment().put("EOSLINT_CACHE", folder.resolve("cache").toString());
    return process.start().waitFor() == 0;
  }
}
