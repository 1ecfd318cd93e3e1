package dev.eoslint.reports;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The wording that the formats share. */
final class Wording {
  private Wording() {}

  /** Returns message, why and fix as one text. */
  static String of(Finding finding) {
    return withFix(withWhy(finding), finding.fix());
  }

  /** Returns reason and remedy as one text. */
  static String of(CoverageGap gap) {
    return withFix(gap.reason(), gap.remedy());
  }

  /** Returns the identifier of a kind of gap, such as {@code unsupported-language}. */
  static String of(CoverageGap.Kind kind) {
    return identifier(kind);
  }

  /**
   * Returns message, why, steps and fix as one text. It holds line numbers, so it is not for tools
   * that know a finding again by its text.
   */
  static String withSteps(Finding finding) {
    if (finding.counterexample().isEmpty()) {
      return of(finding);
    }
    String steps = String.join("; ", new Steps(finding.counterexample(), finding.site()).lines());
    return withFix(sentence(withWhy(finding)) + " How: " + steps + ".", finding.fix());
  }

  static String identifier(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns why, fix and related places, as one labelled line each. */
  static List<String> details(Finding finding, SitePaths paths) {
    List<String> lines = new ArrayList<>();
    if (!finding.why().isEmpty()) {
      lines.add("Why: " + finding.why());
    }
    if (!finding.fix().isEmpty()) {
      lines.add("Fix: " + finding.fix());
    }
    for (RelatedSite place : finding.related()) {
      lines.add(see(place, paths));
    }
    return lines;
  }

  static String see(RelatedSite place, SitePaths paths) {
    return "See: " + paths.position(place.site()) + ": " + place.label();
  }

  static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private static String withWhy(Finding finding) {
    return finding.why().isEmpty()
        ? finding.message()
        : sentence(finding.message()) + " " + finding.why();
  }

  private static String withFix(String text, String fix) {
    return fix.isEmpty() ? text : sentence(text) + " Fix: " + fix;
  }

  private static String sentence(String text) {
    return text.endsWith(".") || text.endsWith("?") ? text : text + ".";
  }
}
