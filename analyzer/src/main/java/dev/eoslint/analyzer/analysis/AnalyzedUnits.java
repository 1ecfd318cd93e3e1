package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;

/**
 * The facts of the units, with the libraries that they were found to need.
 *
 * @param withLibraries the sources and the files of those libraries
 * @param gaps the jars that could not be read
 */
record AnalyzedUnits(List<UnitFacts> units, SourceTree withLibraries, List<CoverageGap> gaps) {
  /** An SDK, the client that it wraps, and what that one uses. */
  private static final int MAX_ROUNDS = 3;

  /**
   * Only the analysis shows which libraries get records, so it runs again when it has found some.
   */
  static AnalyzedUnits of(
      Workspace workspace, SourceTree sources, List<SourceFile> reported, ReadOptions options) {
    try (LibraryReading jars =
        new LibraryReading(
            options.classPaths(),
            options.cache().jars,
            sources,
            workspace.modules(),
            workspace.files(),
            reported)) {
      UnitCache cache = options.cache().units;
      List<UnitFacts> units =
          new Scheduler(jars.classPaths().isEmpty() ? workspace : workspace.with(jars), cache)
              .factsFor(reported);
      for (int round = 0; round < MAX_ROUNDS && jars.addRecipients(units); round++) {
        cache = cache.nextRound();
        List<UnitFacts> deeper = new Scheduler(workspace.with(jars), cache).factsFor(reported);
        // A library that uses up the budget would hide the application's own code after it.
        if (exhausted(deeper) > exhausted(units)) {
          break;
        }
        units = deeper;
      }
      return new AnalyzedUnits(units, jars.tree(), jars.gaps());
    }
  }

  private static long exhausted(List<UnitFacts> units) {
    return units.stream()
        .flatMap(unit -> unit.gaps().stream())
        .filter(
            gap ->
                gap.kind() == CoverageGap.Kind.BUDGET_EXHAUSTED && gap.site().library().isEmpty())
        .count();
  }
}
