package dev.eoslint.reports;

import dev.eoslint.analyzer.model.CoverageGap;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Coverage gaps as lines of text, grouped by cause.
 *
 * @param line words one gap without its remedy
 */
record GapLines(List<GapCause> causes, Function<CoverageGap, String> line) {

  /** Past this many, a short list has only the largest cause of each kind. */
  private static final int FEW_CAUSES = 5;

  /** Returns each cause with all its gaps. */
  List<String> all() {
    return causes.stream().flatMap(cause -> block(cause, cause.gaps())).toList();
  }

  /** Returns each cause with a few of its gaps. */
  List<String> examples() {
    return causes.stream().flatMap(cause -> block(cause, cause.examples())).toList();
  }

  /** Returns the main causes with a few of their gaps, and counts the others. */
  List<String> digest() {
    List<String> lines = new ArrayList<>();
    List<GapCause> omitted = new ArrayList<>();
    Set<CoverageGap.Kind> kinds = EnumSet.noneOf(CoverageGap.Kind.class);
    for (GapCause cause : causes) {
      if (kinds.add(cause.kind()) || causes.size() <= FEW_CAUSES) {
        block(cause, cause.examples()).forEach(lines::add);
      } else {
        omitted.add(cause);
      }
    }
    if (!omitted.isEmpty()) {
      int gaps = omitted.stream().mapToInt(cause -> cause.gaps().size()).sum();
      lines.add(
          "Not shown: %s with %s."
              .formatted(
                  Wording.counted(gaps, "gap"), Wording.counted(omitted.size(), "other cause")));
    }
    return lines;
  }

  /** Returns whether {@link #examples} leaves out a gap. */
  boolean examplesOmitSome() {
    return causes.stream().anyMatch(cause -> cause.examples().size() < cause.gaps().size());
  }

  private Stream<String> block(GapCause cause, List<CoverageGap> shown) {
    List<String> lines = new ArrayList<>();
    lines.add("Gap: " + cause.title());
    shown.forEach(gap -> lines.add("  " + line.apply(gap)));
    if (shown.size() < cause.gaps().size()) {
      lines.add("  and " + (cause.gaps().size() - shown.size()) + " more");
    }
    lines.add("  fix: " + Printable.oneLine(cause.remedy()));
    return lines.stream();
  }
}
