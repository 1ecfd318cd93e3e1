package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.DocumentUpdates;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.FieldUses;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** The steps of a call that say what is written to a store, and under which condition. */
record ContentSteps(CallObjects objects, Draft draft) {

  void execute(RowStep step) {
    Optional<AbstractValue> first = objects.argument(step, 0);
    switch (step.kind()) {
      case IDENTIFIES -> first.ifPresent(draft::identity);
      case GUARDS -> draft.condition(step.text(), IdempotencyEvidence.Kind.OTHER);
      case GUARDS_ONLY_AT -> guardsOnlyAt(step.text());
      case HASHED ->
          first
              .flatMap(content ->
                  ValueOrigins.ofContent(content, objects.invocation().state()).generator())
              .ifPresent(any -> draft.mark(Draft.Mark.CHANGING_CONTENT));
      case FIELD -> new FieldUses(draft).select(first.flatMap(AbstractValue::text));
      case MATCHES -> uses(FieldUses.Use.MATCHED, step);
      case COMPARES -> uses(FieldUses.Use.COMPARED, step);
      case RANKS -> draft.mark(Draft.Mark.RANKED);
      case COLLECTS ->
          DocumentUpdates.collects(
              objects.invocation().arguments(), draft, objects.invocation().state());
      case SETS -> uses(FieldUses.Use.SET, step);
      case COUNTS -> uses(FieldUses.Use.COUNTED, step);
      case ITEM -> first.ifPresent(item -> StoredItems.note(item, objects, draft));
      case MAY_IDENTIFY -> mayIdentify();
      case MAY_HOLD_ID -> {
        if (draft.identity().isEmpty()) {
          draft.markUnseen();
        }
      }
      case ENTRY -> entry(first, objects.argument(step, 1));
      case OPERATORS ->
          first
              .flatMap(AbstractValue::text)
              .ifPresentOrElse(new UpdateExpressions(draft)::update, draft::markUnseen);
      case TESTS ->
          first
              .flatMap(AbstractValue::text)
              .ifPresentOrElse(
                  new UpdateExpressions(draft)::condition,
                  () -> {
                    new FieldUses(draft).select(Optional.empty());
                    uses(FieldUses.Use.COMPARED, step);
                  });
      case KEY_EXPIRES, MAY_DEDUPLICATE -> draft.mark(Draft.Mark.KEY_EXPIRES);
      case EXPIRES ->
          first.filter(this::isCacheable).ifPresent(any -> draft.mark(Draft.Mark.EXPIRES));
      case KEY_LASTS_IF ->
          first
              .flatMap(AbstractValue::text)
              .filter(value -> value.endsWith(step.text()))
              .ifPresent(any -> draft.mark(Draft.Mark.KEY_LASTS));
      case UPSERTS -> {
        if (first.filter(flag -> flag.isKnown(false)).isEmpty()) {
          draft.mark(Draft.Mark.UPSERT);
        }
      }
      case UNSURE -> draft.markUnseen();
      case BINDS -> first.ifPresent(place -> binds(place, step));
      case ONLY_NEW -> new StoreWrites(objects.invocation(), draft).onlyNew(step.text());
      case KEYS_IN -> first.ifPresent(this::keysIn);
      case ACCUMULATES -> draft.accumulates(step.text());
      case PARTS ->
          first.map(List::of).orElse(objects.invocation().arguments()).forEach(this::parts);
      case NAMED -> first.ifPresent(draft::name);
      default -> throw new IllegalStateException("No step of a content: " + step.kind());
    }
  }

  /**
   * Returns whether a value is data. A constant or a time marks a record, and a duplicate check
   * needs its key.
   */
  private boolean isCacheable(AbstractValue value) {
    return value.text().isEmpty() && !(value.asValue() instanceof Value.Random);
  }

  /** Jdbi and R2DBC count parameters from 0, and a draft counts from 1 as JDBC does. */
  private void binds(AbstractValue place, RowStep step) {
    AbstractValue counted =
        place
            .text()
            .filter(text -> !text.isEmpty() && text.chars().allMatch(Character::isDigit))
            .map(
                index -> CallObjects.constant(new BigInteger(index).add(BigInteger.ONE).toString()))
            .orElse(place);
    objects.argument(step, 1).ifPresent(value -> draft.parameter(counted, value));
  }

  /** A map only remembers constant keys, so any other one may be random. */
  private void keysIn(AbstractValue container) {
    State state = objects.invocation().state();
    Optional<List<AbstractValue>> elements = objects.elementsOf(container);
    if (elements.isPresent()) {
      elements.get().stream()
          .filter(element -> ValueOrigins.of(element, state).changesOnRetry())
          .findFirst()
          .ifPresent(draft::identity);
      return;
    }
    ValueOrigins whole = ValueOrigins.of(container, state);
    if (objects
        .mapOf(container)
        .map(map -> !map.complete())
        .orElseGet(() -> whole.isUntraced() || whole.changesOnRetry())) {
      draft.markUnseen();
    }
  }

  /** Notes a use of the selected field. The values of {@code in} and {@code nin} may be varargs. */
  private void uses(FieldUses.Use use, RowStep step) {
    AbstractValue value = objects.argument(step, 0).orElseGet(AbstractValue::opaque);
    List<AbstractValue> all = objects.invocation().arguments();
    if (step.text().endsWith("in")
        && !step.operands().isEmpty()
        && all.size() > step.operands().get(0).index() + 1) {
      value =
          objects
              .invocation()
              .state()
              .reference(
                  HeapObject.Sequence.array(
                      all.subList(step.operands().get(0).index(), all.size())));
    }
    new FieldUses(draft).note(use, step.text(), value);
  }

  private void entry(Optional<AbstractValue> name, Optional<AbstractValue> value) {
    name.flatMap(AbstractValue::text)
        .ifPresentOrElse(
            text ->
                DocumentUpdates.entry(
                    text,
                    value.orElseGet(AbstractValue::opaque),
                    value.flatMap(objects::draftOf),
                    draft,
                    objects.invocation().state()),
            draft::markUnseen);
  }

  /** A value that is new at each execution may or may not be part of the key. */
  private void mayIdentify() {
    if (ValueOrigins.ofAll(objects.invocation().arguments(), objects.invocation().state())
        .changesOnRetry()) {
      draft.markUnseen();
    }
  }

  /** A key of the request holds wherever it goes: an address that does not take it rejects it. */
  private void guardsOnlyAt(String suffix) {
    if (draft.condition().isEmpty() || draft.hasKey()) {
      return;
    }
    Optional<String> end =
        draft
            .url()
            .map(AbstractValue::asValue)
            .map(url ->
                url instanceof Value.Composite composite
                    ? composite.parts().get(composite.parts().size() - 1)
                    : url)
            .flatMap(Value::text);
    if (draft.has(Draft.Mark.CHANGING_CONTENT)) {
      draft.dropCondition();
    } else if (end.isEmpty()) {
      draft.markUnseen();
    } else if (!end.get().endsWith(suffix)) {
      draft.dropCondition();
    }
  }

  /** Takes over what an argument says, which may be a list of parts. */
  private void parts(AbstractValue argument) {
    for (AbstractValue part : objects.elementsOf(argument).orElse(List.of(argument))) {
      part.alternatives()
          .forEach(each -> objects.draftOf(each).ifPresentOrElse(draft::add, draft::markUnseen));
    }
  }
}
