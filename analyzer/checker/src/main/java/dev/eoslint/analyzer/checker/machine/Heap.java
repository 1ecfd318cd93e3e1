package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.Operands;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Memory;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the fields of objects in a simulated run. For objects that the program does not
 * create, such as injected beans, each field exists once, whichever object it is read from.
 */
final class Heap {
  private static final Slot INTERRUPTED = new Slot("java.lang.Thread", "interrupted");

  private final Machine machine;
  private final Map<Slot, Val> ambient = new HashMap<>();
  private final Map<Integer, Map<String, Long>> changes = new HashMap<>();
  private final Map<Integer, Integer> hashesOfChanges = new HashMap<>();
  private final Set<Val> drained = Collections.newSetFromMap(new IdentityHashMap<>());
  private final IdentityHashMap<Val, Slot> signals = new IdentityHashMap<>();

  private final Map<String, Val> assignedToRecord = new HashMap<>();
  private final Map<Val, Site> stored = new HashMap<>();

  /**
   * The constants that the code has stored over data or loaded from a row, by the name of their
   * field.
   */
  private final Map<String, Val> statuses = new HashMap<>();

  Heap(Machine machine) {
    this.machine = machine;
  }

  Val read(Val owner, Op.Field field) {
    Slot slot = field.slot();
    Optional<Val> ofData = ofData(owner, slot);
    if (ofData.isPresent()) {
      return ofData.get();
    }
    Map<Slot, Val> fields = fieldsOf(owner, slot);
    Memory memory = machine.program.code().memory().get(slot);
    Val value = fields.get(slot);
    if (value == null) {
      value = initial(field, memory);
      if (memory != null) {
        fields.put(slot, value);
      }
    }
    if (memory != null && memory.sharing() == Memory.Sharing.DRAINED) {
      drained.add(value);
    } else if (memory != null && memory.sharing() == Memory.Sharing.SIGNAL) {
      if (Values.flag(value).isPresent()) {
        signals.put(value, slot);
      } else if (stops(slot)) {
        value = Operands.not(value);
        fields.put(slot, value);
      }
    }
    return value;
  }

  private Optional<Val> ofData(Val owner, Slot slot) {
    if (owner instanceof Aggregate array && slot.name().equals("length")) {
      return Optional.of(Val.Num.size(array.elements().size()));
    } else if (owner instanceof Val.Offset) {
      return Optional.of(owner);
    } else if (owner instanceof Data data && machine.loadedRows.isLoaded(data)) {
      Val column = machine.loadedRows.column(data, slot);
      noteStatus(slot, column);
      return Optional.of(column);
    } else if (owner instanceof Data part
        && machine.loadedRows.columnOfPart(part, slot).isPresent()) {
      return machine.loadedRows.columnOfPart(part, slot);
    }
    boolean ambientOwner =
        owner instanceof Instance
            || owner.equals(Val.NULL)
            || (owner instanceof Data data && data.records() == 0 && !data.is(Data.OPAQUE));
    return ambientOwner ? Optional.empty() : Optional.of(Data.select(owner, slot.name()));
  }

  private Val initial(Op.Field field, @Nullable Memory memory) {
    Data unknown = new Data(0, 0, 0, field.slot().hashCode());
    if (memory == null) {
      return field.known() == null ? unknown : Evaluator.valueOf(field.known());
    } else if (memory.sharing() == Memory.Sharing.FILLED) {
      return Values.filledElsewhere(unknown);
    } else if (memory.initial() == null) {
      return memory.sharing() == Memory.Sharing.SIGNAL ? unknown.with(Data.SIGNAL) : unknown;
    }
    return machine.evaluator.evaluate(
        memory.initial(), new Activation(new HashMap<>(), Val.NULL, false));
  }

  private Map<Slot, Val> fieldsOf(Val owner, Slot slot) {
    for (Val each = owner; each instanceof Instance object; each = object.outer) {
      if (object.types.contains(slot.owner()) || object.fields.containsKey(slot)) {
        return object.fields;
      }
    }
    return ambient;
  }

