package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.io.OutputStream;

/** A GitLab Code Quality report, which is a subset of Code Climate's format. */
final class GitLabReport implements Report {

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    SitePaths paths = new SitePaths(result);
    Fingerprints fingerprints = Fingerprints.of(result, new Sources(result));
    JsonOutput.write(
        out,
        json -> {
          json.writeStartArray();
          for (Finding finding : result.inReadingOrder()) {
            String path = paths.inRepository(JarPlaces.inProject(finding.site(), result.sources()));
            // GitLab merges the reports of a pipeline, in which sibling projects can share
            // fingerprints.
            writeIssue(json, finding, path, Fingerprints.hash(path + fingerprints.get(finding)));
          }
          json.writeEndArray();
        });
  }

  private static void writeIssue(
      JsonGenerator json, Finding finding, String path, String fingerprint) throws IOException {
    json.writeStartObject();
    json.writeStringField("type", "issue");
    json.writeStringField("engine_name", Tool.NAME);
    json.writeStringField("check_name", finding.rule());
    // The merge request widget does not show check_name.
    json.writeStringField("description", finding.rule() + ": " + Wording.of(finding));
    json.writeArrayFieldStart("categories");
    json.writeString("Bug Risk");
    json.writeEndArray();
    json.writeStringField("severity", severity(finding.severity()));
    json.writeStringField("fingerprint", fingerprint);
    json.writeObjectFieldStart("location");
    json.writeStringField("path", path);
    json.writeObjectFieldStart("lines");
    json.writeNumberField("begin", finding.site().startLine());
    json.writeNumberField("end", finding.site().endLine());
    json.writeEndObject();
    json.writeEndObject();
    json.writeEndObject();
  }

  private static String severity(Severity severity) {
    return switch (severity) {
      case ERROR -> "major";
      case WARNING -> "minor";
      case INFO -> "info";
    };
  }
}
