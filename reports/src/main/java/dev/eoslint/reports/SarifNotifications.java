package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.io.IOException;

/** Writes notices and coverage gaps as SARIF {@code toolExecutionNotifications}. */
final class SarifNotifications {

  private final JsonGenerator json;
  private final SarifLocations locations;

  SarifNotifications(JsonGenerator json, SarifLocations locations) {
    this.json = json;
    this.locations = locations;
  }

  void write(LintResult result) throws IOException {
    if (result.notices().isEmpty() && result.coverage().gaps().isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("toolExecutionNotifications");
    for (Notice notice : result.notices()) {
      json.writeStartObject();
      writeFields(
          notice.level() == Notice.Level.INCOMPLETE ? "error" : "note",
          notice.message(),
          notice.site());
      json.writeEndObject();
    }
    for (CoverageGap gap : result.coverage().gaps()) {
      json.writeStartObject();
      writeFields(gap.kind().isAdvisory() ? "note" : "warning", Wording.of(gap), gap.site());
      json.writeObjectFieldStart("descriptor");
      json.writeStringField("id", "coverage-gap/" + Wording.of(gap.kind()));
      json.writeEndObject();
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void writeFields(String level, String message, Site site) throws IOException {
    json.writeStringField("level", level);
    SarifMessage.write(json, message);
    json.writeArrayFieldStart("locations");
    locations.write(site);
    json.writeEndArray();
  }
}
