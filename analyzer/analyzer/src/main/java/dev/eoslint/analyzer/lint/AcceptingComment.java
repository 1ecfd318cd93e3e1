package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.Suppression;
import dev.eoslint.analyzer.lint.suppression.SuppressionInsertion;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Optional;

/**
 * The suppression that accepts what was not checked.
 *
 * @param code the comment, with a blank for the reason
 * @param line names the line that it goes above
 * @param accepted names what it accepts
 */
public record AcceptingComment(FixDetails.Snippet code, String line, String accepted) {

  /** Returns the comment for one place; empty in a file that takes none, such as JSON or Scala. */
  static Optional<AcceptingComment> ofPlace(Site site, SourceTree sources) {
    return insertion(site, sources)
        .map(comment ->
            new AcceptingComment(
                code(comment, "<reason>", site),
                comment.line() == site.startLine() ? "the reported line" : "line " + comment.line(),
                "it"));
  }

  /** Returns the comment for all places that have the cause at {@code site}. */
  static Optional<AcceptingComment> ofCause(Site site, SourceTree sources) {
    String file = Folders.name(site.file());
    return insertion(site, sources)
        .map(comment ->
            new AcceptingComment(
                code(comment, Suppression.ALL_USES + " <reason>", site),
                file + ":" + comment.line(),
                "all affected places"));
  }

  /** Returns the comment above a listener that accepts the places with these marks. */
  public static FixDetails.Snippet ofListener(List<String> marks) {
    return new FixDetails.Snippet(
        "java", "// eoslint:ignore[%s] %s<reason>".formatted(MainCheckAccount.RULE, listOf(marks)));
  }

  /** Returns what stands between the rule and the reason in such a comment. */
  public static String listOf(List<String> marks) {
    return Suppression.PLACES.formatted(String.join(",", marks)) + " ";
  }

  /** Returns the sentence that introduces the code. */
  String introduction() {
    return sentence("this comment");
  }

  /** Returns a sentence that quotes the code. */
  String quotation() {
    return sentence("'" + code.text() + "'");
  }

  private String sentence(String comment) {
    return "To accept %s after a review, add %s above %s.".formatted(accepted, comment, line);
  }

  private static Optional<SuppressionInsertion> insertion(Site site, SourceTree sources) {
    return sources
        .file(site.file())
        .map(sources::text)
        .flatMap(text ->
            site.equals(Site.startOf(site.file()))
                ? SuppressionInsertion.atTop(MainCheckAccount.RULE, text)
                : SuppressionInsertion.of(MainCheckAccount.RULE, site.startLine(), text));
  }

  private static FixDetails.Snippet code(SuppressionInsertion comment, String reason, Site site) {
    return new FixDetails.Snippet(
        site.isInCode() ? "java" : "text",
        (comment.beforeReason() + reason + comment.afterReason()).strip());
  }
}
