package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts real JVMs, and reads the flags that they end up with. */
final class AnalysisJvmTest {

  private static final String FAST_COMPILER = "-XX:TieredStopAtLevel=1";
  private static final String SERIAL = "-XX:+UseSerialGC";
  private static final long MAVENS_MEGABYTES = Runtime.getRuntime().maxMemory() >> 20;
  private static final String MAVENS_HEAP = "-XX:MaxHeapSize=" + (MAVENS_MEGABYTES << 20);
  private static final long LARGER_HEAP = (MAVENS_MEGABYTES + 64) << 20;

  @TempDir private Path folder;

  private static List<String> variables() {
    return List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
  }

  @Test
  void jvmHasTheOptionsOfTheLauncherAndTheHeapOfMaven() throws Exception {
    assertThat(flags(Map.of())).contains(FAST_COMPILER, SERIAL, MAVENS_HEAP);
  }

  @Test
  void optionsOfTheUserFollowThoseOfTheLauncher() throws Exception {
    assertThat(flags(Map.of(), "-Xmx3g"))
        .contains(FAST_COMPILER, SERIAL, "-XX:MaxHeapSize=" + (3L << 30));
  }

  @Test
  void collectorOfTheUserReplacesThatOfTheLauncher() throws Exception {
    assertThat(flags(Map.of(), "-XX:+UseG1GC"))
        .contains("-XX:+UseG1GC", MAVENS_HEAP)
        .doesNotContain(SERIAL);
    assertThat(flags(Map.of("JAVA_TOOL_OPTIONS", "-Da=b -XX:+UseZGC")))
        .contains(FAST_COMPILER)
        .doesNotContain(SERIAL);
  }

  @Test
  void collectorMayBeNamedInAFile() throws Exception {
    Files.writeString(folder.resolve("image.options"), "-XX:+UseParallelGC");

    assertThat(flags(Map.of("JDK_JAVA_OPTIONS", "@image.options"))).contains("-XX:+UseParallelGC");
  }

  /** Under the serial collector, Maven's JVM reports less than its own {@code -Xmx}. */
  @ParameterizedTest
  @MethodSource("variables")
  void initialHeapMayBeLargerThanWhatMavenReports(String variable) throws Exception {
    assertThat(flags(Map.of(variable, "-Xms" + LARGER_HEAP)))
        .contains(SERIAL, "-XX:InitialHeapSize=" + LARGER_HEAP);
  }

  @Test
  void userMayReplaceBothCollectorAndHeap() throws Exception {
    assertThat(flags(Map.of(), "-XX:+UseG1GC", "-Xms" + LARGER_HEAP))
        .contains(FAST_COMPILER, "-XX:+UseG1GC", "-XX:InitialHeapSize=" + LARGER_HEAP);
  }

  private List<String> flags(Map<String, String> environment, String... jvmArgs) throws Exception {
    ProcessBuilder builder = new ProcessBuilder().directory(folder.toFile());
    builder.environment().keySet().removeAll(variables());
    builder.environment().putAll(environment);
    List<Path> classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath())
            .toList();
    List<String> options =
        Stream.concat(Stream.of("-XX:+PrintCommandLineFlags"), Stream.of(jvmArgs)).toList();

    Process process =
        new AnalysisJvm(classPath, options, Optional.empty()).start(builder, true).process();
    process.getOutputStream().close();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(printed).isZero();
    return List.of(printed.split("\\s+", -1));
  }
}
