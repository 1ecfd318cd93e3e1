package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.maven.Messages.Collected;
import dev.eoslint.maven.Messages.Order;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.RunProgress;
import dev.eoslint.reports.cache.ResultCache;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Analyzes in a real JVM of its own. */
final class AnalysisProcessTest {

  private static final String RELAY =
      """
      import java.util.Properties;
      import org.apache.kafka.clients.producer.KafkaProducer;

      class Relay {
        public static void main(String[] args) {
          Properties settings = new Properties();
          settings.put("transactional.id", "relay-1");
          new KafkaProducer<String, String>(settings).initTransactions();
        }
      }
      """;
  private static final GoalOutput FINDINGS = new GoalOutput.Findings("shop", Results.NO_OPTIONS);

  @TempDir private Path root;
  @TempDir private Path cacheFolder;
  private final RecordingLog log = new RecordingLog();
  private final List<Process> started = new ArrayList<>();
  private CacheLocation cache = CacheLocation.OFF;
  private Path source;

  @BeforeEach
  void writeProject() throws IOException {
    root = root.toRealPath();
    Files.writeString(root.resolve(".eoslint.yml"), "");
    source = Files.writeString(root.resolve("Relay.java"), RELAY);
  }

  @AfterEach
  void endProcesses() throws InterruptedException {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void earlyResultIsThatOfMavensJvm() throws Exception {
    CheckJob job = job("shop", Comparison.BASELINE);
    EarlyAnalysis early = new EarlyAnalysis(job, start(job, "-Xlog:gc"));
    GoalOutput report =
        new GoalOutput.ReportFile(
            ReportFormat.SARIF, new ReportOptions("1", root), Results.NO_OPTIONS);

    Outputs forked = early.collect(job, log).orElseThrow();

    assertThat(forked.get(report).parts().get(0).text())
        .contains("relay-1")
        .isEqualTo(inThisJvm(job).get(report).parts().get(0).text());
    assertThat(log.lines()).anyMatch(line -> line.contains("[gc]"));
  }

  @Test
  void earlyResultIsDroppedAfterAnEditButNotAfterACompilation() throws Exception {
    Files.writeString(root.resolve("pom.xml"), "<project><artifactId>shop</artifactId></project>");
    CheckJob job = job("shop", Comparison.BASELINE);
    AnalysisProcess process = start(job);
    EarlyAnalysis early = new EarlyAnalysis(job, process);
    process.collect();

    Files.writeString(Files.createDirectories(root.resolve("target")).resolve("Made.java"), "");
    assertThat(process.collect()).isEqualTo(new Collected(true, Optional.empty()));

    Files.writeString(source, RELAY.replace("relay-1", "relay-22"));
    assertThat(early.collect(job, log)).isEmpty();
    assertThat(log.lines())
        .containsExactly(
            "[DEBUG] '" + source + "' has changed since 'start', so eoslint analyzes again.");
    assertThat(started).noneMatch(Process::isAlive);
  }

  @Test
  void earlyResultOfAnotherJobIsDropped() throws Exception {
    CheckJob job = job("shop", Comparison.BASELINE);
    EarlyAnalysis early = new EarlyAnalysis(job, start(job));

    assertThat(early.collect(job("other", Comparison.BASELINE), log)).isEmpty();
    assertThat(started).noneMatch(Process::isAlive);
  }

  @Test
  void whatTheJvmHasCachedIsNotAnalyzedAgain() throws Exception {
    Path plugin = Files.writeString(cacheFolder.resolve("plugin.jar"), "code");
    cache = new CacheLocation(Optional.of(cacheFolder), List.of(plugin));
    CheckJob job = job("shop", Comparison.BASELINE);
    Outputs first = new ForkedOutputs(job.runIn(cache.open()), () -> start(job));
    first.get(new GoalOutput.Checked());
    byte[] findings = first.get(FINDINGS).encode();
    assertThat(first.areReused()).isFalse();

    Outputs second = new ForkedOutputs(job.runIn(cache.open()), () -> start(job));
    assertThat(second.get(FINDINGS).encode()).isEqualTo(findings);
    assertThat(started).hasSize(1);
    assertThat(start(job).collect().analyzed()).isFalse();
  }

  @Test
  void failureOfTheAnalysisKeepsItsMessage() throws Exception {
    CheckJob job = job("shop", new Comparison(true, Optional.of("no-such-revision")));
    Throwable local = catchThrowable(() -> inThisJvm(job).get(FINDINGS));

    assertThatThrownBy(() -> start(job).get(FINDINGS))
        .isInstanceOf(MojoExecutionException.class)
        .hasMessage(local.getMessage());
  }

  @Test
  void jvmThatDiesFailsEveryRequestWithItsReason() throws Exception {
    AnalysisProcess process = start(job("shop", Comparison.BASELINE), "-XX:+No \"such\" \\option");

    assertThatThrownBy(process::collect)
        .isInstanceOf(MojoExecutionException.class)
        .hasMessageContaining("exit code 1")
        .hasMessageContaining("No \"such\" \\option");
    assertThatThrownBy(() -> process.get(FINDINGS)).hasMessageContaining("exit code 1");
  }

  @Test
  void crashIsExplainedInTheLogAndLeavesNoFileInTheProject() throws Exception {
    AnalysisProcess process =
        start(
            job("shop", Comparison.BASELINE),
            "-XX:MaxMetaspaceSize=4m",
            "-XX:+CrashOnOutOfMemoryError",
            "-XX:-CreateCoredumpOnCrash");

    assertThatThrownBy(process::collect).hasMessageContaining("OutOfMemory encountered");

    assertThat(root).isDirectoryNotContaining("glob:**/hs_err*");
  }

  @Test
  void jvmEndsByItselfWhenItsInputCloses() throws Exception {
    CheckJob job = job("shop", Comparison.BASELINE);
    Process process = launch().process();
    MessageLines.write(new Order(job, cache, /* early= */ true), process.getOutputStream());

    process.getOutputStream().close();

    assertThat(process.waitFor()).isZero();
  }

  @Test
  void interruptedBuildLeavesNoProcess() throws Exception {
    AnalysisProcess process = start(job("shop", Comparison.BASELINE));
    Thread.currentThread().interrupt();

    assertThatThrownBy(process::collect).hasMessage("eoslint was interrupted.");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(started).noneMatch(Process::isAlive);
  }

  private CheckJob job(String module, Comparison comparison) throws MojoExecutionException {
    AnalysisOptions options = Results.options(comparison);
    Reactor reactor =
        TestBuilds.reactor(List.of(TestBuilds.module(module, root, BuildModule.Role.REPORTS)));
    return new CheckInputs(reactor, root, options, "3.9.9")
        .complete(reactor.resolved(), BuildLibraries.NONE, ResultCache.OFF);
  }

  private AnalysisProcess start(CheckJob job, String... options) throws MojoExecutionException {
    return new AnalysisProcess(launch(options), log)
        .given(new Order(job, cache, /* early= */ true));
  }

  private static Outputs inThisJvm(CheckJob job) {
    return job.localOutputs(ResultCache.OFF.run(), new RunProgress(() -> 0), line -> {});
  }

  private AnalysisJvm.Started launch(String... options) throws MojoExecutionException {
    List<Path> classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath())
            .toList();
    AnalysisJvm.Started jvm =
        new AnalysisJvm(classPath, List.of(options), Optional.empty()).start(root, true);
    started.add(jvm.process());
    return jvm;
  }
}
