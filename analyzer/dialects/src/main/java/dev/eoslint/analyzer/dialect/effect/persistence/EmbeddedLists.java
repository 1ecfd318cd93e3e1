package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.GuardLedger;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows the collections in loaded entities, which change in place and without an assignment. */
final class EmbeddedLists {
  /** A list that the code has searched or emptied, so that it may hold no copy. */
  private record Inspected(Check list) implements PathFact {}

  /** A list that the code has asked whether it contains something. */
  private record Searched(Check list) implements PathFact {}

  /** A collection that the code has cleared. */
  private record Emptied(Check list) implements PathFact {}

  private enum Kind {
    /** It is stored in its owner, and keeps copies. */
    LIST,
    /** It is stored in its owner, and drops a copy. */
    SET,
    /** Its elements have rows of their own. */
    RELATION,
    OTHER;

    static Kind of(Variable field) {
      if (field.hasAnnotation("OneToMany") || field.hasAnnotation("ManyToMany")) {
        return RELATION;
      }
      return switch (field.type().simpleName()) {
        case "List" -> LIST;
        case "Set" -> SET;
        default -> OTHER;
      };
    }
  }

  private final GuardLedger ledger;
  private final EmbeddedCounters counters = new EmbeddedCounters();
  private final Map<Check, Kind> kinds = new HashMap<>();

  /**
   * The collections that some path has changed in a way that a retry would add to, or has given to
   * a library.
   */
  private final Set<Check> touched = new HashSet<>();

  EmbeddedLists(GuardLedger ledger) {
    this.ledger = ledger;
  }

  void read(Check column, Variable field) {
    if (column.kind() == Check.Kind.UNTRACKED) {
      kinds.put(column, Kind.of(field));
    }
  }

  /**
   * Sees a library call, and returns the collection in which, or in whose copy, it changes an entry
   * by some amount.
   */
  Optional<Check> accumulatedBy(Invocation call) {
    return receiverOf(call)
        .filter(collection ->
            counters.accumulates(collection, call)
                && !call.state().allStatuses(Emptied.class).contains(new Emptied(collection)));
  }

  /** Returns the stored collection on which, or on whose copy, a call is made. */
  Optional<Check> receiverOf(Invocation call) {
    if (kinds.isEmpty() || call.receiver().isEmpty()) {
      return Optional.empty();
    }
    return Checks.among(Sources.of(call.receiver().get(), call.state()), call.state()).stream()
        .filter(kinds::containsKey)
        .reduce((outer, inner) -> inner);
  }

  /**
   * Returns whether a call removes given elements, puts an entry, or adds an element that is not
   * there yet.
   */
  private boolean isRepeatable(Check list, Invocation change) {
    State state = change.state();
    if (change.method().equals("removeIf")) {
      return true;
    } else if (!change.arguments().stream().allMatch(each -> isStable(each, list, state))) {
      return false;
    }
    boolean isSet =
        kinds.get(list) == Kind.SET
            && change.lastArgument().stream()
                .map(added -> EntityWrites.entityIn(added, change))
                .flatMap(element -> state.objects(element, Instance.class).stream())
                .filter(element -> element.isCreated() && element.constant().isEmpty())
                .allMatch(
                    element -> SetElement.of(element, List.of(), state) == SetElement.DROPPED);
    return switch (change.method()) {
      // A constant may be a position.
      case "remove" -> ValueOrigins.ofAll(change.arguments(), state).isOfRecord();
      case "put", "putAll", "putIfAbsent", "clear", "removeAll" -> true;
      case "addAll" -> isSet || state.allStatuses(Emptied.class).contains(new Emptied(list));
      case "add" ->
          isSet
              || state.allStatuses(Emptied.class).contains(new Emptied(list))
              || (kinds.get(list) == Kind.LIST
                  && state.allStatuses(Searched.class).contains(new Searched(list)));
      default -> false;
    };
  }

  /**
   * Returns whether an element is a constant, or comes from the record and not from its collection.
   */
  private static boolean isStable(AbstractValue element, Check list, State state) {
    ValueOrigins origins = ValueOrigins.of(element, state);
    return origins.parts().equals(Set.of(Origin.CONSTANT))
        || state.object(element, Instance.class).flatMap(Instance::constant).isPresent()
        || (origins.isOfRecord()
            && !Checks.among(Sources.of(element, state), state).contains(list));
  }

  /**
   * Returns whether the code has only looked at a collection, or changed it in a way that can be
   * repeated.
   */
  boolean isSameInRetry(Check collection) {
    return kinds.containsKey(collection) && !touched.contains(collection);
  }

  /** Returns whether a retry may change a collection that is stored in its owner once more. */
  boolean mayChangeAgain(Check collection) {
    return touched.contains(collection) && kinds.get(collection) != Kind.RELATION;
  }

  /**
   * Sees a library call, and returns the lists to which it appends without a look at what they
   * hold.
   */
  List<Check> observe(Invocation call) {
    if (LibraryMethod.CHANGES.has(call.method())) {
      call.receiver().stream()
          .flatMap(
              changed -> Checks.among(Sources.of(changed, call.state()), call.state()).stream())
          .forEach(ledger::addChangedCollection);
    }
    if (!kinds.isEmpty() && !LibraryName.JDK_OR_LOGGING_TYPE.matches(call.typeName())) {
      call.arguments().stream()
          .filter(given ->
              given
                  .typeIfOpaque()
                  .filter(type -> LibraryTypes.isCollection(type.name()))
                  .isPresent())
          .forEach(given -> touched.addAll(Checks.among(given.sources(), call.state())));
    }
    if (kinds.isEmpty() || call.receiver().isEmpty() || call.method().equals("size")) {
      return List.of();
    }
    List<Check> appended = new ArrayList<>();
    for (Check list : Checks.among(call.receiver().get().sources(), call.state())) {
      if (kinds.containsKey(list) && call.method().equals("contains")) {
        call.state().addFact(new Searched(list));
      } else if (kinds.containsKey(list) && LibraryMethod.CHANGES.has(call.method())) {
        ledger.addChangeInPlace(list);
        if (call.method().equals("clear")) {
          call.state().addFact(new Emptied(list));
        }
        if (!isRepeatable(list, call)) {
          touched.add(list);
        }
      }
      if (kinds.get(list) == Kind.LIST
          && !call.state().allStatuses(Inspected.class).contains(new Inspected(list))) {
        if (call.method().startsWith("add")) {
          appended.add(list);
        } else {
          call.state().addFact(new Inspected(list));
        }
      }
    }
    return appended;
  }
}
