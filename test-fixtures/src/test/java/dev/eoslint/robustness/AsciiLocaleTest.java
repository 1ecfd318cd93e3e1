package dev.eoslint.robustness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.cli.Main;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The JVM fixes the charset of file names when it starts, so this test needs its own process. */
@EnabledOnOs(OS.LINUX)
final class AsciiLocaleTest {

  @Test
  void reportsAFindingInANonAsciiFolder(@TempDir Path root) throws Exception {
    HostileProject.create(FileNames.resolve(root, "Übersicht"));
    ProcessBuilder command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "check")
            .directory(root.toFile())
            .redirectErrorStream(true);
    command.environment().put("LC_ALL", "C");

    Process process = command.start();
    String report = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(report)
        .contains("Übersicht/" + HostileProject.JOURNAL, "hardcoded-transactional-id");
    assertThat(process.waitFor()).isEqualTo(1);
  }
}
