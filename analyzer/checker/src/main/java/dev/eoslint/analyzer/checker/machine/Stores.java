package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.machine.Durable.Row;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Change;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Simulates calls to systems outside Kafka, such as databases and HTTP services. It injects their
 * faults, and records what they write, either at once or in the open database transaction.
 */
final class Stores {

  private final Machine machine;

  private final Map<Durable.Key, Set<Insertion>> insertedInDelivery = new HashMap<>();
  private final Set<Step> deletedInDelivery = new HashSet<>();
  private final Set<Step> guardedInDelivery = new HashSet<>();

  /** The records that a lookup or a unique insert has checked since their delivery. */
  private int checkedInDelivery;

  private int deliveries;
  private Val requestKey = Val.NULL;

  Stores(Machine machine) {
    this.machine = machine;
  }

  /** Returns whether an access returns a future before its work is done. */
  static boolean returnsFuture(LibraryCall call) {
    return Guess.ASYNC_METHOD.matches(call.method())
        || LibraryName.ASYNC_CLIENT.matches(call.op().type());
  }

  void keyNextRequest(Val key) {
    requestKey = key;
  }

  Val access(Step.Access access, Step step, LibraryCall call) {
    Optional<Jdbc.Statement> statement = machine.jdbc.statementOf(call);
    Optional<Transaction> transaction =
        statement
            .map(known -> known.connection.transaction)
            .or(() ->
                access.relational()
                    ? machine.thread.innermost(AroundAdvice.Resource.DATABASE, access.database())
                    : Optional.empty());
    List<List<Val>> rows = RowOperands.of(statement, call);
    Data all = Data.at(step.site());
    for (List<Val> row : rows) {
      for (Val operand : row) {
        all = all.and(operand);
      }
    }
    int records =
        rows.size() > 1 || call.method().endsWith("Batch") ? all.records() : machine.recordsOf(all);
    machine.run.operands.put(
        List.of(step, records), all.symbol() + machine.heap.changesFor(records));
    try {
      machine.mayThrow(Fault.Kind.THROWS, step, records, access.failures());
    } catch (Thrown outage) {
      transaction.ifPresent(open -> open.doomed |= access.marksRollbackOnly());
      throw outage;
    }
    if (access.relational() && (call.method().equals("delete") || call.method().equals("remove"))) {
      machine.missingRows.use(call.argument(0), "IllegalArgumentException");
    }
    if (access.returnsStatus()
        && machine.strikes(new Fault(Fault.Kind.ERROR_STATUS, step, records, ""))) {
      machine.log(RunEvent.Kind.FAILED, step, records, RunEvent.Detail.QUIETLY);
      return new Response(false, all);
    }
    Data operands = all.withRecords(records);
    if (access.relational() && machine.scenario.faults().isEmpty() && !machine.scenario.restart()) {
      transaction
          .map(open -> open.visits)
          .orElse(machine.run.visits)
          .add(new Visit(step, operands, deliveries, machine.thread.isInLoopOverParts));
    }
    if ((access.check() != null && access.check().guards())
        || (access.write() != null && access.write().change() == Change.INSERT_UNIQUE)) {
      checkedInDelivery |= records;
    }
    Optional<Val> marks = machine.lookups.marksAmong(access, step, call, seenBy(transaction));
    if (marks.isPresent()) {
      return marks.get();
    }
    Val result =
        access.check() == null
            ? operands
            : machine.lookups.check(
                access.check(), step, call, operands, rows, seenBy(transaction));
    if (step.isWork()) {
      Step.Write write = access.write();
      if (write != null) {
        requireRow(write, step, operands, transaction);
        result =
            resultOf(
                write,
                step,
                access.check() == null ? operands.without(Data.STALE) : result,
                operands,
                seenBy(transaction));
      } else if (access.check() == null) {
        result = operands.without(Data.STALE);
      }
      write(access, step, call, operands, rows, transaction);
      if (transaction.isEmpty() && !access.failures().isEmpty()) {
        machine.mayThrow(
            Fault.Kind.THROWS_AFTER_EFFECT, step, records, access.failures().subList(0, 1));
      }
    }
    return access.returnsStatus() ? new Response(true, operands) : result;
  }

  /** Throws if a write needs its row, and an earlier one has deleted that. */
  private void requireRow(
      Step.Write write, Step step, Data key, Optional<Transaction> transaction) {
    Optional<String> exception = write.details().ifMissing();
    if (exception.isPresent()
        && machine
            .lookups
            .find(
                write.store(),
                key,
                step,
                seenBy(transaction),
                row -> row.change() == Change.DELETE && row.write().equals(step.site()))
            .isPresent()
        && deletedInDelivery.stream().noneMatch(step::equals)) {
      transaction.ifPresent(open -> open.doomed = true);
      throw new Thrown(missingRow(exception.get()));
    }
    exception.ifPresent(any -> deletedInDelivery.add(step));
  }

