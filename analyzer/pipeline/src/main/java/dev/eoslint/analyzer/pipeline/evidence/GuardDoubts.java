package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Doubts the guards that stop a retry in the search, but need not stop a real one. The search gives
 * each record a row of its own, and takes every key to hold.
 */
record GuardDoubts(FlowCode code) {

  /** Returns a gap if each guard of an effect is in doubt. */
  Grounds of(Effect effect) {
    List<IdempotencyEvidence> guards =
        effect.evidence().stream().filter(IdempotencyEvidence::accepted).toList();
    if (guards.isEmpty()
        || code.onlyProduces()
        || effect.grounds().isPresent()
        || guards.stream().anyMatch(guard -> doubtOf(guard).isEmpty())) {
      return Grounds.NONE;
    }
    IdempotencyEvidence guard = guards.getFirst();
    return Grounds.open(
        Grounds.Doubt.DUPLICATE,
        effect.site(),
        "A retry may repeat '%s' in spite of %s: %s."
            .formatted(effect.call(), guard.site().briefly(), doubtOf(guard).orElseThrow()),
        "Store the id of each event under a unique key with the write, and check for it first.");
  }

  private Optional<String> doubtOf(IdempotencyEvidence guard) {
    if (guard.kind() == IdempotencyEvidence.Kind.REPLACEMENT && guard.grounds().isEmpty()) {
      return Optional.of(
          "the delete may leave rows of the first attempt, or the new rows may depend on them");
    } else if (remembersOneRecord(guard.site()) && new TransactionSize(code).isOfSeveralRecords()) {
      return Optional.of(
          "the check only remembers the last record, and a retry repeats the whole batch");
    }
    return code.trace().meanings().doubtOfGuard(guard.site());
  }

  /** Returns whether a check tests for equality a column that the processing may overwrite. */
  private boolean remembersOneRecord(Site check) {
    CallMeanings meanings = code.trace().meanings();
    Set<String> columns = meanings.equatedColumnsOf(check);
    return !columns.isEmpty()
        && meanings
            .accesses()
            .filter(place -> place.site().equals(check))
            .flatMap(place -> meanings.checkAt(place).stream())
            .map(Step.Check::marks)
            .anyMatch(marks -> marks.isEmpty() || !Collections.disjoint(marks, columns));
  }
}
