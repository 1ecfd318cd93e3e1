package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AnalysisJvmTest {

  @Test
  void optionsOfTheUserFollowThoseOfTheLauncher() throws IOException {
    assertThat(new AnalysisJvm(List.of(), List.of("-Xmx3g")).options(Map.of()))
        .contains("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
        .endsWith("-Xmx" + Runtime.getRuntime().maxMemory() / 1024 / 1024 + "m", "-Xmx3g");
  }

  @Test
  void collectorOfTheUserReplacesThatOfTheLauncher() throws IOException {
    assertThat(new AnalysisJvm(List.of(), List.of("-XX:+UseG1GC")).options(Map.of()))
        .contains("-XX:+UseG1GC")
        .doesNotContain("-XX:+UseSerialGC");
    assertThat(
            new AnalysisJvm(List.of(), List.of())
                .options(Map.of("JAVA_TOOL_OPTIONS", "-Da=b -XX:+UseZGC")))
        .contains("-XX:TieredStopAtLevel=1")
        .doesNotContain("-XX:+UseSerialGC");
  }
}
