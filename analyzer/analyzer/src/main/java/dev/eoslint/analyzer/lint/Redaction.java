package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes credentials from the texts of a result.
 *
 * <p>Rules quote only the values that they judge, such as ids, topics and addresses. This masks the
 * parts of them that came from a secret, and the credentials embedded in one: in a URL, or in an
 * entry that a stray line continuation joined to it.
 */
record Redaction(SecretMask secrets) {

  private static final String MASK = "***";

  /** The rest of a value: up to the quote that closes it in the message. */
  private static final String REST = ".*?(?='(?:[.,:;)]?\\s|[.)]?$)|$)";

  /** Group 1 of each is kept, and the rest of the match is masked. */
  private static final List<Pattern> CREDENTIALS =
      Stream.of(
              "(://)\\S{1,500}(?=@)",
              "((?<![^\\s',])[\\w.-]++:)(?!\\S{0,30}//)\\S{1,500}(?=@[\\w.-])",
              "(://[^\\s?']{1,500}+\\?)[^\\s']++",
              "((?:password|passwd|pwd|secret|token|api.?key|access.?key|jaas.config|user.info)\"?"
                  + " ?= ?+)(?!\\?)"
                  + REST,
              "((?:password|secret|jaas.config)\"?: ?)" + REST)
          .map(regex -> Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL))
          .toList();

  /** Each match of a pattern above contains one of these. */
  private static final List<String> CLUES =
      List.of("@", "://", "passw", "pwd", "secret", "token", "api", "access", "jaas", "info");

  LintResult of(LintResult result) {
    return new LintResult(
        result.root(),
        result.findings().stream().map(this::of).toList(),
        result.suppressed().stream()
            .map(each -> new SuppressedFinding(of(each.finding()), of(each.reason())))
            .toList(),
        result.notices().stream()
            .map(each -> new Notice(each.level(), each.site(), of(each.message()), each.isFault()))
            .toList(),
        result.rules(),
        result.summary(),
        result.sources(),
        of(result.coverage()),
        result.docsUrl(),
        result.known(),
        result.guarantees(),
        result.fixes(),
        result.mistakes(),
        result.owners());
  }

  String of(String text) {
    String redacted = secrets.applyTo(text);
    if (!mayHoldCredentials(redacted)) {
      return redacted;
    }
    for (Pattern credential : CREDENTIALS) {
      redacted = credential.matcher(redacted).replaceAll("$1" + MASK);
    }
    return redacted;
  }

  /** Few texts pass this, and the patterns are slow enough to delay an editor. */
  private static boolean mayHoldCredentials(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    return CLUES.stream().anyMatch(lower::contains);
  }

  Finding of(Finding finding) {
    return new Finding(
        finding.rule(),
        finding.severity(),
        finding.confidence(),
        of(finding.message()),
        finding.site(),
        of(finding.related()),
        of(finding.path()),
        of(finding.why()),
        of(finding.fix()),
        finding.counterexample().mapTexts(this::of),
        finding.parts().stream().map(this::of).toList(),
        finding.evidence(),
        finding.lowered(),
        finding.circumstances(),
        finding.fixDetails().mapTexts(this::of));
  }

  private Coverage of(Coverage coverage) {
    return coverage
        .withGaps(
            coverage.gaps().stream().map(this::of).toList(),
            coverage.gapsWithFinding().stream().map(this::of).toList())
        .withMainChecks(coverage.mainChecks().mapTexts(this::of, this::of));
  }

  private CoverageGap of(CoverageGap gap) {
    return new CoverageGap(
        gap.site(),
        gap.kind(),
        of(gap.reason()),
        of(gap.remedy()),
        gap.pipelines(),
        gap.uncompiled(),
        gap.advice().mapText(this::of),
        gap.headline());
  }

  private List<RelatedSite> of(List<RelatedSite> places) {
    return places.stream().map(place -> new RelatedSite(place.site(), of(place.label()))).toList();
  }
}
