package dev.eoslint.lsp;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.reports.ListenerReview;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.Range;

/**
 * A diagnostic at its present place.
 *
 * @param origin empty if it is no finding, or comes from the result cache
 * @param review the same for the review of a listener
 */
record Marker(Path file, Diagnostic diagnostic, Optional<Origin> origin, Optional<Review> review) {

  /** A finding, and the run that it is from. */
  record Origin(Analysis analysis, Finding finding) {
    Optional<Fix> fix() {
      return analysis.result().fixes().of(finding);
    }

    boolean isInFixAll() {
      return analysis
          .result()
          .fixes()
          .askedFor(finding)
          .filter(fix -> FixAll.includes(fix, finding.site().file()))
          .isPresent();
    }
  }

  /** The review of a listener, and the run that it is from. */
  record Review(Analysis analysis, ListenerReview places) {
    /** Returns its fixes in the words of an editor. */
    List<SuggestedFix> fixes() {
      return places.fixes("the quick fix");
    }
  }

  Marker(Path file, Diagnostic diagnostic) {
    this(file, diagnostic, Optional.empty(), Optional.empty());
  }

  /** Returns the code that its fixes show. */
  Stream<FixDetails.Snippet> snippets() {
    return Stream.concat(
            origin.stream().map(each -> each.finding().fixDetails().snippet()),
            review.stream().flatMap(each -> each.fixes().stream()).map(SuggestedFix::snippet))
        .flatMap(Optional::stream);
  }

  Optional<Analysis> analysis() {
    return origin.map(Origin::analysis).or(() -> review.map(Review::analysis));
  }

  Optional<Fix> fix() {
    return origin.flatMap(Origin::fix);
  }

  String code() {
    return diagnostic.getCode().getLeft();
  }

  boolean meets(Range range) {
    return Positions.meet(diagnostic.getRange(), range);
  }

  boolean isDecidedBy(Pass pass) {
    Severity severity =
        switch (diagnostic.getSeverity()) {
          case Error -> Severity.ERROR;
          case Warning -> Severity.WARNING;
          case Information, Hint -> Severity.INFO;
        };
    return pass.decides(file, code(), severity);
  }

  /** Returns whether two runs mean the same finding, though they may weigh it differently. */
  boolean isVersionOf(Marker other) {
    return code().equals(other.code())
        && file.equals(other.file)
        && diagnostic.getRange().equals(other.diagnostic.getRange());
  }
}