  /** Returns Spring's exception of this name for a row or key that is not there. */
  static Failure missingRow(String exception) {
    List<String> types = new ArrayList<>(List.of(exception));
    types.addAll(Exceptions.lineage("DataAccessException"));
    return new Failure(types, Val.NULL);
  }

  private Val resultOf(Step.Write write, Step step, Val answer, Data operands, Durable state) {
    WriteDetails details = write.details();
    // A call such as getAndDelete is a lookup too, whose answer is known.
    boolean looksUp =
        step.action() instanceof Step.Access access
            && access.check() != null
            && !access.check().claims();
    if (looksUp || details.answers().equals(WriteDetails.NONE.answers())) {
      return answer;
    }
    boolean again = !machine.lookups.columnsSeenBy(step, write.store(), operands, state).isEmpty();
    Val result =
        new WriteResult(
                write.store(), details.answers(), answer, operands.without(Data.STALE), again)
            .value();
    return result instanceof Data row && row.is(Data.NO) && !row.is(Data.SCALAR)
        ? machine.missingRows.missed(write.store(), row)
        : result;
  }

  private Durable seenBy(Optional<Transaction> transaction) {
    return transaction.map(open -> open.over(machine.durable)).orElse(machine.durable);
  }

  private void write(
      Step.Access access,
      Step step,
      LibraryCall call,
      Data operands,
      List<List<Val>> rows,
      Optional<Transaction> transaction) {
    List<UnaryOperator<Durable>> changes = new ArrayList<>();
    Step.Write write =
        access.write() == null ? machine.loadedRows.savedAgain(rows) : access.write();
    if (!machine.loadedRows.isAmong(rows)) {
      machine.lookups.noteInsert(access, step, write);
    }
    for (Rec record : machine.scenario.input().among(operands.records())) {
      if (write != null && !machine.lookups.isOfCopy(operands)) {
        machine.missingRows.noteWrite(write.store());
        boolean overwrites =
            write.bySetter()
                || write.change() == Change.UPDATE
                || write.change() == Change.AMOUNT
                || machine.loadedRows.isAmong(rows);
        Map<String, Val> columns = columnsOf(write, record, rows);
        if (write.change() != Change.AMOUNT) {
          changes.add(rowOf(write, step, record, operands, columns, seenBy(transaction)));
        }
        changes.add(
            StoredColumns.writing(
                write,
                step.site(),
                record.index(),
                assignedBy(write, columns, rows),
                overwrites,
                machine.recalledValues.givenBy(write.details().placeholders(), call)));
      }
    }
    for (List<Val> row : rows) {
      Optional<Val.Partition> partition = RowOperands.among(row, Val.Partition.class);
      Optional<Val.Offset> offset = RowOperands.among(row, Val.Offset.class);
      if (partition.isPresent() && offset.isPresent()) {
        changes.add(state -> state.storing(partition.get().number(), offset.get().value()));
      }
    }
    Data key = Data.of("", requestKey);
    if (machine.lookups.changesOnRetry(key)
        || (write != null
            && write.change() == Change.INSERT_UNIQUE
            && machine.lookups.changesOnRetry(operands))) {
      machine.doubt(step.site(), Run.Doubt.KEY_OF_COPY);
    }
    if ((access.repetition() == Step.Repetition.KEYED || machine.lookups.changesOnRetry(key))
        && isShared(key, operands)) {
      machine.log(RunEvent.Kind.KEY_SHARED, step, operands.records(), RunEvent.Detail.NONE);
    }
    if (access.repetition() == Step.Repetition.KEYED
        && key.records() != 0
        && Integer.bitCount(operands.records()) > 1) {
      machine.doubt(step.site(), Run.Doubt.KEY_OF_BATCH);
    }
    if (access.repetition() == Step.Repetition.ADDS && isGuardedByOtherRecord(step, operands)) {
      machine.doubt(step.site(), Run.Doubt.KEY_OF_BATCH);
    }
    requestKey = Val.NULL;
    if (transaction.isPresent()) {
      changes.forEach(transaction.get()::add);
      RowOperands.rounds(operands, rows)
          .forEach(records -> transaction.get().add(step, records, machine));
    } else {
      changes.forEach(change -> machine.durable = change.apply(machine.durable));
      RowOperands.rounds(operands, rows)
          .forEach(records -> machine.done(step, records, machine.thread.handlers > 0));
    }
  }

  /**
   * Returns whether a write that has followed the duplicate check of one record is also made for a
   * record of the batch that has had none.
   */
  private boolean isGuardedByOtherRecord(Step write, Data operands) {
    if ((operands.records() & checkedInDelivery) != 0) {
      guardedInDelivery.add(write);
    }
    return guardedInDelivery.contains(write) && (operands.records() & ~checkedInDelivery) != 0;
  }

