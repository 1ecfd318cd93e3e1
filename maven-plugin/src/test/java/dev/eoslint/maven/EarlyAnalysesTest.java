package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;

final class EarlyAnalysesTest {

  private static final AnalysisOptions ALL = Results.options(Comparison.BASELINE);

  private final EarlyAnalyses early = new EarlyAnalyses(new ConcurrentHashMap<>());
  private final RecordingLog log = new RecordingLog();

  @Test
  void onlyTheFirstCheckWithTheSameOptionsTakesAnAnalysis() {
    EarlyAnalysis analysis = new EarlyAnalysis(null, null);
    early.add(ALL, CompletableFuture.completedFuture(Optional.of(analysis)));

    assertThat(early.take(ALL.forGate(Optional.of(Severity.ERROR), Optional.empty()), log))
        .isEmpty();
    assertThat(early.take(ALL, log)).containsSame(analysis);
    assertThat(early.take(ALL, log)).isEmpty();
    assertThat(early.has(ALL)).isTrue();
  }

  @Test
  void analysisThatCouldNotBeginIsLeftToTheCheck() {
    early.add(ALL, CompletableFuture.failedFuture(new MojoExecutionException("No settings.")));

    assertThat(early.take(ALL, log)).isEmpty();
    assertThat(log.lines()).containsExactly("[DEBUG] eoslint could not start early.");
  }
}
