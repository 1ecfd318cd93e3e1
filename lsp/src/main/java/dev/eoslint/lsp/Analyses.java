package dev.eoslint.lsp;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What is known of each project in the workspace. */
record Analyses(List<Findings> all) {

  static final Analyses NONE = new Analyses(List.of());

  /** Returns whether a file is a source of the last pass, or may be one of the first. */
  boolean mayHaveRead(Path file) {
    return DiskState.bearsOnRuns(file)
        && (all.isEmpty()
            || all.stream()
                .map(Findings::newest)
                .anyMatch(last -> last.isEmpty() || last.get().sourceAt(file).isPresent()));
  }

  /** Returns the findings that cover a file: of nested workspace folders, the innermost's. */
  Optional<Findings> of(Path file) {
    return all.stream()
        .filter(each -> each.scope().depthAround(file) >= 0)
        .max(Comparator.comparingInt(each -> each.scope().depthAround(file)));
  }
}
