package dev.eoslint.benchmarks.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;

/** The map of one tree, and the exit code that came with it. */
public record MapReport(int exitCode, List<MappedPipeline> pipelines, List<ReportedGap> gaps) {

  static MapReport parse(int exitCode, String json) throws IOException {
    JsonNode root = Json.read(json);
    return new MapReport(
        exitCode,
        Json.list(root.path("pipelines"), MappedPipeline::of),
        Json.list(root.path("coverageGaps"), ReportedGap::of));
  }
}
