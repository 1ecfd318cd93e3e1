package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CoverageReportsTest {

  private static final String FILE = "##[error]\u009B/A.kt";

  @TempDir private Path root;

  @Test
  void jsonGapFollowsTheSchemaAndKeepsItsEscapedPath() {
    JsonNode json =
        Written.json(new JsonReport("0.1.0"), new ResultBuilder(root).gap(FILE).build());

    assertThat(Written.schemaErrors("eoslint-report-1.schema.json", json)).isEmpty();
    assertThat(json.at("/coverage/gaps/0/location/path").asText()).isEqualTo(FILE);
  }

  @Test
  void sarifGapFollowsTheSchema() {
    JsonNode sarif =
        Written.json(
            new SarifReport(SarifOptions.reproducible("0.1.0")),
            new ResultBuilder(root).gap(FILE).build());

    assertThat(Written.schemaErrors("sarif-2.1.0.json", sarif)).isEmpty();
    assertThat(sarif.at("/runs/0/invocations/0/toolExecutionNotifications/0/message/text").asText())
        .isEqualTo("Not checked. Fix: Review it.");
  }
}
