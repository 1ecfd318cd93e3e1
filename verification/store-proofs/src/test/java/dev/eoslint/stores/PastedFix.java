package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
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
  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());
  private static final Pattern NEEDS =
      Pattern.compile(
          "// Needs: (?:@Autowired (\\w+) (\\w+); )?(CREATE .*)\\n(?:// Needs: (@Bean .*)\\n)?");
  private static final Pattern MANAGER = Pattern.compile("@Transactional\\(\"(\\w+)\"\\)");

  private PastedFix() {}

  /** Returns the parts of the repaired listener. */
  static Parts appliedTo(Project harmful) {
    Parts parts = harmful.parts();
    Finding finding =
        LINTER
            .lint(new LintRequest(harmful.root(), List.of(harmful.root()), LintSettings.defaults()))
            .unfolded()
            .stream()
            .filter(each -> each.severity() != Severity.INFO)
            .findFirst()
            .orElseThrow();
    String code =
        finding
            .remedy()
            .snippet()
            .orElseThrow(() -> new AssertionError("No code in " + finding))
            .text();
    Map<String, Object> changes = new HashMap<>();
    Matcher needs = NEEDS.matcher(code);
    if (needs.lookingAt()) {
      Map<String, String> fields = parts.table("fields");
      if (needs.group(1) != null) {
        fields.put(needs.group(2), needs.group(1));
      }
      if (needs.group(4) != null) {
        changes.put("beans", needs.group(4));
      }
      changes.put("fields", fields);
      changes.put("schema", parts.text("schema") + needs.group(3) + ";");
      code = code.substring(needs.end());
    }
    MANAGER.matcher(finding.fix()).results().forEach(name -> changes.put("manager", name.group(1)));
    for (Map.Entry<String, String> blank : parts.table("blanks").entrySet()) {
      assertThat(code).contains("<" + blank.getKey() + ">");
      code = code.replace("<" + blank.getKey() + ">", blank.getValue());
    }
    changes.put(
        "code", parts.text("pasted").replace("FIX", code).replace("CODE", parts.text("code")));
    return parts.with(changes);
  }
}
