package dev.eoslint.benchmarks.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EvidenceGradesTest {

  private final EvidenceGrades grades = new EvidenceGrades();

  @ParameterizedTest
  @CsvSource({
    "7, 2, 1, 90% 70% warning",
    "6, 3, 1, 90% 60% info",
    "8, 0, 2, 80% 80% info",
    "9, 0, 0, 100% 100% too few"
  })
  void warningTakesNineTrueAndSevenWorthFixingOfTen(
      int worthFixing, int noise, int wrong, String row) {
    addFromOwnServices(worthFixing, Round.WORTH_FIXING);
    addFromOwnServices(noise, Round.NOISE);
    addFromOwnServices(wrong, Round.FALSE);
    addFromOwnServices(5, Round.NOT_JUDGED);

    assertThat(grades.render()).containsIgnoringWhitespaces(row);
  }

  @Test
  void serviceCountsAsAtMostThreeFindings() {
    addFromOwnServices(27, Round.WORTH_FIXING);
    for (int i = 0; i < 20; i++) {
      add("acme/large", Round.FALSE);
    }

    assertThat(grades.render()).containsPattern("buffer +28 +47 +30 +90% +90% +warning");
  }

  private void addFromOwnServices(int count, String judgment) {
    for (int i = 0; i < count; i++) {
      add(judgment + i, judgment);
    }
  }

  private void add(String service, String judgment) {
    grades.add(
        new ReportedFinding(
            service,
            "commit-before-processing",
            "info",
            "medium",
            "",
            new Place("A.java", 1, 1),
            List.of(),
            "buffer",
            true,
            List.of()),
        judgment);
  }
}
