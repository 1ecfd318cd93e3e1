package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Knows the code that the analysis has not reached, or has left before its end. */
final class LostCode {
  private final List<Lost> unreached = new ArrayList<>();
  private final List<Lost> cutShort = new ArrayList<>();

  private record Lost(Site code, CoverageGap cause) {}

  LostCode(List<Flow> flows, List<CoverageGap> gaps) {
    for (CoverageGap gap : gaps) {
      if (gap.kind() == CoverageGap.Kind.UNREACHED_CODE) {
        unreached.add(new Lost(gap.site(), gap));
      } else if (gap.kind() == CoverageGap.Kind.BUDGET_EXHAUSTED
          || gap.kind() == CoverageGap.Kind.INTERNAL_ERROR) {
        flows.stream()
            .filter(
                flow -> flow.grounds().gaps().stream().anyMatch(it -> it.site().equals(gap.site())))
            .flatMap(flow ->
                Stream.concat(Stream.of(flow.origin().declaration()), flow.reached().stream()))
            .forEach(code -> cutShort.add(new Lost(code, gap)));
      }
    }
  }

  /** Returns the gap that says why a place was not followed, or not to the end of its pipeline. */
  Optional<CoverageGap> causeAt(Site place) {
    return Stream.concat(cutShort.stream(), unreached.stream())
        .filter(lost -> lost.code().contains(place))
        .map(Lost::cause)
        .findFirst();
  }

  /**
   * Returns whether an item says that a transaction has no effect, though not all of it has run.
   */
  boolean disputes(CheckedItem item) {
    return item.grounds().equals(Optional.of(PassGrounds.OfCall.NO_EFFECT))
        && cutShort.stream().anyMatch(lost -> lost.code().contains(item.site()));
  }
}
