package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.rules.BuiltInRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Repairs a harmful listener as a user would: by pasting the code of its finding, and adding what
 * that asks for.
 */
final class PastedFix {
  private static final String LISTENER = "Intake.on";
  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());
  private static final Pattern FIELD = Pattern.compile("@Autowired private (\\w+) (\\w+);.*\\n");

  private PastedFix() {}

  /** Returns the parts of the repaired listener. */
  static Parts appliedTo(Project harmful) {
    Parts parts = harmful.parts();
    Finding finding =
        LINTER
            .lint(
                new LintRequest(
                    harmful.root(),
                    List.of(harmful.root()),
                    LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false))))
            .unfolded()
            .stream()
            .filter(each -> each.severity() != Severity.INFO)
            .findFirst()
            .orElseThrow();
    String code =
        finding
            .fixDetails()
            .snippet()
            .orElseThrow(() -> new AssertionError("No code in " + finding))
            .text();
    Map<String, Object> changes = new HashMap<>();
    Remarks remarks = new Remarks(code);
    remarks.addedParameter(LISTENER).ifPresent(parameter -> changes.put("parameter", parameter));
    remarks.addedAttribute(LISTENER).ifPresent(attribute -> changes.put("attribute", attribute));
    Matcher field = FIELD.matcher(code);
    if (field.lookingAt()) {
      Map<String, String> fields = parts.table("fields");
      fields.put(field.group(2), field.group(1));
      changes.put("fields", fields);
      changes.put("schema", schemaWithInbox(harmful));
      code = code.substring(field.end()).replace("\n<sends>", "");
    }
    for (Map.Entry<String, String> blank : parts.table("blanks").entrySet()) {
      assertThat(code).contains("<" + blank.getKey() + ">");
      code = code.replace("<" + blank.getKey() + ">", blank.getValue());
    }
    changes.put(
        "code", parts.text("pasted").replace("FIX", code).replace("CODE", parts.text("code")));
    return parts.with(changes);
  }

  /** Has the inbox class written, and returns the schema with its table. */
  private static String schemaWithInbox(Project project) {
    try {
      LintRequest request =
          new LintRequest(
              project.root(),
              List.of(project.root()),
              LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false)));
      InboxOutcome added = new InboxWriter(LINTER, request, file -> true).write(Progress.NONE);
      assertThat(added.failures()).isEmpty();
      return project.parts().text("schema") + String.join("\n", added.tables().get(0).statements());
    } catch (CheckException unusable) {
      throw new AssertionError(unusable);
    }
  }
}
