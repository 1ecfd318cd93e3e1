package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A problem that a rule reports to people.
 *
 * @param rule name of the rule
 * @param severity what the problem costs if it is true, after the overrides of the settings
 * @param confidence how sure the rule is
 * @param message what is wrong, short and without line breaks
 * @param site the primary place
 * @param related places that explain the problem, in reading order
 * @param path the calls that lead from the entry point to {@code site}, outermost first
 * @param why the consequence or the cause, in full sentences; empty if the rule gives none
 * @param fix what to change, spelled for the user's framework and file format; empty if the rule
 *     gives none
 * @param counterexample a run in which the problem does harm; empty if the rule gives none
 * @param parts if this finding stands for several with one cause, those, beginning with the one at
 *     {@code site}; otherwise empty
 * @param evidence what a finding on a loss or duplicate rests on; empty for other findings
 * @param lowered whether it is an info only because of that evidence, and a warning in a strict run
 * @param circumstances the facts that can make it less severe than its rule
 * @param fixDetails its fix as code, and the cause that it shares with others
 */
@Api
public record Finding(
    @Api String rule,
    @Api Severity severity,
    @Api Confidence confidence,
    @Api String message,
    @Api Site site,
    List<RelatedSite> related,
    List<RelatedSite> path,
    @Api String why,
    @Api String fix,
    @Api Counterexample counterexample,
    @Api List<Finding> parts,
    @Api Optional<EvidenceClass> evidence,
    @Api boolean lowered,
    List<Circumstance> circumstances,
    FixDetails fixDetails)
    implements Comparable<Finding> {

  /** Orders errors, warnings, lowered findings and then the other infos. */
  public static final Comparator<Finding> WORST_FIRST =
      Comparator.comparing(Finding::severity).thenComparing(Finding::lowered).reversed();

  private static final Comparator<Finding> ORDER =
      Comparator.comparing(Finding::site)
          .thenComparing(Finding::rule)
          .thenComparing(Finding::message)
          .thenComparing(Finding::why)
          .thenComparing(Finding::fix);

  /** Copies the lists. */
  public Finding {
    related = List.copyOf(related);
    path = List.copyOf(path);
    parts = List.copyOf(parts);
    circumstances = List.copyOf(circumstances);
  }

  /** Creates a finding without {@code why} and {@code fix}. */
  public Finding(
      String rule,
      Severity severity,
      Confidence confidence,
      String message,
      Site site,
      List<RelatedSite> related,
      List<RelatedSite> path) {
    this(
        rule,
        severity,
        confidence,
        message,
        site,
        related,
        path,
        "",
        "",
        Counterexample.NONE,
        List.of(),
        Optional.empty(),
        false,
        List.of(),
        FixDetails.NONE);
  }

  /** Returns the severity that it has in a strict run. */
  public Severity strictSeverity() {
    return lowered ? Severity.WARNING : severity;
  }

  /** Returns this finding with another account of it. */
  public Finding retold(
      List<RelatedSite> places, String reason, Counterexample run, List<Finding> folded) {
    return new Finding(
        rule,
        severity,
        confidence,
        message,
        site,
        places,
        path,
        reason,
        fix,
        run,
        folded,
        evidence,
        lowered,
        circumstances,
        fixDetails);
  }

  /** Returns the parts, or else this finding. Baselines and fingerprints know only these. */
  public List<Finding> unfolded() {
    return parts.isEmpty() ? List.of(this) : parts;
  }

  /** Orders by path, line, column, rule and message. */
  @Override
  public int compareTo(Finding other) {
    return ORDER.compare(this, other);
  }
}
