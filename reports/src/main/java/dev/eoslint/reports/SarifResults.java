package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.fix.Fixes;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes findings as SARIF {@code result} objects. */
final class SarifResults {

  private final JsonGenerator json;
  private final SarifLocations locations;
  private final Sources sources;
  private final Fixes fixes;
  private final Fingerprints fingerprints;
  private final Map<String, Integer> ruleIndexes = new HashMap<>();
  private @Nullable String hashedFile;
  private Optional<PrimaryLocationLineHash> hashes = Optional.empty();

  /**
   * Creates a writer.
   *
   * @param rules the rules in the order of the report
   */
  SarifResults(
      JsonGenerator json,
      LintResult result,
      List<RuleDescription> rules,
      SarifLocations locations) {
    this.json = json;
    this.locations = locations;
    this.fixes = result.fixes();
    this.sources = new Sources(result);
    this.fingerprints = Fingerprints.of(result, sources);
    for (RuleDescription rule : rules) {
      ruleIndexes.put(rule.name(), ruleIndexes.size());
    }
  }

  void write(Finding finding) throws IOException {
    json.writeStartObject();
    writeFields(finding);
    Optional<Fix> fix = fixes.of(finding);
    if (fix.isPresent()) {
      writeFix(fix.get());
    }
    json.writeEndObject();
  }

  private void writeFields(Finding finding) throws IOException {
    json.writeStringField("ruleId", finding.rule());
    Integer ruleIndex = ruleIndexes.get(finding.rule());
    if (ruleIndex != null) {
      json.writeNumberField("ruleIndex", ruleIndex);
    }
    json.writeStringField("level", SarifRule.level(finding.severity()));
    SarifMessage.write(json, finding);
    json.writeArrayFieldStart("locations");
    locations.write(finding.site(), sources.excerpt(finding));
    json.writeEndArray();
    writeRelated(finding.related());
    writeCodeFlows(finding);
    writeFingerprints(finding);
    json.writeObjectFieldStart("properties");
    json.writeStringField("confidence", finding.confidence().word());
    JsonFields.evidence(json, finding);
    JsonFields.fixCode(json, finding.fixDetails());
    json.writeEndObject();
  }

  /** Viewers show no properties, so the description names the risk too. */
  private void writeFix(Fix fix) throws IOException {
    json.writeArrayFieldStart("fixes");
    json.writeStartObject();
    SarifMessage.writeDescription(
        json, fix.title() + "." + fix.risk().map(risk -> " Unsafe: " + risk).orElse(""));
    json.writeArrayFieldStart("artifactChanges");
    for (String file : fix.files()) {
      locations.writeChange(
          file, fix.edits().stream().filter(edit -> edit.site().file().equals(file)).toList());
    }
    json.writeEndArray();
    json.writeObjectFieldStart("properties");
    json.writeBooleanField("safe", fix.isSafe());
    json.writeEndObject();
    json.writeEndObject();
    json.writeEndArray();
  }

  private void writeRelated(List<RelatedSite> related) throws IOException {
    if (related.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("relatedLocations");
    int id = 1;
    for (RelatedSite place : related) {
      locations.write(id++, place.site(), place.label());
    }
    json.writeEndArray();
  }

  /** The call path comes first, where readers that know no counterexamples expect it. */
  private void writeCodeFlows(Finding finding) throws IOException {
    if (finding.path().isEmpty() && finding.counterexample().isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("codeFlows");
    if (!finding.path().isEmpty()) {
      writePath(finding);
    }
    if (!finding.counterexample().isEmpty()) {
      writeCounterexample(finding.counterexample());
    }
    json.writeEndArray();
  }

  private void writePath(Finding finding) throws IOException {
    json.writeStartObject();
    startThreadFlow();
    for (RelatedSite step : finding.path()) {
      writeStep(step.site(), step.label());
    }
    writeStep(finding.site(), finding.message());
    endThreadFlow();
    json.writeEndObject();
  }

  /** Viewers number the steps themselves. */
  private void writeCounterexample(Counterexample counterexample) throws IOException {
    json.writeStartObject();
    SarifMessage.write(json, Steps.TITLE);
    startThreadFlow();
    int order = 1;
    for (Counterexample.Step step : counterexample.steps()) {
      json.writeStartObject();
      json.writeFieldName("location");
      locations.write(step.site(), step.text());
      JsonFields.strings(json, "kinds", List.of(Wording.identifier(step.kind())));
      json.writeNumberField("executionOrder", order++);
      // A viewer may hide any other step, and a shortest run has none to spare.
      json.writeStringField("importance", "essential");
      json.writeEndObject();
    }
    endThreadFlow();
    json.writeEndObject();
  }

  private void startThreadFlow() throws IOException {
    json.writeArrayFieldStart("threadFlows");
    json.writeStartObject();
    json.writeArrayFieldStart("locations");
  }

  private void endThreadFlow() throws IOException {
    json.writeEndArray();
    json.writeEndObject();
    json.writeEndArray();
  }

  private void writeStep(Site site, String text) throws IOException {
    json.writeStartObject();
    json.writeFieldName("location");
    locations.write(site, text);
    json.writeEndObject();
  }

  private void writeFingerprints(Finding finding) throws IOException {
    json.writeObjectFieldStart("partialFingerprints");
    Optional<String> hash =
        hashesOf(finding.site().file()).flatMap(all -> all.ofLine(finding.site().startLine()));
    if (hash.isPresent()) {
      json.writeStringField("primaryLocationLineHash", hash.get());
    }
    json.writeStringField(Fingerprints.KEY, fingerprints.get(finding));
    json.writeEndObject();
  }

  private Optional<PrimaryLocationLineHash> hashesOf(String file) {
    if (!file.equals(hashedFile)) {
      hashedFile = file;
      hashes = sources.bytesAsUtf8(file).map(PrimaryLocationLineHash::new);
    }
    return hashes;
  }
}
