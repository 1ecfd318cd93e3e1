package dev.eoslint.analyzer.model.gap;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Gap;
import dev.eoslint.analyzer.model.Grounds.GapKind;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The gaps that usually follow from a finding or from another gap at the same place. A verdict
 * tells one only if it adds something, and its guarantee never depends on which are told.
 */
public final class SecondaryGaps {
  private static final String FINDING =
      "Resolve the finding for this place, which a check of the project reports.";
  private static final String REJECTED =
      "Call the producer in the order begin, send, commit on every path.";
  private static final String CONDITIONAL = "Review whether that can happen here.";
  private static final String UNREACHED =
      "Check that the code waits for this call and handles its failure.";

  /** Of two at one place, the earlier one is told. */
  private static final List<GapKind> ORDER =
      List.of(
          GapKind.FINDING,
          GapKind.REJECTED_CALL,
          GapKind.UNKNOWN_CONDITION,
          GapKind.UNREACHED_CALL);

  private SecondaryGaps() {}

  /** Returns the gap that a finding leaves in a verdict. */
  public static Grounds ofFinding(Doubt doubt, Site site, String reason) {
    return Grounds.open(GapKind.FINDING, doubt, site, reason, FINDING);
  }

  /** Returns the gap of a call that the producer may reject in its current state. */
  public static Grounds ofRejectedCall(Site site) {
    return Grounds.open(
            GapKind.REJECTED_CALL,
            Doubt.LOSS_AND_DUPLICATE,
            site,
            "The producer can be in a state that does not allow this call, and then it throws.",
            REJECTED)
        .reportedBy("transaction-call-out-of-order");
  }

  /** Returns the gap of a harm that depends on code whose outcome is not known. */
  public static Grounds ofCondition(Doubt doubt, Site condition, String reason) {
    return Grounds.open(GapKind.UNKNOWN_CONDITION, doubt, condition, reason, CONDITIONAL);
  }

  /** Returns the gap of a call at which no failure was tried. */
  public static Grounds ofUnreachedCall(Doubt doubt, Site call) {
    return Grounds.open(
        GapKind.UNREACHED_CALL,
        doubt,
        call,
        "eoslint could not work out when this call runs, so a failure in it was not checked.",
        UNREACHED);
  }

  /** Returns {@code grounds} without the secondary gaps that add nothing. */
  public static Grounds foldedIn(Grounds grounds) {
    List<Gap> gaps = new ArrayList<>();
    for (Gap gap :
        grounds.gaps().stream().sorted(Comparator.comparingInt(SecondaryGaps::rank)).toList()) {
      Optional<Gap> told =
          gaps.stream().filter(it -> rank(gap) >= 0 && it.site().equals(gap.site())).findFirst();
      if (told.isPresent()) {
        gaps.set(gaps.indexOf(told.get()), widened(told.get(), gap.doubt()));
      } else if (!repeatsFinding(gap, grounds) || !isCovered(gap.doubt(), grounds, gaps)) {
        gaps.add(gap);
      }
    }
    return new Grounds(grounds.evidence(), grounds.weaknesses(), grounds.assumptions(), gaps);
  }

  /** Any other gap comes first, with -1. */
  private static int rank(Gap gap) {
    return ORDER.indexOf(gap.kind());
  }

  private static Gap widened(Gap gap, Doubt more) {
    return gap.doubt() == more ? gap : gap.withDoubt(Doubt.LOSS_AND_DUPLICATE);
  }

  private static boolean repeatsFinding(Gap gap, Grounds grounds) {
    return rank(gap) >= 0
        && (grounds.gaps().stream()
                .anyMatch(it -> it.site().equals(gap.site()) && it.kind() == GapKind.FINDING)
            || grounds.weaknesses().stream()
                .anyMatch(it -> it.site().equals(gap.site()) && it.harm() == Harm.LOSS));
  }

  /**
   * Returns whether each harm that {@code doubt} leaves open is shown, or open for another reason.
   */
  private static boolean isCovered(Doubt doubt, Grounds grounds, List<Gap> others) {
    boolean loss =
        grounds.shows(Harm.LOSS) || others.stream().anyMatch(it -> it.doubt() != Doubt.DUPLICATE);
    boolean duplicate =
        grounds.shows(Harm.DUPLICATE)
            || grounds.shows(Harm.REPETITION)
            || others.stream().anyMatch(it -> it.doubt() != Doubt.LOSS);
    return (loss || doubt == Doubt.DUPLICATE) && (duplicate || doubt == Doubt.LOSS);
  }
}