  /** Returns a hash of what the code has assigned to the fields of the data of {@code records}. */
  int changesFor(int records) {
    return hashesOfChanges.getOrDefault(records, 0);
  }

  private void noteChange(int records, String field, long symbol) {
    Long before = changes.computeIfAbsent(records, first -> new HashMap<>()).put(field, symbol);
    int replaced = before == null ? 0 : Map.entry(field, before).hashCode();
    hashesOfChanges.merge(records, Map.entry(field, symbol).hashCode() - replaced, Integer::sum);
  }

  /** Notes a value that the code puts into the payload that it has received. */
  void assignToRecord(String field, Val value) {
    assignedToRecord.put(field, value);
  }

  Collection<Val> assignedToRecord() {
    return assignedToRecord.values();
  }

  void write(Val owner, Slot slot, Val value) {
    if (owner instanceof Data data && data.records() != 0) {
      machine.loadedRows.noteChange(data);
      machine.loadedRows.setColumnOfPart(data, slot, value);
      noteChange(data.records(), slot.name(), Data.of("", value).symbol());
      if ((data.fields() & Data.WHOLE) != 0) {
        assignToRecord(slot.name(), value);
      }
    }
    if (owner instanceof Data data && machine.loadedRows.isLoaded(data)) {
      machine.loadedRows.setColumn(data, slot, value);
    } else if (ofData(owner, slot).isEmpty()) {
      Val before = fieldsOf(owner, slot).put(slot, value);
      if (before instanceof Data data && data.records() != 0) {
        noteStatus(slot, value);
      }
    }
  }

  private void noteStatus(Slot field, Val value) {
    if (value instanceof Val.Literal && !value.equals(Val.NULL)) {
      statuses.put(field.name(), value);
    }
  }

  /**
   * Returns whether an object carries a status between a domain object and its row, as their
   * builders do.
   */
  boolean carriesStatus(Val value) {
    return !statuses.isEmpty()
        && value instanceof Instance object
        && object.fields.entrySet().stream()
            .anyMatch(field -> field.getValue().equals(statuses.get(field.getKey().name())));
  }

  /** Returns whether a field holds more than a cache of what no record bears on. */
  boolean remembers() {
    return machine.program.code().memory().keySet().stream()
        .filter(ambient::containsKey)
        .map(ambient::get)
        .anyMatch(value ->
            value instanceof Val.Num
                || (value instanceof Val.Literal && !value.equals(Val.NULL))
                || !Outlines.isData(value)
                || Data.of("", value).records() != 0);
  }

  /** Returns whether code outside the program takes the elements out of {@code collection}. */
  boolean isDrained(Val collection) {
    return drained.contains(collection);
  }

  /** Lets another thread set an atomic stop flag just before the code asks for it. */
  void beforeRead(Val atomic) {
    Slot slot = signals.get(atomic);
    if (slot != null && stops(slot)) {
      Values.flag(atomic).ifPresent(cell -> cell.set(Operands.not(cell.get())));
    }
  }

  Val isInterrupted() {
    if (stops(INTERRUPTED)) {
      interrupt();
    }
    return ambient.getOrDefault(INTERRUPTED, Val.FALSE);
  }

  void interrupt() {
    ambient.put(INTERRUPTED, Val.TRUE);
  }

  /** A container stops its listeners between records, so only a poll loop sees a shutdown. */
  private boolean stops(Slot signal) {
    int records = machine.thread.records;
    boolean stops =
        machine.program.container().isEmpty()
            && machine.strikes(new Fault(Fault.Kind.SHUTDOWN, null, records, signal.name()));
    if (stops) {
      machine.log(RunEvent.Kind.STOPPED, machine.consumer.lastPoll(), 0);
    }
    return stops;
  }

  /**
   * Notes where an element goes into a collection. A map is later asked for the key of its entry.
   */
  void noteStored(Val element, Site call) {
    stored.put(Values.keyOf(element), call);
  }

  /** Returns where {@code key} was last put into a collection. */
  Optional<Site> storedAt(Val key) {
    return Optional.ofNullable(stored.get(key));
  }
}
