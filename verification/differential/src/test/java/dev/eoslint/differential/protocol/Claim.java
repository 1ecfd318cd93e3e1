package dev.eoslint.differential.protocol;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.differential.protocol.Violation.Kind;
import dev.eoslint.rules.BuiltInRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A finding of a protocol or id rule that fails the build: it claims that a violation can happen.
 */
record Claim(Finding finding) {
  private static final String SHARED_ID = "transactional-id-shared-in-process";
  private static final String HARDCODED_ID = "hardcoded-transactional-id";
  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());
  private static final Set<String> RULES =
      Stream.concat(
              Stream.of(SHARED_ID, HARDCODED_ID),
              BuiltInRules.all().stream()
                  .map(Object::getClass)
                  .filter(rule -> rule.getPackageName().equals("dev.eoslint.rules.protocol"))
                  .map(rule -> rule.getAnnotation(RuleInfo.class).name()))
          .collect(Collectors.toUnmodifiableSet());

  /** Lints a project with the default settings. */
  static List<Claim> about(Path project) {
    LintResult result =
        LINTER.lint(
            new LintRequest(
                project,
                List.of(project),
                LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false))));
    if (result.incomplete()) {
      throw new IllegalStateException(project + " was not analyzed: " + result.notices());
    }
    return result.findings().stream()
        .flatMap(finding -> finding.unfolded().stream())
        .filter(finding -> finding.severity() != Severity.INFO && RULES.contains(finding.rule()))
        .map(Claim::new)
        .toList();
  }

  /** A hardcoded id breaks nothing within one process. */
  boolean isAboutOneProcess() {
    return !finding.rule().equals(HARDCODED_ID);
  }

  boolean isShownBy(Violation violation) {
    return kinds().contains(violation.kind()) && (isAboutAnId() || namesALineOf(violation));
  }

  /** A rule that is not listed is about something that no generated program does. */
  private Set<Kind> kinds() {
    return switch (finding.rule()) {
      case "init-transactions-missing", "transactional-id-without-transactions" ->
          Set.of(Kind.NOT_INITIALIZED);
      case "init-transactions-repeated" -> Set.of(Kind.INITIALIZED_AGAIN);
      case "transaction-call-out-of-order" -> Set.of(Kind.OUT_OF_ORDER);
      case "send-outside-transaction" -> Set.of(Kind.SEND_OUTSIDE);
      case "transaction-not-completed", "open-transaction-abandoned" -> Set.of(Kind.LEFT_OPEN);
      case "error-swallowed-in-transaction" -> Set.of(Kind.COMMIT_AFTER_FAILURE);
      case "commit-timeout-then-abort" -> Set.of(Kind.CALL_AFTER_TIMEOUT);
      case "abort-on-fatal-error", "fencing-handler-incomplete" ->
          Set.of(Kind.ABORT_AFTER_FATAL_ERROR);
      case "producer-reused-after-fatal-error" ->
          Set.of(Kind.CALL_AFTER_FATAL_ERROR, Kind.ABORT_AFTER_FATAL_ERROR);
      case "transactional-producer-shared-across-threads" -> Set.of(Kind.OVERLAP);
      case SHARED_ID -> Set.of(Kind.FENCED_BY_TWIN, Kind.OPEN_TWIN);
      case HARDCODED_ID -> Set.of(Kind.SAME_ID_IN_SECOND_INSTANCE);
      default -> Set.of();
    };
  }

  /** Such a finding is at the setting, far from the call that fails. */
  private boolean isAboutAnId() {
    return finding.rule().equals(SHARED_ID) || finding.rule().equals(HARDCODED_ID);
  }

  private boolean namesALineOf(Violation violation) {
    return Stream.concat(
            Stream.of(finding.site()), finding.related().stream().map(RelatedSite::site))
        .map(Claim::lineOf)
        .anyMatch(violation.lines()::contains);
  }

  private static String lineOf(Site site) {
    return site.file().substring(site.file().lastIndexOf('/') + 1) + ":" + site.startLine();
  }

  /** Returns its severity and rule. */
  String title() {
    return finding.severity().word() + " " + finding.rule();
  }

  @Override
  public String toString() {
    return title() + " at " + lineOf(finding.site()) + ": " + finding.message();
  }
}
