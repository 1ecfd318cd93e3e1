package dev.eoslint.benchmarks.plant;

import com.fasterxml.jackson.databind.JsonNode;
import dev.eoslint.benchmarks.report.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Grades the plants of one repository by the gate's JSON report. */
record Grader(JsonNode report, Path copy, List<Plant> plants) {

  Grade grade(Plant plant) throws IOException {
    if (report
        .path("findings")
        .valueStream()
        .filter(finding -> finding.path("severity").asText().matches("warning|error"))
        .filter(finding -> plant.kind().check().isReportedBy(finding.path("rule").asText()))
        .flatMap(
            finding -> Stream.concat(Stream.of(finding), finding.path("related").valueStream()))
        .anyMatch(place -> shows(place.path("location"), plant))) {
      return Grade.FAILS;
    }
    List<Integer> annotations =
        plant.kind() == Kind.POST_IN_LISTENER
            ? PostSites.annotationLines(Source.read(copy, plant.file()), plant.line())
            : List.of();
    return rows(plant)
            .filter(row ->
                row.path("outcome").asText().equals("not-checked")
                    || row.path("setAside").asBoolean())
            .map(row -> row.path("location"))
            .anyMatch(location ->
                plant.kind().isPost()
                    ? distance(location, plant) == 0
                        || (location.path("path").asText().equals(plant.file())
                            && annotations.contains(location.path("startLine").asInt()))
                    : isInScope(location, plant))
        ? Grade.NAMED
        : Grade.SILENT;
  }

  /** Describes the nearest row of the plant's check in its module. */
  Optional<String> nearestRow(Plant plant) {
    return rows(plant)
        .filter(row -> Plant.moduleOf(row.at("/location/path").asText()).equals(plant.module()))
        .min(Comparator.comparingInt(row -> distance(row.path("location"), plant)))
        .map(row ->
            "%s at %s:%d: %s"
                .formatted(
                    row.path("outcome").asText(),
                    row.at("/location/path").asText().replaceAll(".*/", ""),
                    row.at("/location/startLine").asInt(),
                    row.path("reason").asText()));
  }

  private Stream<JsonNode> rows(Plant plant) {
    return report
        .path("mainChecks")
        .valueStream()
        .filter(row -> row.path("check").asText().equals(plant.kind().check().word()));
  }

  private boolean shows(JsonNode location, Plant plant) {
    if (plant.kind().isPost()) {
      // Findings on other effects point at the begin or the listener, which share the POST's line.
      int offset = location.path("startColumn").asInt() - plant.column();
      return distance(location, plant) == 0
          && location.path("startLine").asInt() == plant.line()
          && offset >= 0
          && offset < PostSites.POST.length();
    }
    return (plant.kind() == Kind.ISOLATION_REMOVED || plant.kind() == Kind.AUTO_COMMIT_ADDED)
        ? isInScope(location, plant)
        : distance(location, plant) == 0;
  }

  /** A place stands for a setting if it is in its module, and no plant of that kind is nearer. */
  private boolean isInScope(JsonNode location, Plant plant) {
    String file = location.path("path").asText();
    if (!Plant.moduleOf(file).equals(plant.module())) {
      return false;
    }
    List<Plant> rivals =
        plants.stream()
            .filter(other ->
                !other.equals(plant)
                    && other.kind() == plant.kind()
                    && other.module().equals(plant.module()))
            .toList();
    return !plant.isInCode()
        || rivals.stream().allMatch(other -> distance(location, plant) < distance(location, other));
  }

  private static int distance(JsonNode location, Plant plant) {
    int first = location.path("startLine").asInt();
    return new Place(location.path("path").asText(), first, location.path("endLine").asInt(first))
        .distance(plant.file(), plant.line());
  }
}
