package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.DocsUrl;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RuleDescription;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result in the Static Analysis Results Interchange Format 2.1.0, for code scanning and
 * editors.
 *
 * <p>One run. All rules that were active are listed, so that "clean" can be told from "not run".
 * Only those with a result carry their page, since all pages together are over a megabyte. Braces
 * in messages stay single although section 3.11.5 of the standard wants them doubled: no message
 * has placeholders, and viewers show the text as it stands.
 *
 * <p>The run has no {@code automationDetails}, since GitHub's upload-sarif would then ignore its
 * own {@code category}. Suppressed findings are left out, since GitHub shows them as open.
 */
@Api
public final class SarifReport implements Report {

  private static final String SCHEMA =
      "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

  private final SarifOptions options;

  /** Creates the report. */
  @Api
  public SarifReport(SarifOptions options) {
    this.options = options;
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException when the analysed tree does not lie in the repository root of
   *     the options
   */
  @Api
  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    String prefix = pathOfTree(result.root());
    JsonOutput.write(
        out,
        json -> {
          json.writeStartObject();
          json.writeStringField("$schema", SCHEMA);
          json.writeStringField("version", "2.1.0");
          json.writeArrayFieldStart("runs");
          writeRun(json, result, new SarifLocations(json, prefix));
          json.writeEndArray();
          json.writeEndObject();
        });
  }

  private void writeRun(JsonGenerator json, LintResult result, SarifLocations locations)
      throws IOException {
    List<RuleDescription> rules =
        result.rules().stream().sorted(Comparator.comparing(RuleDescription::name)).toList();
    json.writeStartObject();
    writeTool(json, rules, result);
    json.writeStringField("columnKind", "utf16CodeUnits");
    writeInvocation(json, result, locations);
    writeResults(json, result, new SarifResults(json, result, rules, locations));
    json.writeEndObject();
  }

  private void writeTool(JsonGenerator json, List<RuleDescription> rules, LintResult result)
      throws IOException {
    Optional<DocsUrl> docs = result.docsUrl();
    Set<String> withResults =
        result.findings().stream().map(Finding::rule).collect(Collectors.toSet());
    json.writeObjectFieldStart("tool");
    json.writeObjectFieldStart("driver");
    json.writeStringField("name", Tool.NAME);
    json.writeStringField("version", options.toolVersion());
    json.writeStringField("semanticVersion", options.toolVersion());
    if (docs.isPresent()) {
      json.writeStringField("informationUri", docs.get().base());
    }
    json.writeArrayFieldStart("rules");
    for (RuleDescription rule : rules) {
      SarifRule.write(json, rule, withResults.contains(rule.name()), docs);
    }
    json.writeEndArray();
    json.writeEndObject();
    json.writeEndObject();
  }

  private void writeInvocation(JsonGenerator json, LintResult result, SarifLocations locations)
      throws IOException {
    json.writeArrayFieldStart("invocations");
    json.writeStartObject();
    json.writeBooleanField("executionSuccessful", !result.incomplete());
    new SarifNotifications(json, locations).write(result);
    json.writeEndObject();
    json.writeEndArray();
  }

  private void writeResults(JsonGenerator json, LintResult result, SarifResults results)
      throws IOException {
    json.writeArrayFieldStart("results");
    for (Finding finding : result.findings()) {
      results.write(finding);
    }
    json.writeEndArray();
  }

  private String pathOfTree(Path tree) {
    Path root = tree.toAbsolutePath().normalize();
    Path repository = options.repositoryRoot().orElse(root).toAbsolutePath().normalize();
    if (!root.startsWith(repository)) {
      throw new IllegalArgumentException(
          "The analyzed tree '%s' does not lie in '%s'.".formatted(root, repository));
    }
    return SitePaths.prefix(repository, root);
  }
}
