package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import java.io.IOException;
import java.util.List;

/** The fields that our JSON formats share. */
final class JsonFields {

  private JsonFields() {}

  /** Writes the fields of one object. */
  @FunctionalInterface
  interface Content<T> {
    void write(T item) throws IOException;
  }

  static <T> void objects(JsonGenerator json, String field, List<T> items, Content<T> content)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (T item : items) {
      json.writeStartObject();
      content.write(item);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void strings(JsonGenerator json, String field, List<String> items) throws IOException {
    json.writeArrayFieldStart(field);
    for (String item : items) {
      json.writeString(item);
    }
    json.writeEndArray();
  }

  static void tool(JsonGenerator json, String version) throws IOException {
    json.writeObjectFieldStart("tool");
    json.writeStringField("name", Tool.NAME);
    json.writeStringField("version", version);
    json.writeEndObject();
  }

  /** Writes the gaps to {@code field}, and what they have in common to {@code gapCauses}. */
  static void gaps(JsonGenerator json, String field, List<CoverageGap> gaps) throws IOException {
    objects(json, field, gaps, gap -> gap(json, gap));
    objects(
        json,
        "gapCauses",
        GapCause.of(gaps),
        cause -> {
          json.writeStringField("kind", Wording.of(cause.kind()));
          json.writeStringField("remedy", cause.remedy());
          json.writeNumberField("count", cause.gaps().size());
        });
  }

  private static void gap(JsonGenerator json, CoverageGap gap) throws IOException {
    json.writeStringField("kind", Wording.of(gap.kind()));
    json.writeStringField("reason", gap.reason());
    json.writeStringField("remedy", gap.remedy());
    location(json, gap.site());
    json.writeBooleanField("advisory", gap.kind().isAdvisory());
    strings(json, "pipelines", gap.pipelines());
  }

  static void mainChecks(JsonGenerator json, List<CheckedItem> items) throws IOException {
    objects(
        json,
        "mainChecks",
        items,
        item -> {
          json.writeStringField("check", item.check().word());
          json.writeStringField("outcome", item.outcome().word());
          location(json, item.site());
          json.writeStringField("reason", item.reason());
          if (item.grounds().isPresent()) {
            json.writeStringField("grounds", item.grounds().get().word());
            json.writeStringField("assumes", item.grounds().get().assumption());
          }
          if (!item.step().isEmpty()) {
            json.writeStringField("step", item.step());
          }
          fixDetails(json, item.fixDetails());
          if (item.setAside()) {
            json.writeBooleanField("setAside", true);
          }
        });
  }

  /** Writes the steps, and no field if there are none. */
  static void counterexample(JsonGenerator json, Counterexample counterexample) throws IOException {
    if (counterexample.isEmpty()) {
      return;
    }
    objects(
        json,
        "counterexample",
        counterexample.steps(),
        step -> {
          json.writeStringField("kind", Wording.identifier(step.kind()));
          json.writeStringField("text", step.text());
          location(json, step.site());
        });
  }

  static void location(JsonGenerator json, Site site) throws IOException {
    json.writeObjectFieldStart("location");
    range(json, site);
    json.writeEndObject();
  }

  static void range(JsonGenerator json, Site site) throws IOException {
    json.writeStringField("path", site.file());
    json.writeNumberField("startLine", site.startLine());
    json.writeNumberField("startColumn", site.startColumn());
    json.writeNumberField("endLine", site.endLine());
    json.writeNumberField("endColumn", site.endColumn());
  }

  /** Writes the evidence class of a finding that has one, and whether that has lowered it. */
  static void evidence(JsonGenerator json, Finding finding) throws IOException {
    if (finding.evidence().isPresent()) {
      json.writeStringField("evidence", finding.evidence().get().word());
      json.writeBooleanField("lowered", finding.lowered());
    }
  }

  /** Writes the code of a fix and the shared cause, each only if there is one. */
  static void fixDetails(JsonGenerator json, FixDetails fixDetails) throws IOException {
    fixCode(json, fixDetails);
    if (fixDetails.cause().isPresent()) {
      json.writeObjectFieldStart("cause");
      json.writeStringField("message", fixDetails.cause().get().message());
      location(json, fixDetails.cause().get().site());
      json.writeEndObject();
    }
  }

  static void fixCode(JsonGenerator json, FixDetails fixDetails) throws IOException {
    if (fixDetails.snippet().isPresent()) {
      json.writeStringField("fixCode", fixDetails.snippet().get().text());
      json.writeStringField("fixCodeLanguage", fixDetails.snippet().get().language());
    }
  }
}
