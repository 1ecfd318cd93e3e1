package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PhasesTest {

  @Test
  void aPhaseReachesThoseBeforeIt() {
    assertThat(new Phases(List.of("clean", "install")).reach("verify")).isTrue();
    assertThat(new Phases(List.of("verify")).reach("verify")).isTrue();
    assertThat(new Phases(List.of("clean", "package", "eoslint:check")).reach("verify")).isFalse();
  }

  @Test
  void aGoalThatIsBoundToNoPhaseIsNeverReached() {
    assertThat(new Phases(List.of("clean", "deploy")).reach("none")).isFalse();
  }
}
