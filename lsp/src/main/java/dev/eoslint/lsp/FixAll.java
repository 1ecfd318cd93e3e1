package dev.eoslint.lsp;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies the safe fixes of the failing findings in one file, unless they change another file.
 * Editors do this on save, where any other change would go unnoticed.
 */
final class FixAll {

  private static final int MAXIMUM_PASSES = 10;

  private FixAll() {}

  /**
   * Returns one edit of {@code original} that has the effect of all fixes; empty if there are none.
   *
   * @param lint lints with another text for the file, when fixes are in each other's way
   */
  static Optional<TextEdit> in(
      SourceText original, LintResult first, Function<String, LintResult> lint) {
    SourceText text = original;
    for (int pass = 1; pass <= MAXIMUM_PASSES; pass++) {
      List<TextEdit> edits = new ArrayList<>();
      boolean deferred = false;
      for (Fix fix : fixesOf(text.path(), pass == 1 ? first : lint.apply(text.content()))) {
        if (fix.conflictsWith(edits)) {
          deferred = true;
        } else {
          edits.addAll(fix.edits());
        }
      }
      text = new SourceText(text.path(), TextEdit.apply(text, edits));
      if (!deferred) {
        break;
      }
    }
    return difference(original, text);
  }

  static boolean includes(Fix fix, String file) {
    return fix.isSafe() && fix.files().equals(List.of(file));
  }

  /** Returns one edit for all fixes; empty if some are in each other's way. */
  static Optional<TextEdit> atOnce(SourceText text, List<Fix> fixes) {
    List<TextEdit> edits = new ArrayList<>();
    for (Fix fix : fixes) {
      if (fix.conflictsWith(edits)) {
        return Optional.empty();
      }
      edits.addAll(fix.edits());
    }
    return difference(text, new SourceText(text.path(), TextEdit.apply(text, edits)));
  }

  private static List<Fix> fixesOf(String file, LintResult result) {
    return result.findings().stream()
        .filter(finding -> finding.site().file().equals(file))
        .flatMap(finding -> result.fixes().askedFor(finding).stream())
        .filter(fix -> includes(fix, file))
        .toList();
  }

  /** Spares the lines that are the same at both ends, so that the cursor stays where it is. */
  private static Optional<TextEdit> difference(SourceText before, SourceText after) {
    if (before.content().equals(after.content())) {
      return Optional.empty();
    }
    TextChange change = TextChange.between(before.content(), after.content());
    int start = before.offset(before.lineOf(change.start()), 1);
    int lastLine = before.lineOf(change.end());
    int end =
        lastLine < before.lineCount() ? before.offset(lastLine + 1, 1) : before.content().length();
    return Optional.of(
        new TextEdit(
            before.site(start, end), after.content().substring(start, end + change.growth())));
  }
}
