package dev.eoslint.lsp;

import dev.eoslint.analyzer.fix.TextEdit;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * A run of a few rules on the editor's exact texts, for fixes that no pass has ready.
 *
 * @param fixAll the edit of {@link FixAll}, if it was asked for and changes anything
 */
record Recheck(Analysis analysis, Optional<TextEdit> fixAll) {

  /** What to run it for. */
  record Request(ProjectScope scope, Path file, Set<String> rules, boolean fixAll) {}
}
