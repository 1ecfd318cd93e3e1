package dev.eoslint.reports;

import dev.eoslint.analyzer.model.CoverageGap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Coverage gaps as lines of text, grouped by cause.
 *
 * @param line words one gap without its remedy
 */
record GapLines(List<GapCause> causes, Function<CoverageGap, String> line) {

  /** Returns each cause with all its gaps. */
  List<String> all() {
    return causes.stream().flatMap(cause -> block(cause, cause.gaps())).toList();
  }

  /** Returns each cause with a few of its gaps. */
  List<String> examples() {
    return causes.stream().flatMap(cause -> block(cause, cause.examples())).toList();
  }

  /** Returns whether {@link #examples} leaves out a gap. */
  boolean examplesOmitSome() {
    return causes.stream().anyMatch(cause -> cause.examples().size() < cause.gaps().size());
  }

  private Stream<String> block(GapCause cause, List<CoverageGap> shown) {
    List<String> lines = new ArrayList<>();
    lines.add("Not checked: " + cause.title());
    shown.forEach(gap -> lines.add("  " + line.apply(gap)));
    if (shown.size() < cause.gaps().size()) {
      lines.add("  and " + (cause.gaps().size() - shown.size()) + " more");
    }
    lines.add("  fix: " + Printable.oneLine(cause.remedy()));
    return lines.stream();
  }
}