  /**
   * Returns whether different requests get the same idempotency key. An offset recurs in every
   * partition, and the id of a record is the same for all its elements. Nor does the id of one
   * record identify a batch, which can have other bounds when it is redelivered.
   */
  private boolean isShared(Data key, Data operands) {
    return (key.fields() == Data.OFFSET && machine.scenario.input().end(1) > 0)
        || key.fields() == Data.PARTITION
        || (key.records() != 0 && (operands.records() & ~key.records()) != 0)
        || (key.records() != 0
            && machine.thread.standsForMany
            && !key.is(Data.NUMBERED)
            && (operands.fields() & ~key.fields() & Data.ELEMENT) != 0);
  }

  /**
   * Returns the fields of the entity that a write is given, or that the code has loaded from its
   * store.
   */
  private Map<String, Val> columnsOf(Step.Write write, Rec record, List<List<Val>> rows) {
    Map<String, Val> columns =
        machine.loadedRows.columnsAt(new Durable.Key(write.store(), record.index()));
    machine.run.fieldsWalked += columns.size();
    entityOf(record, rows)
        .ifPresent(entity -> {
          machine.run.storedTypes.add(entity.type());
          entity.fields.forEach((slot, value) -> columns.put(slot.name(), value));
        });
    columns
        .values()
        .removeIf(value ->
            !(value instanceof Data
                || value instanceof Rec
                || value instanceof Val.Literal
                || value instanceof Val.Num
                || value instanceof Val.Offset));
    return columns;
  }

  /** Returns the entity that a write is given, or the one among several that is for this record. */
  private static Optional<Instance> entityOf(Rec record, List<List<Val>> rows) {
    return rows.stream()
        .flatMap(List::stream)
        .flatMap(
            operand -> operand instanceof Aggregate all ? all.elements().stream() : Stream.empty())
        .filter(
            each -> each instanceof Instance && Data.of("", each).records() == 1 << record.index())
        .map(Instance.class::cast)
        .findFirst()
        .or(() -> entityIn(rows));
  }

  private static Optional<Instance> entityIn(List<List<Val>> rows) {
    return rows.stream().findFirst().flatMap(row -> RowOperands.among(row, Instance.class));
  }

  /**
   * Returns the fields that a write stores. Those of an object that was not followed may be any.
   */
  private Map<String, Val> assignedBy(
      Step.Write write, Map<String, Val> columns, List<List<Val>> rows) {
    if (!write.details().columns().isEmpty() || write.change() == Change.DELETE) {
      return Map.of();
    }
    return write.bySetter() || entityIn(rows).isPresent() || machine.loadedRows.isAmong(rows)
        ? columns
        : Map.of(WriteDetails.ANY_COLUMN, Data.named("row"));
  }

  private UnaryOperator<Durable> rowOf(
      Step.Write write,
      Step step,
      Rec record,
      Data operands,
      Map<String, Val> columns,
      Durable state) {
    Durable.Key key = new Durable.Key(write.store(), record.index());
    Row before = state.rows().get(key);
    if (before != null
        || write.change() == Change.INSERT_UNIQUE
        || machine.run.rowsRead.contains(key)) {
      // The row may be a mark, by which a handler or a retry can tell how far the work has got.
      machine.startSection();
    }
    Set<Insertion> insertions = new HashSet<>(before == null ? Set.of() : before.insertions());
    if (write.change() == Change.INSERT_UNIQUE || write.change() == Change.PUT) {
      Insertion insertion = Insertion.of(step, columns);
      if (write.change() == Change.INSERT_UNIQUE) {
        Durable met = write.details().overtakesDeletes() ? machine.durable : state;
        rejectDuplicate(write, insertion, key, operands, met);
      }
      insertions.add(insertion);
    }
    Change change =
        before != null && before.change() != Change.DELETE && write.change() == Change.UPDATE
            ? before.change()
            : write.change();
    Set<String> affixes = new HashSet<>(Affixes.of(operands));
    if (before != null) {
      affixes.addAll(before.affixes());
    }
    Row row =
        new Row(
            change,
            operands.fields() | (before == null ? 0 : before.fields()),
            affixes,
            columns,
            step.site(),
            insertions);
    return durable -> durable.writing(key, row);
  }

  /** Two inserts of one delivery are of different rows, or no delivery could ever succeed. */
  private void rejectDuplicate(
      Step.Write write, Insertion insertion, Durable.Key key, Data operands, Durable state) {
    Set<Insertion> siblings = insertedInDelivery.computeIfAbsent(key, first -> new HashSet<>());
    siblings.add(insertion);
    Predicate<Row> sameRow =
        row ->
            row.insertions().isEmpty()
                || row.insertions().contains(insertion)
                || !siblings.containsAll(row.insertions());
    if (machine
        .lookups
        .find(
            key.store(), operands.withRecords(1 << key.record()), insertion.call(), state, sameRow)
        .filter(row -> row.change() != Change.DELETE)
        .isPresent()) {
      throw new Thrown(new Failure(write.ifDuplicate(), Val.NULL));
    }
  }

  void noteDelivery(int records) {
    deliveries++;
    checkedInDelivery &= ~records;
    guardedInDelivery.clear();
    deletedInDelivery.clear();
    insertedInDelivery.keySet().removeIf(key -> (records & (1 << key.record())) != 0);
  }
}
