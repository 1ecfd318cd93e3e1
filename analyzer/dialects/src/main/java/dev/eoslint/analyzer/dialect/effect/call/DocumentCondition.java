package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.call.FieldUses.Application;
import dev.eoslint.analyzer.dialect.effect.condition.Change;
import dev.eoslint.analyzer.dialect.effect.condition.Comparison;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Operands;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.source.Numerals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates the filter of an update on the document that the update leaves.
 *
 * @param tests the operators of the filter
 * @param changes those of the update
 */
record DocumentCondition(
    List<Application> tests, List<Application> changes, boolean alternatives, Operands operands) {

  private static final Map<String, Operator> TESTS =
      Map.of(
          FieldUses.EQUALS,
          Operator.IN,
          "$in",
          Operator.IN,
          "$ne",
          Operator.NOT_IN,
          "$nin",
          Operator.NOT_IN,
          "$lt",
          Operator.LESS,
          "$lte",
          Operator.AT_MOST,
          "$gt",
          Operator.GREATER,
          "$gte",
          Operator.AT_LEAST,
          "$exists",
          Operator.NOT_NULL,
          "$isNull",
          Operator.NULL);

  private static final Map<String, Change.Kind> CHANGES =
      Map.of(
          FieldUses.SETS,
          Change.Kind.SET,
          "$max",
          Change.Kind.RAISE,
          "$min",
          Change.Kind.LOWER,
          "$push",
          Change.Kind.ADD,
          "$addToSet",
          Change.Kind.ADD,
          "$pull",
          Change.Kind.REMOVE,
          FieldUses.COUNTS,
          Change.Kind.COUNT);

  /** A retry can repeat a whole poll, and this is the default of {@code max.poll.records}. */
  private static final int RECORDS_OF_POLL = 500;

  /** Describes an update of the documents in {@code store}. */
  static DocumentCondition of(Draft update, Draft filter, Store store, State state) {
    return new DocumentCondition(
        new FieldUses(filter).tests(),
        new FieldUses(update).changes(),
        filter.has(Draft.Mark.ALTERNATIVES),
        new Operands(store, state));
  }

  /** Describes the replacement by a document, whose entries set all fields. */
  static DocumentCondition ofReplacement(Draft document, Draft filter, Store store, State state) {
    return new DocumentCondition(
        new FieldUses(filter).tests(),
        new FieldUses(document)
            .tests().stream()
                .map(entry -> new Application(FieldUses.SETS, entry.path(), entry.value()))
                .toList(),
        /* alternatives= */ false,
        new Operands(store, state));
  }

  /** Returns whether a retry matches the document again. */
  Rematch rematch() {
    List<Rematch> each = tests.stream().map(this::after).toList();
    return alternatives ? Rematch.common(each) : Rematch.ofAll(each);
  }

  /** Returns whether the update only ends a state, such as a status or a missing owner. */
  boolean endsOnlyStates() {
    return tests.stream()
        .filter(test -> after(test).fails())
        .flatMap(test -> comparison(test).operands().stream())
        .allMatch(Operand.Constant.class::isInstance);
  }

  /** Returns the fields that the filter compares with a value of the caller. */
  List<String> selectingFields() {
    return tests.stream()
        .filter(test -> comparison(test).operator() == Operator.IN)
        .filter(test -> comparison(test).operands().stream().anyMatch(DocumentCondition::varies))
        .map(Application::path)
        .toList();
  }

  /** Returns whether the update stores a value of the caller. */
  boolean stampsDocument() {
    return changes.stream()
        .filter(change -> change.operator().equals(FieldUses.SETS))
        .anyMatch(change -> varies(operands.of(change.value())));
  }

  private static boolean varies(Operand operand) {
    return operand instanceof Operand.Variable && operand.inRetry() != Operand.InRetry.NEW;
  }

  private Rematch after(Application test) {
    if (test.path().equals(FieldUses.UNKNOWN)) {
      return Rematch.UNKNOWN;
    }
    Comparison comparison = comparison(test);
    return changes.stream()
        .flatMap(this::withModifiers)
        .filter(change -> !keepsLatestElements(change))
        .map(this::withoutEach)
        .flatMap(change -> changeOf(test.path(), change).stream())
        .reduce((one, another) -> Change.UNKNOWN)
        .map(comparison::after)
        .orElse(Rematch.AS_BEFORE);
  }

  /** Returns the modifiers of a push that is given as a document, or else the change itself. */
  private Stream<Application> withModifiers(Application change) {
    List<Application> entries =
        operands
            .state()
            .object(change.value(), HeapObject.LibraryObject.class)
            .map(document -> new FieldUses(Draft.of(document)).tests())
            .orElse(List.of());
    return change.operator().equals("$push")
            && entries.stream().anyMatch(entry -> entry.path().equals("$each"))
        ? entries.stream().map(entry -> new Application(entry.path(), change.path(), entry.value()))
        : Stream.of(change);
  }

  /** Returns whether a change cuts a list, but keeps all that a retry can meet again. */
  private static boolean keepsLatestElements(Application change) {
    return change.operator().equals("$slice")
        && change
            .value()
            .text()
            .filter(count -> count.startsWith("-"))
            .map(count -> count.substring(1))
            .filter(Numerals::fitsInt)
            .filter(kept -> Integer.parseInt(kept) >= RECORDS_OF_POLL)
            .isPresent();
  }

  /** Returns an {@code $each} of one element as the push of that element. */
  private Application withoutEach(Application change) {
    List<AbstractValue> elements = elementsOf(change.value());
    return change.operator().equals("$each") && elements.size() == 1
        ? new Application("$push", change.path(), elements.getFirst())
        : change;
  }

  /** An operator that is not understood, such as a negation, may apply to the field's others. */
  private Comparison comparison(Application test) {
    boolean understood =
        tests.stream()
            .filter(other -> other.path().equals(test.path()))
            .allMatch(other -> TESTS.containsKey(other.operator()));
    Operator operator =
        understood ? TESTS.getOrDefault(test.operator(), Operator.OTHER) : Operator.OTHER;
    AbstractValue value = test.value();
    String field = test.path();
    if (operator == Operator.NOT_NULL && !value.isKnown(true)) {
      return new Comparison(
          field, value.isKnown(false) ? Operator.NULL : Operator.OTHER, List.of());
    } else if (operator == Operator.NULL || operator == Operator.NOT_NULL) {
      return new Comparison(field, operator, List.of());
    } else if (value instanceof AbstractValue.Null
        && (operator == Operator.IN || operator == Operator.NOT_IN)) {
      return new Comparison(
          field, operator == Operator.IN ? Operator.NULL : Operator.NOT_NULL, List.of());
    }
    return new Comparison(field, operator, elementsOf(value).stream().map(operands::of).toList());
  }

  private List<AbstractValue> elementsOf(AbstractValue value) {
    return operands
        .state()
        .object(value, HeapObject.Sequence.class)
        .filter(list -> list.fixed() && !list.elements().isEmpty())
        .map(HeapObject.Sequence::elements)
        .orElse(List.of(value));
  }

  /** Returns what an operator of the update does to the field at {@code path}, if anything. */
  private Optional<Change> changeOf(String path, Application change) {
    List<String> tested = steps(path);
    List<String> changed = steps(change.path());
    int common = Math.min(tested.size(), changed.size());
    if (change.path().equals(FieldUses.UNKNOWN)) {
      return DocumentUpdates.isIdentifier(path) ? Optional.empty() : Optional.of(Change.UNKNOWN);
    } else if (!tested.subList(0, common).equals(changed.subList(0, common))) {
      return Optional.empty();
    } else if (changed.size() > tested.size() || change.path().contains("$")) {
      // Another element of an array may still pass the test.
      return Optional.of(Change.UNKNOWN);
    } else if (change.operator().equals("$unset")) {
      return Optional.of(Change.CLEARED);
    } else if (change.operator().equals("$currentDate")) {
      return Optional.of(
          new Change(Change.Kind.SET, new Operand.Named("now", Operand.InRetry.NEW)));
    }
    Optional<AbstractValue> value = Optional.of(change.value());
    for (String field : List.of(path.split("\\.", -1)).subList(common, tested.size())) {
      value = value.flatMap(owner -> fieldOf(owner, field));
    }
    Change.Kind kind = CHANGES.getOrDefault(change.operator(), Change.Kind.UNKNOWN);
    return Optional.of(value.map(it -> new Change(kind, operands.of(it))).orElse(Change.UNKNOWN));
  }

  /** Returns the fields on a path, without the positions in arrays. */
  private static List<String> steps(String path) {
    return List.of(path.split("\\.", -1)).stream()
        .filter(step -> !step.startsWith("$"))
        .map(WriteDetails::columnName)
        .toList();
  }

  private Optional<AbstractValue> fieldOf(AbstractValue owner, String field) {
    if (owner instanceof AbstractValue.Opaque) {
      return Optional.of(
          AbstractValue.derivedFrom(owner.sources()).withTerm(Term.ofMember(owner, field)));
    }
    State state = operands.state();
    return state
        .object(owner, HeapObject.Instance.class)
        .map(object -> object.fields().get(field))
        .or(() ->
            state
                .object(owner, HeapObject.LibraryObject.class)
                .map(document -> new FieldUses(Draft.of(document)))
                .map(entries -> entries.of(FieldUses.Use.MATCHED).get(field)));
  }
}
