package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.RuleGroup;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How much of a project one run looks at. */
sealed interface Pass {

  LintSettings narrow(LintSettings settings, RuleCatalogue catalogue);

  /** Returns whether it analyzes the applications that read a file. */
  boolean analyzes(Path file);

  /** Returns whether it finds all such findings, so that one which it lacks is gone. */
  boolean decides(Path file, String rule, Severity severity);

  default boolean isFocused() {
    return this instanceof Partial partial && partial.focus().isPresent();
  }

  /** Returns the warnings of the four main checks; empty if the linter has none of their rules. */
  static Optional<Partial> mainChecks(RuleCatalogue catalogue) {
    return catalogue
        .findGroup(RuleGroup.MAIN_CHECKS)
        .map(group ->
            Stream.concat(
                    group.rules().stream().map(RuleDescription::name),
                    Stream.of(MainCheckAccount.RULE))
                .collect(Collectors.toSet()))
        .map(rules -> new Partial(rules, Severity.WARNING, Optional.empty()));
  }

  /** All that {@code eoslint check} reports. */
  enum Full implements Pass {
    PASS;

    @Override
    public LintSettings narrow(LintSettings settings, RuleCatalogue catalogue) {
      return settings;
    }

    @Override
    public boolean analyzes(Path file) {
      return true;
    }

    @Override
    public boolean decides(Path file, String rule, Severity severity) {
      return true;
    }
  }

  /** A file, and the {@code src} folder of its module. */
  record Focus(Path file, Path sources) {

    /** Returns empty unless the file belongs to a module below {@code root}. */
    static Optional<Focus> of(Path file, Path root) {
      return Stream.iterate(
              file,
              path -> path.startsWith(root) && path.getNameCount() > root.getNameCount() + 1,
              Path::getParent)
          .filter(folder -> folder.endsWith("src"))
          .findFirst()
          .map(sources -> new Focus(file, sources));
    }
  }

  /** The findings of some rules from a severity on, in one module or in all. */
  record Partial(Set<String> rules, Severity minimum, Optional<Focus> focus) implements Pass {

    Partial on(Focus other) {
      return new Partial(rules, minimum, Optional.of(other));
    }

    /** Unlike {@code --select}, it turns on no rule that the full pass would take back. */
    @Override
    public LintSettings narrow(LintSettings settings, RuleCatalogue catalogue) {
      return settings
          .withoutRules(catalogue.names().stream().filter(name -> !rules.contains(name)).toList())
          .withMinimumSeverity(
              minimum.isAtLeast(settings.minimumSeverity()) ? minimum : settings.minimumSeverity())
          .withGate(gate -> gate.withFailOnGaps(false))
          .withSelective(true);
    }

    @Override
    public boolean analyzes(Path file) {
      return focus.isEmpty() || focus.get().file().equals(file);
    }

    @Override
    public boolean decides(Path file, String rule, Severity severity) {
      return rules.contains(rule)
          && severity.isAtLeast(minimum)
          && (focus.isEmpty() || file.startsWith(focus.get().sources()));
    }
  }
}
