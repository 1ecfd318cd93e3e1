package dev.eoslint.benchmarks.speed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.benchmarks.report.EoslintCommand;
import dev.eoslint.benchmarks.report.Launcher;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
final class GateSweepTest {
  @Test
  void timesEachTreeOfTheFolder(@TempDir Path trees) throws Exception {
    Files.createDirectory(trees.resolve("b+ledger"));
    Files.createDirectory(trees.resolve("a+relay"));
    Files.createFile(trees.resolve("a+relay.classpath"));
    Launcher eoslint =
        Launcher.of(List.of("sh", "-c", "echo '{\"schemaVersion\": 1, \"findings\": []}'"));
    StringWriter out = new StringWriter();

    new GateSweep(
            new EoslintCommand(eoslint, List.of(), Race.PATIENCE),
            new Competitor("PMD", List.of("true"), Set.of(0)),
            new PrintWriter(out))
        .over(trees);

    assertThat(out.toString()).containsSubsequence("a+relay\n", "b+ledger\n", "Median of 2:");
  }
}
