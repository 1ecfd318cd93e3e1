package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.List;
import java.util.Optional;

/**
 * Finds where a listener uses a value as the key of a row that earlier records have left. Such a
 * value names that row, and so many records can have it.
 */
record RowKeys(FlowCode code, List<DatabaseAccess> accesses) {

  /** Returns the parts of the values by which an access finds rows. */
  static List<IdPart> of(DatabaseAccess access, FlowCode code) {
    return IdPart.of(
        code.trace()
            .meanings()
            .keysAt(access.at().place())
            .orElseGet(() -> argumentsOf(access, code)));
  }

  private static List<AbstractValue> argumentsOf(DatabaseAccess access, FlowCode code) {
    return code.trace().calls().at(access.at().place()).map(RowKeys::argumentsOf).orElse(List.of());
  }

  private static List<AbstractValue> argumentsOf(Call call) {
    return call.operands()
        .subList(call.operands().size() - call.arguments(), call.operands().size());
  }

  /** Returns an access that finds a row by this value, unless the row is the record's own. */
  Optional<DatabaseAccess> findingBy(IdPart value) {
    return accesses.stream()
        .filter(access -> of(access, code).stream().anyMatch(value::isSameAs))
        .filter(access -> !followsInsert(access) && !isDuplicateCheck(access))
        .findFirst();
  }

  /** Returns whether the listener has certainly added a row to the table before this access. */
  private boolean followsInsert(DatabaseAccess access) {
    return writesBeside(access).stream()
        .anyMatch(write ->
            inserts(write)
                && write.at().precedes(access.at())
                && access.at().frame().conditions().containsAll(write.at().frame().conditions()));
  }

  /** Returns whether the listener looks into a table to which it only adds rows. */
  private boolean isDuplicateCheck(DatabaseAccess access) {
    List<DatabaseAccess> writes = writesBeside(access);
    return !access.writes()
        && !writes.isEmpty()
        && writes.stream().allMatch(write -> inserts(write) || followsInsert(write));
  }

  private List<DatabaseAccess> writesBeside(DatabaseAccess access) {
    return accesses.stream()
        .filter(other -> other.writes() && other.store().equals(access.store()))
        .toList();
  }

  /**
   * Returns whether it is a statement without keys, or the save of an entity that is not loaded.
   */
  private boolean inserts(DatabaseAccess write) {
    return code.trace()
        .meanings()
        .keysAt(write.at().place())
        .map(List::isEmpty)
        .orElseGet(() ->
            !write.client().isEmpty()
                && argumentsOf(write, code).stream()
                    .flatMap(entity -> entity.alternatives().stream())
                    .noneMatch(entity -> entity.reply().isPresent()));
  }
}
