package dev.eoslint.analyzer.fix;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The edits of one change.
 *
 * @param risk why they are unsafe; empty if they are not
 */
record Patch(List<TextEdit> edits, Optional<String> risk) {

  static Patch of(TextEdit edit) {
    return of(List.of(edit));
  }

  static Patch of(List<TextEdit> edits) {
    return new Patch(edits, Optional.empty());
  }

  Patch with(List<TextEdit> more) {
    return new Patch(Stream.concat(edits.stream(), more.stream()).toList(), risk);
  }

  /** The first risk that is found is the one that is told. */
  Patch withRisk(Optional<String> further) {
    return new Patch(edits, risk.or(() -> further));
  }

  Patch riskyIf(boolean condition, String reason) {
    return condition ? withRisk(Optional.of(reason)) : this;
  }
}
