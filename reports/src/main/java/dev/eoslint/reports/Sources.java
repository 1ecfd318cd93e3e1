package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.FreeText;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The texts of the files that a result speaks of. Keeps only the last one, since findings are
 * ordered by file.
 */
final class Sources {

  private final SourceTree tree;
  private final Predicate<Finding> reviewed;
  private @Nullable String lastPath;
  private Optional<SourceText> last = Optional.empty();
  private @Nullable List<FreeText> freeTextOfLast;

  Sources(LintResult result) {
    this.tree = result.sources();
    this.reviewed = ListenerReview.infosIn(result);
  }

  /** Returns whether the review of a listener stands for a finding. */
  boolean isInReview(Finding finding) {
    return reviewed.test(finding);
  }

  /** Returns the text of {@code path}; empty when it is not in the scope of the run. */
  Optional<SourceText> text(String path) {
    if (!path.equals(lastPath)) {
      last = tree.file(path).map(tree::text);
      lastPath = path;
      freeTextOfLast = null;
    }
    return last;
  }

  /**
   * Returns the lines that may be shown with {@code finding}; empty when its file is not in the
   * scope of the run.
   */
  Optional<Excerpt> excerpt(Finding finding) {
    return text(finding.site().file()).map(text -> Excerpt.of(text, freeTextOf(text), finding));
  }

  /** Returns the unmasked line on which a place starts, which is not for printing. */
  Optional<String> lineAt(Site place) {
    return text(place.file())
        .filter(text -> place.startLine() <= text.lineCount())
        .map(text -> text.line(place.startLine()));
  }

  private List<FreeText> freeTextOf(SourceText current) {
    if (freeTextOfLast == null) {
      freeTextOfLast = FreeText.in(current.content());
    }
    return freeTextOfLast;
  }

  /**
   * Returns the bytes of {@code path} decoded as UTF-8, whatever their encoding, with the byte
   * order mark if there is one; empty when they cannot be read.
   */
  Optional<String> bytesAsUtf8(String path) {
    return tree.file(path).filter(file -> !file.isInLibrary()).flatMap(Sources::bytesAsUtf8);
  }

  private static Optional<String> bytesAsUtf8(SourceFile file) {
    try {
      return Optional.of(new String(Disk.readAllBytes(file.location()), StandardCharsets.UTF_8));
    } catch (IOException gone) {
      return Optional.empty();
    }
  }
}
