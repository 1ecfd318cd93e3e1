package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.DeadBranch;
import dev.eoslint.analyzer.model.DeployedSetting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.model.UsedGuess;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Tells what eoslint has made of a file or a line: its pipelines, each suspect with its outcome,
 * and each call with its default.
 *
 * @param file relative to the root of the run
 * @param line empty for the whole file
 * @param json whether to write JSON instead of text
 * @param commands those that the text advises
 */
public record WhyReport(
    String file, OptionalInt line, boolean json, String toolVersion, Commands commands)
    implements Report {

  /** It grows when a field goes away or changes its meaning. */
  private static final int SCHEMA_VERSION = 1;

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    Why why = Why.of(result, this::isAsked);
    if (json) {
      JsonOutput.write(out, document -> write(why, document));
    } else {
      String text =
          new WhyText(why, file, line.isPresent(), commands)
              .lines().stream().map(Printable::oneLine).collect(Collectors.joining("\n", "", "\n"));
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private boolean isAsked(Site site) {
    return site.file().equals(file)
        && line.stream().allMatch(number -> site.startLine() <= number && number <= site.endLine());
  }

  private void write(Why why, JsonGenerator out) throws IOException {
    out.writeStartObject();
    out.writeNumberField("schemaVersion", SCHEMA_VERSION);
    JsonFields.tool(out, toolVersion);
    out.writeStringField("path", file);
    if (line.isPresent()) {
      out.writeNumberField("line", line.getAsInt());
    }
    JsonFields.objects(
        out,
        "pipelines",
        why.pipelines(),
        each -> {
          write(each.pipeline(), out);
          JsonFields.objects(out, "suspects", each.suspects(), suspect -> write(suspect, out));
          JsonFields.objects(
              out, "deadBranches", each.deadBranches(), branch -> write(branch, out));
          JsonFields.objects(out, "guesses", each.guesses(), guess -> write(guess, out));
          JsonFields.objects(out, "settings", each.settings(), setting -> write(setting, out));
        });
    JsonFields.objects(out, "searchedFrom", why.searchedFrom(), each -> write(each, out));
    JsonFields.objects(out, "findings", why.findings(), finding -> write(finding, out));
    JsonFields.objects(
        out,
        "suppressed",
        why.suppressed(),
        each -> {
          write(each.finding(), out);
          out.writeStringField("reason", each.reason());
        });
    JsonFields.gaps(out, "gaps", why.gaps());
    JsonFields.mainChecks(out, why.mainChecks());
    out.writeEndObject();
  }

  private static void write(Finding finding, JsonGenerator out) throws IOException {
    out.writeStringField("rule", finding.rule());
    out.writeStringField("severity", finding.severity().word());
    JsonFields.evidence(out, finding);
    out.writeStringField("message", finding.message());
    out.writeStringField("why", finding.why());
    out.writeStringField("fix", finding.fix());
    JsonFields.fixDetails(out, finding.fixDetails());
    JsonFields.location(out, finding.site());
  }

  private static void write(PipelineVerdict pipeline, JsonGenerator out) throws IOException {
    out.writeStringField("id", pipeline.id());
    out.writeStringField("name", pipeline.name());
    out.writeStringField("kind", Wording.identifier(pipeline.kind()));
    out.writeStringField("verdict", pipeline.verdict().guarantee().label());
    JsonFields.location(out, pipeline.site());
  }

  private static void write(Suspect suspect, JsonGenerator out) throws IOException {
    out.writeStringField("kind", Wording.identifier(suspect.kind()));
    out.writeStringField("name", suspect.name());
    out.writeStringField("outcome", Wording.identifier(suspect.outcome()));
    out.writeStringField("reason", suspect.reason());
    JsonFields.location(out, suspect.site());
  }

  private static void write(UsedGuess guess, JsonGenerator out) throws IOException {
    out.writeStringField("id", guess.id());
    out.writeStringField("name", guess.name());
    out.writeStringField("question", guess.question());
    JsonFields.location(out, guess.site());
  }

  private static void write(DeadBranch branch, JsonGenerator out) throws IOException {
    out.writeStringField("reason", branch.text());
    JsonFields.location(out, branch.site());
    JsonFields.objects(
        out, "origins", branch.origins(), origin -> JsonFields.location(out, origin));
    JsonFields.objects(
        out,
        "work",
        branch.work(),
        call -> {
          out.writeStringField("name", call.name());
          JsonFields.location(out, call.site());
        });
  }

  private static void write(DeployedSetting setting, JsonGenerator out) throws IOException {
    out.writeStringField("environment", setting.environment());
    out.writeStringField("key", setting.setting().key());
    writeIfPresent("profile", setting.profile(), out);
    writeIfPresent("value", setting.value(), out);
    writeIfPresent("instances", setting.sharing().map(Wording::identifier), out);
    out.writeStringField("certainty", Wording.identifier(setting.certainty()));
    JsonFields.location(out, setting.site());
  }

  private static void writeIfPresent(String field, Optional<String> text, JsonGenerator out)
      throws IOException {
    if (text.isPresent()) {
      out.writeStringField(field, text.get());
    }
  }
}
