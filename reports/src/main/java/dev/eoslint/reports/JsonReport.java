package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.lint.Coverage;
import dev.eoslint.analyzer.lint.KnownFindings;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSummary;
import dev.eoslint.analyzer.lint.SuppressedFinding;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The whole result as JSON, for programs.
 *
 * <p>{@code eoslint-report-1.schema.json} beside this class describes it. Fields may be added
 * within a version of the schema; readers skip what they do not know.
 */
@Api
public final class JsonReport implements Report {

  /** The version of the format. It grows when a field goes away or changes its meaning. */
  public static final int SCHEMA_VERSION = 1;

  private final String toolVersion;

  /**
   * Creates the report.
   *
   * @param toolVersion the version of eoslint
   */
  @Api
  public JsonReport(String toolVersion) {
    this.toolVersion = toolVersion;
  }

  @Api
  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    JsonOutput.write(out, json -> new Document(json, result).write(toolVersion));
  }

  private static final class Document {

    private final JsonGenerator json;
    private final LintResult result;
    private final Fingerprints fingerprints;
    private final RulePages pages;

    Document(JsonGenerator json, LintResult result) {
      this.json = json;
      this.result = result;
      this.fingerprints = Fingerprints.of(result, new Sources(result));
      this.pages = new RulePages(result);
    }

    void write(String toolVersion) throws IOException {
      json.writeStartObject();
      json.writeNumberField("schemaVersion", SCHEMA_VERSION);
      JsonFields.tool(json, toolVersion);
      writeSummary();
      json.writeArrayFieldStart("findings");
      for (Finding finding : result.findings()) {
        json.writeStartObject();
        writeFields(finding);
        Optional<Fix> fix = result.fixes().of(finding);
        if (fix.isPresent()) {
          writeFix(fix.get());
        }
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeArrayFieldStart("suppressed");
      for (SuppressedFinding suppressed : result.suppressed()) {
        json.writeStartObject();
        writeFields(suppressed.finding());
        json.writeStringField("reason", suppressed.reason());
        json.writeEndObject();
      }
      json.writeEndArray();
      writeDiagnostics();
      writeCoverage(result.coverage());
      MainCheckAccount account = result.coverage().mainChecks();
      // An empty list would say that there are no transactions.
      if (account.surveyed()) {
        JsonFields.mainChecks(json, account.items());
      }
      json.writeEndObject();
    }

    private void writeSummary() throws IOException {
      LintSummary summary = result.summary();
      json.writeObjectFieldStart("summary");
      json.writeNumberField("javaFiles", summary.javaFiles());
      json.writeNumberField("configurationFiles", summary.configurationFiles());
      json.writeNumberField("analyzedFiles", summary.analyzedFiles());
      json.writeBooleanField("usesKafka", summary.usesKafka());
      json.writeBooleanField("complete", !result.incomplete());
      json.writeNumberField("errors", result.count(Severity.ERROR));
      json.writeNumberField("warnings", result.count(Severity.WARNING));
      json.writeNumberField("infos", result.count(Severity.INFO));
      if (result.countLowered() > 0) {
        json.writeNumberField("lowered", result.countLowered());
      }
      if (summary.minimumSeverity() != Severity.INFO) {
        json.writeStringField("minimumSeverity", summary.minimumSeverity().word());
      }
      json.writeNumberField("suppressed", result.suppressed().size());
      if (result.owners().countOutside() > 0) {
        json.writeNumberField("outsideSelection", result.owners().countOutside());
      }
      KnownFindings known = result.known();
      if (known.all().findAny().isPresent() || !known.entriesToPrune().isEmpty()) {
        json.writeNumberField("baselined", known.baselined().size());
        json.writeNumberField("preexisting", known.preexisting().size());
        json.writeNumberField("staleBaselineEntries", known.staleEntries().size());
        if (!known.outdatedEntries().isEmpty()) {
          json.writeNumberField("outdatedBaselineEntries", known.outdatedEntries().size());
        }
      }
      json.writeEndObject();
    }

    private void writeFields(Finding finding) throws IOException {
      json.writeStringField("rule", finding.rule());
      json.writeStringField("severity", finding.severity().word());
      json.writeStringField("confidence", finding.confidence().word());
      JsonFields.evidence(json, finding);
      json.writeStringField("message", finding.message());
      json.writeStringField("why", finding.why());
      json.writeStringField("fix", finding.fix());
      JsonFields.fixDetails(json, finding.fixDetails());
      JsonFields.location(json, finding.site());
      writeLabelled("related", finding.related());
      writeLabelled("path", finding.path());
      JsonFields.counterexample(json, finding.counterexample());
      Optional<String> page = pages.address(finding.rule());
      if (page.isPresent()) {
        json.writeStringField("docs", page.get());
      }
      json.writeStringField("fingerprint", fingerprints.get(finding));
    }

    private void writeFix(Fix fix) throws IOException {
      json.writeObjectFieldStart("autofix");
      json.writeStringField("title", fix.title());
      json.writeBooleanField("safe", fix.isSafe());
      if (fix.risk().isPresent()) {
        json.writeStringField("risk", fix.risk().get());
      }
      json.writeArrayFieldStart("edits");
      for (TextEdit edit : fix.edits()) {
        json.writeStartObject();
        JsonFields.location(json, edit.site());
        json.writeStringField("replacement", edit.replacement());
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
    }

    private void writeLabelled(String field, List<RelatedSite> places) throws IOException {
      json.writeArrayFieldStart(field);
      for (RelatedSite place : places) {
        json.writeStartObject();
        JsonFields.location(json, place.site());
        json.writeStringField("label", place.label());
        json.writeEndObject();
      }
      json.writeEndArray();
    }

    private void writeDiagnostics() throws IOException {
      json.writeArrayFieldStart("diagnostics");
      for (Notice notice : result.notices()) {
        json.writeStartObject();
        json.writeStringField("level", notice.level().name().toLowerCase(Locale.ROOT));
        json.writeStringField("message", notice.message());
        JsonFields.location(json, notice.site());
        json.writeEndObject();
      }
      json.writeEndArray();
    }

    private void writeCoverage(Coverage coverage) throws IOException {
      json.writeObjectFieldStart("coverage");
      json.writeNumberField("producers", coverage.producers());
      json.writeNumberField("consumers", coverage.consumers());
      json.writeNumberField("streamsApplications", coverage.streamsApplications());
      json.writeNumberField("pipelines", coverage.pipelines());
      json.writeNumberField("unknownPipelines", coverage.unknownPipelines());
      json.writeNumberField("partlyKnownClients", coverage.partlyKnownClients());
      JsonFields.gaps(json, "gaps", coverage.gaps());
      json.writeEndObject();
    }
  }
}
