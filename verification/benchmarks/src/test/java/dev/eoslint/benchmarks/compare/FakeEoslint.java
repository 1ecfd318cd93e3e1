package dev.eoslint.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/**
 * Jars with the entry points of eoslint. The jar NAME logs each run, and prints the file NAME of
 * the tree, unless that tells it to fail.
 */
final class FakeEoslint {
  private static final String SOURCE =
      """
      package dev.eoslint.cli;
      import java.io.*;
      import java.nio.file.*;
      import java.util.*;
      import java.util.function.Supplier;
      public class Main {
        private static Object linter() { return ""; }
        public static void main(String[] line) throws Exception {
          var here = new Surroundings(null, System.out, null, System.getenv(), Path.of(""), false);
          System.exit(new CommandRun(here).exitCode(null, line));
        }
      }
      record Surroundings(InputStream in, OutputStream out, OutputStream err,
          Map<String, String> variables, Path folder, boolean terminal) {}
      record CommandRun(Surroundings here) {
        int exitCode(Supplier<?> linter, String... line) throws Exception {
          if (!"off".equals(here.variables().get("EOSLINT_CACHE"))
              || !java.lang.management.ManagementFactory.getRuntimeMXBean().getInputArguments()
                  .contains("-XX:+ErrorFileToStderr")
              || !Files.exists(here.folder().resolve(".git"))) return 9;
          Path log = Path.of(new String(Main.class.getResourceAsStream("/log").readAllBytes()));
          Files.writeString(log, ProcessHandle.current().pid() + " " + String.join(" ", line) + "\\n",
              StandardOpenOption.APPEND);
          String report = Files.readString(here.folder().resolve(log.getFileName()));
          if (report.equals("crash")) System.exit(134);
          if (report.equals("hang")) Thread.sleep(600_000);
          if (report.equals("refuse")) return 2;
          here.out().write(report.getBytes());
          return line[0].equals("check") && report.matches(".*(warning|error).*") ? 1 : 0;
        }
      }
      """;

  private FakeEoslint() {}

  static void compile(Path classes) throws IOException {
    Path source = Files.writeString(classes.resolve("Main.java"), SOURCE);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-XDstringConcat=inline",
                    "-d",
                    classes.toString(),
                    source.toString()))
        .isZero();
  }

  /** Writes the jar beside {@code log}, with the same name. */
  static void pack(Path classes, Path log) throws IOException {
    Files.writeString(classes.resolve("log"), Files.createFile(log).toString());
    assertThat(
            java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(
                    System.out,
                    System.err,
                    "cfe",
                    log + ".jar",
                    "dev.eoslint.cli.Main",
                    "-C",
                    classes.toString(),
                    "."))
        .isZero();
  }
}
