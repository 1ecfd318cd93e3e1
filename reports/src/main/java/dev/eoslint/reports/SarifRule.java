package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.lint.DocsUrl;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes a rule as a SARIF {@code reportingDescriptor}. */
final class SarifRule {

  /** GitHub keeps 10 tags of a rule. */
  private static final int MOST_TAGS = 10;

  /** GitHub cuts descriptions of rules behind 1024 characters. */
  private static final int LONGEST_DESCRIPTION = 1024;

  private SarifRule() {}

  /**
   * Writes the rule.
   *
   * @param withPage whether its help is its whole page, and not only the summary
   */
  static void write(
      JsonGenerator json, RuleDescription rule, boolean withPage, Optional<DocsUrl> docs)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("id", rule.name());
    json.writeStringField("name", pascalCase(rule.name()));
    writeMessage(json, "shortDescription", cut(rule.title() + "."));
    String summary = rule.summary();
    writeMessage(json, "fullDescription", cut(summary));
    if (withPage) {
      writePage(json, rule.page().text());
    } else {
      writeMessage(json, "help", summary);
    }
    if (docs.isPresent()) {
      json.writeStringField("helpUri", docs.get().pageOf(rule.name()));
    }
    json.writeObjectFieldStart("defaultConfiguration");
    json.writeStringField("level", level(rule.severity()));
    json.writeEndObject();
    writeProperties(json, rule);
    json.writeEndObject();
  }

  /** Returns SARIF's word for a severity. */
  static String level(Severity severity) {
    return switch (severity) {
      case ERROR -> "error";
      case WARNING -> "warning";
      case INFO -> "note";
    };
  }

  private static void writePage(JsonGenerator json, String page) throws IOException {
    json.writeObjectFieldStart("help");
    json.writeStringField("text", PlainPage.of(page));
    json.writeStringField("markdown", page);
    json.writeEndObject();
  }

  private static void writeProperties(JsonGenerator json, RuleDescription rule) throws IOException {
    json.writeObjectFieldStart("properties");
    json.writeStringField("precision", rule.confidence().word());
    json.writeStringField("problem.severity", problemSeverity(rule.severity()));
    json.writeArrayFieldStart("tags");
    for (String tag : rule.tags().stream().limit(MOST_TAGS).toList()) {
      json.writeString(tag);
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static String problemSeverity(Severity severity) {
    return severity == Severity.INFO ? "recommendation" : severity.word();
  }

  private static void writeMessage(JsonGenerator json, String field, String text)
      throws IOException {
    json.writeObjectFieldStart(field);
    json.writeStringField("text", text);
    json.writeEndObject();
  }

  private static String pascalCase(String kebabCase) {
    return Arrays.stream(kebabCase.split("-"))
        .map(Words::capitalized)
        .collect(Collectors.joining());
  }

  private static String cut(String text) {
    return text.length() <= LONGEST_DESCRIPTION
        ? text
        : text.substring(0, LONGEST_DESCRIPTION - 1) + "…";
  }
}
