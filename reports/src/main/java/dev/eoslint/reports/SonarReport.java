package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Generic issues for SonarQube 10.3 and later. Paths are absolute because the scanner resolves
 * relative ones against a base folder of its own.
 */
final class SonarReport implements Report {

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    JsonOutput.write(out, json -> new Document(json, result).write());
  }

  private static final class Document {

    private final JsonGenerator json;
    private final LintResult result;
    private final SitePaths paths;
    private final Sources sources;

    Document(JsonGenerator json, LintResult result) {
      this.json = json;
      this.result = result;
      this.paths = new SitePaths(result);
      this.sources = new Sources(result);
    }

    void write() throws IOException {
      json.writeStartObject();
      json.writeArrayFieldStart("rules");
      for (Map.Entry<String, Severity> rule : highestSeverities().entrySet()) {
        writeRule(rule.getKey(), rule.getValue());
      }
      json.writeEndArray();
      json.writeArrayFieldStart("issues");
      for (Finding finding : result.findings()) {
        writeIssue(finding);
      }
      json.writeEndArray();
      json.writeEndObject();
    }

    /** The format has a severity per rule, not per issue. */
    private Map<String, Severity> highestSeverities() {
      Map<String, Severity> highest = new TreeMap<>();
      for (Finding finding : result.findings()) {
        highest.merge(finding.rule(), finding.severity(), (a, b) -> a.isAtLeast(b) ? a : b);
      }
      return highest;
    }

    private void writeRule(String name, Severity severity) throws IOException {
      Optional<RuleDescription> rule =
          result.rules().stream().filter(active -> active.name().equals(name)).findFirst();
      json.writeStartObject();
      json.writeStringField("id", name);
      json.writeStringField("name", rule.map(RuleDescription::title).orElse(name));
      json.writeStringField("description", rule.map(RuleDescription::summary).orElse(name));
      json.writeStringField("engineId", Tool.NAME);
      json.writeStringField("cleanCodeAttribute", "LOGICAL");
      json.writeArrayFieldStart("impacts");
      json.writeStartObject();
      json.writeStringField("softwareQuality", "RELIABILITY");
      json.writeStringField("severity", impact(severity));
      json.writeEndObject();
      json.writeEndArray();
      json.writeEndObject();
    }

    private static String impact(Severity severity) {
      return switch (severity) {
        case ERROR -> "HIGH";
        case WARNING -> "MEDIUM";
        case INFO -> "LOW";
      };
    }

    private void writeIssue(Finding finding) throws IOException {
      json.writeStartObject();
      json.writeStringField("ruleId", finding.rule());
      json.writeFieldName("primaryLocation");
      // The scanner takes only places in the files that it has indexed.
      String inJars =
          finding.related().stream()
              .filter(place -> JarPlaces.contains(place.site()))
              .map(place -> " See: " + JarPlaces.inWords(place) + ".")
              .collect(Collectors.joining());
      writeLocation(
          JarPlaces.inProject(finding.site(), result.sources()), Wording.of(finding) + inJars);
      json.writeArrayFieldStart("secondaryLocations");
      for (RelatedSite place : finding.related()) {
        if (!JarPlaces.contains(place.site())) {
          writeLocation(place.site(), place.label());
        }
      }
      json.writeEndArray();
      json.writeEndObject();
    }

    private void writeLocation(Site site, String message) throws IOException {
      json.writeStartObject();
      json.writeStringField("message", Printable.oneLine(message));
      json.writeStringField("filePath", paths.absolute(site));
      json.writeObjectFieldStart("textRange");
      json.writeNumberField("startLine", site.startLine());
      if (hasSafeColumns(site)) {
        json.writeNumberField("startColumn", site.startColumn() - 1);
        json.writeNumberField("endLine", site.endLine());
        json.writeNumberField("endColumn", site.endColumn() - 1);
      }
      json.writeEndObject();
      json.writeEndObject();
    }

    /**
     * One range that is empty or past the end of its line fails the scanner's whole analysis, and
     * the length of a non-ASCII line depends on the encoding that the scanner assumes.
     */
    private boolean hasSafeColumns(Site site) {
      String line = sources.text(site.file()).map(text -> text.line(site.startLine())).orElse("");
      return site.startLine() == site.endLine()
          && site.startColumn() < site.endColumn()
          && site.endColumn() - 1 <= line.length()
          && StandardCharsets.US_ASCII.newEncoder().canEncode(line);
    }
  }
}
