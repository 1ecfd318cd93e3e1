package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Remembers the lookups that the code uses in a way which the model checker does not simulate. */
final class LookupUses {

  private static final Set<String> PRUNING = Set.of("remove", "removeIf", "removeAll", "retainAll");

  /** The code of the functions that unknown libraries run, or that prune a collection. */
  private final Set<Site> handedCode = new HashSet<>();

  /** The lookups whose answers an unknown library gets. */
  private final Set<Site> handedAnswers = new HashSet<>();

  /** The lookups whose answers decide what a collection holds, in a way that is not traced. */
  private final Set<Site> selecting = new HashSet<>();

  /** The lookups that list entries, among which the model checker cannot search. */
  private final Set<Site> listings = new HashSet<>();

  void addLookup(Check lookup, boolean scalar, Invocation call) {
    // A query whose result is dropped gives its rows to a callback.
    if (Syntax.isDropped(call.site(), call.frame())
        && call.arguments().stream()
            .anyMatch(it -> codeOf(it, call.state()).findAny().isPresent())) {
      selecting.add(lookup.site());
    }
    if (!scalar && lookup.kind() == Check.Kind.LOOKUP && listsEntries(lookup.store(), call)) {
      listings.add(lookup.site());
    }
  }

  /** Returns whether a lookup reads a whole table, hash or set, which the code then searches. */
  private static boolean listsEntries(Store store, Invocation call) {
    return store.domain().equals(Optional.of(FailureDomain.KEY_VALUE_STORE))
        ? call.arguments().size() <= 1 && !call.method().startsWith("get")
        : call.arguments().isEmpty();
  }

  /**
   * Notes the lookups by which a call prunes a collection. Only single removals from a collection
   * that the code has made are simulated.
   */
  void addRemoval(Invocation call) {
    if (!PRUNING.contains(call.method()) || !KafkaTransactions.surround(call)) {
      return;
    }
    State state = call.state();
    if (call.arguments().isEmpty()) {
      Checks.guardsOf(call).forEach(guard -> selecting.add(guard.check().site()));
    } else if (call.receiver().filter(it -> isCollection(it, state)).isPresent()
        && (call.method().endsWith("All")
            || call.receiverAs(HeapObject.Sequence.class).isEmpty())) {
      for (AbstractValue argument : call.arguments()) {
        codeOf(argument, state).forEach(handedCode::add);
        answeredIn(argument, state).forEach(selecting::add);
      }
    }
  }

  /** Notes the functions and the answers that a call of an unknown library is given. */
  void addUnknownCall(UnfollowedCall call) {
    State state = call.state();
    if (Reporting.isReport(call.method())
        || LibraryMethod.READS_ARGUMENTS.has(call.method())
        || call.type().filter(type -> type.name().startsWith("java.")).isPresent()
        || !KafkaTransactions.surround(state, call.frame())) {
      return;
    }
    for (AbstractValue argument : call.arguments()) {
      codeOf(argument, state).forEach(handedCode::add);
      List<Site> lookups = answeredIn(argument, state).toList();
      handedAnswers.addAll(lookups);
      // As in Sets.difference(wanted, stored).
      if (call.arguments().stream()
          .anyMatch(it -> !it.equals(argument) && isCollection(it, state))) {
        selecting.addAll(lookups);
      }
    }
  }

  boolean isGivenToLibrary(Check lookup) {
    return handedAnswers.contains(lookup.site());
  }

  boolean selectsElements(Check lookup) {
    return selecting.contains(lookup.site());
  }

  boolean isListing(Check lookup) {
    return listings.contains(lookup.site());
  }

  boolean isInHandedCode(Check lookup) {
    return handedCodeAround(lookup).findAny().isPresent();
  }

  /** Returns whether handed code makes a lookup, but not the later {@code call}. */
  boolean isWrapped(Check lookup, Place call) {
    return handedCodeAround(lookup).anyMatch(code -> !runsIn(code, call));
  }

  private Stream<Site> handedCodeAround(Check lookup) {
    Place asked = new Place(lookup.site(), lookup.path());
    return handedCode.stream().filter(code -> runsIn(code, asked));
  }

  private static boolean runsIn(Site code, Place call) {
    return code.contains(call.site())
        || call.path().stream().anyMatch(step -> code.contains(step.site()));
  }

  static boolean isCollection(AbstractValue value, State state) {
    return !state.objects(value, HeapObject.Sequence.class).isEmpty()
        || value.typeIfOpaque().filter(Sequences::isCollection).isPresent();
  }

  /** Returns the lookups whose answers flow into a value, or into its elements. */
  private static Stream<Site> answeredIn(AbstractValue value, State state) {
    Set<Integer> sources = new TreeSet<>(value.sources());
    state
        .objects(value, HeapObject.Sequence.class)
        .forEach(collection -> sources.addAll(AbstractValue.union(collection.elements())));
    return Checks.among(sources, state).stream().map(Check::site);
  }

  /** Returns the code of a lambda, a method reference or an anonymous class. */
  private static Stream<Site> codeOf(AbstractValue value, State state) {
    return Stream.concat(
        state.objects(value, HeapObject.Closure.class).stream().map(it -> it.code().site()),
        state.objects(value, HeapObject.Instance.class).stream()
            .filter(HeapObject.Instance::isAnonymous)
            .map(it -> it.type().declaration().site()));
  }
}
