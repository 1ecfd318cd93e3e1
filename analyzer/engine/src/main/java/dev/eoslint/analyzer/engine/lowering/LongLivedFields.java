package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Memory;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.engine.lowering.FieldUses.Use;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mutable fields of long-lived objects that a pipeline uses, such as a buffer or a stop
 * flag, which the model checker must keep between records. For each, it determines the initial
 * value, and whether code outside the pipeline sets or drains it.
 */
final class LongLivedFields {
  private final Session session;
  private final LongLivedTypes longLived;
  private final InitialValues initials;
  private final Set<Slot> mentioned = new LinkedHashSet<>();
  private final Set<Slot> passedOn = new HashSet<>();
  private final Set<Slot> mutated = new HashSet<>();

  /** The assignments and calls that the program holds. */
  private final Set<Site> sites = new HashSet<>();

  private final Map<Slot, List<Site>> stores = new HashMap<>();

  LongLivedFields(Session session, LongLivedTypes longLived, List<Op> program) {
    this.session = session;
    this.longLived = longLived;
    this.initials = new InitialValues(session);
    program.forEach(this::note);
  }

  private void note(Op op) {
    if (op instanceof Op.Field field) {
      mentioned.add(field.slot());
    } else if (op instanceof Op.Assign assign) {
      sites.add(assign.site());
      slotOf(assign.target())
          .ifPresent(
              slot -> stores.computeIfAbsent(slot, none -> new ArrayList<>()).add(assign.site()));
      slotOf(assign.value()).ifPresent(passedOn::add);
    } else if (op instanceof Op.Call call) {
      sites.add(call.site());
      slotOf(call.receiver()).filter(slot -> LibraryHints.mutates(call)).ifPresent(mutated::add);
      pass(call.arguments());
    } else if (op instanceof Op.Invoke invoke) {
      pass(invoke.arguments());
    } else if (op instanceof Op.New creation) {
      pass(creation.arguments());
    } else if (op instanceof Op.Exit exit) {
      pass(List.of(exit.value()));
    }
  }

  private void pass(List<Op> values) {
    values.forEach(value -> slotOf(value).ifPresent(passedOn::add));
  }

  private static Optional<Slot> slotOf(@Nullable Op op) {
    return op instanceof Op.Field field ? Optional.of(field.slot()) : Optional.empty();
  }

  Map<Slot, Memory> bySlot() {
    Map<Slot, Memory> found = new LinkedHashMap<>();
    for (Slot slot : mentioned) {
      Optional.ofNullable(session.fields.get(slot))
          .filter(longLived::holds)
          .flatMap(field -> memory(slot, field))
          .ifPresent(memory -> found.put(slot, memory));
    }
    return Collections.unmodifiableMap(found);
  }

  private Optional<Memory> memory(Slot slot, FieldSymbol field) {
    Optional<Op> memoized = initials.memoized(field);
    if (memoized.isPresent()) {
      // Code outside the program may fill what it gets from the supplier.
      return memoized
          .filter(any -> FieldUses.of(field).stream().allMatch(use -> sites.contains(use.site())))
          .map(holder -> new Memory(holder, Memory.Sharing.NONE));
    }
    JavaType type = field.type();
    boolean flag =
        type.simpleName().equalsIgnoreCase("boolean") || type.simpleName().equals("AtomicBoolean");
    boolean container =
        LibraryTypes.isCollection(type.name()) || LibraryTypes.isAtomic(type.name());
    if (!flag && !container && !stores.containsKey(slot) && !mutated.contains(slot)) {
      return Optional.empty();
    }
    List<Use> uses = FieldUses.of(field);
    List<Use> outside = uses.stream().filter(use -> !sites.contains(use.site())).toList();
    boolean changed = mutated.contains(slot) || isAssigned(slot, field, uses);
    Optional<Op> initial = initials.of(field, uses, outside);
    if (flag && isSignal(field, outside, changed)) {
      return Optional.of(new Memory(changed ? initial.orElse(null) : null, Memory.Sharing.SIGNAL));
    } else if (container && isDrained(type, uses, outside)) {
      Op empty = initial.or(() -> InitialValues.empty(field)).orElse(null);
      return Optional.of(new Memory(empty, Memory.Sharing.DRAINED));
    } else if (container && isFilled(type, uses, outside)) {
      return Optional.of(new Memory(null, Memory.Sharing.FILLED));
    }
    boolean lent = passedOn.contains(slot) && initial.filter(Op.Call.class::isInstance).isPresent();
    if (mutated.contains(slot) && outside.stream().noneMatch(LongLivedFields::adds)) {
      initial =
          initial
              .or(() -> InitialValues.empty(field))
              .or(() -> InitialValues.emptyArray(field, uses));
    }
    return changed || lent
        ? Optional.of(new Memory(initial.orElse(null), Memory.Sharing.NONE))
        : Optional.empty();
  }

  /** What a constructor stores makes the object, and does not change it. */
  private boolean isAssigned(Slot slot, FieldSymbol field, List<Use> uses) {
    return stores.getOrDefault(slot, List.of()).stream()
        .filter(site -> !site.equals(field.declaration().site()))
        .anyMatch(
            site -> uses.stream().noneMatch(use -> use.constructs() && use.site().equals(site)));
  }

  /** A private flag that only the program sets is volatile for the program's own threads. */
  private static boolean isSignal(FieldSymbol field, List<Use> outside, boolean changed) {
    Set<String> modifiers = field.declaration().modifiers();
    return (modifiers.contains("volatile") && !(changed && modifiers.contains("private")))
        || outside.stream()
            .filter(use -> !use.constructs())
            .map(Use::action)
            .anyMatch(action -> action.equals(FieldUses.ASSIGNS) || LibraryMethod.SETS.has(action));
  }

  private boolean isDrained(JavaType type, List<Use> uses, List<Use> outside) {
    List<Use> inside = uses.stream().filter(use -> sites.contains(use.site())).toList();
    String name = type.simpleName();
    if (!(name.endsWith("List") || name.endsWith("Queue") || name.endsWith("Deque"))
        || inside.stream().noneMatch(LongLivedFields::adds)
        || inside.stream().anyMatch(use -> takes(use) || empties(use))) {
      return false;
    }
    return name.contains("Blocking")
        || outside.stream()
            .anyMatch(use -> takes(use) || (empties(use) && isReadBeside(use, outside)));
  }

  private boolean isFilled(JavaType type, List<Use> uses, List<Use> outside) {
    List<Use> inside = uses.stream().filter(use -> sites.contains(use.site())).toList();
    return (type.simpleName().endsWith("Map") || type.simpleName().endsWith("Set"))
        && outside.stream().anyMatch(LongLivedFields::adds)
        && inside.stream().noneMatch(LongLivedFields::adds)
        && inside.stream().anyMatch(use -> use.action().equals("remove"));
  }

  private static boolean isReadBeside(Use emptying, List<Use> uses) {
    return uses.stream()
        .anyMatch(use -> use.member().equals(emptying.member()) && !empties(use) && !adds(use));
  }

  private static boolean adds(Use use) {
    return LibraryMethod.ADDS.has(use.action());
  }

  private static boolean takes(Use use) {
    return LibraryMethod.TAKES.has(use.action());
  }

  private static boolean empties(Use use) {
    return !use.constructs()
        && (use.action().equals("clear") || use.action().equals(FieldUses.ASSIGNS));
  }
}
