package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.program.WriteDetails.Answer;
import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.CallOutcome;
import dev.eoslint.analyzer.dialect.effect.call.DocumentResults;
import dev.eoslint.analyzer.dialect.effect.call.DocumentUpdates;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.call.StoreAccess;
import dev.eoslint.analyzer.dialect.effect.catalogue.Receiver;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.guard.Positional;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.http.HttpRequests;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.script.RedisScripts;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The steps of a call that say what a second execution does and what its answer tells. */
record EffectSteps(
    Invocation invocation,
    CallObjects objects,
    Draft draft,
    CallOutcome outcome,
    StoreAccess store) {

  void execute(RowStep step) {
    StoreWrites writes = new StoreWrites(invocation, draft);
    switch (step.kind()) {
      case KIND -> kind(step.text());
      case ONCE -> draft.mark(Draft.Mark.ONLY_ONCE);
      case TELLS ->
          outcome.answers(
              step.text().isEmpty()
                  ? Map.of(WriteDetails.RESULT, Answer.FIRST_TIME)
                  : DocumentResults.ofDeletion());
      case TAKES -> takes();
      case MOVES -> draft.mark(Draft.Mark.MOVES);
      case NEEDS -> draft.mark(Draft.Mark.NEEDS);
      case REMOVES -> draft.mark(Draft.Mark.REMOVES);
      case LATER -> outcome.waits();
      case ASKS ->
          store.looksUp(
              step.operands().isEmpty() ? invocation.arguments() : objects.arguments(step));
      case READS -> store.reads();
      case BY_POSITION -> outcome.returns(Positional.label(outcome.result(), invocation));
      case REPEATS -> {
        if (Guess.DELETING_METHOD.matches(invocation.method())) {
          store.overwrites(invocation.arguments());
        }
        store.happens(WriteDescription.set());
      }
      case OVERWRITES -> {
        store.overwrites(objects.arguments(step));
        store.happens(WriteDescription.set().rewriting(store.writtenBack(objects.arguments(step))));
      }
      case PUTS -> {
        List<AbstractValue> keys = objects.arguments(step);
        store.putsValue(keys);
        store.overwrites(keys);
        store.happens(writes.puts(keys).rewriting(store.writtenBack(keys)));
      }
      case POPS -> {
        if (writes.drains()) {
          takes();
        }
        store.happens(writes.pops());
      }
      case TRIMS ->
          store.happens(
              StoreWrites.trims(
                  objects.argument(step, 0).flatMap(AbstractValue::text),
                  objects.argument(step, 1).flatMap(AbstractValue::text)));
      case ADDS -> store.happens(writes.adds(step.text()));
      case ADDS_IF -> store.happens(addsIf(step, writes));
      case UPDATES -> store.happens(updates(step, store.store()));
      case UPDATES_ONE -> store.happens(updatesOne(step, store.store()));
      case STORES -> store.happens(writes.stores(WriteOperation.UPSERT, stored(step), step.text()));
      case INSERTS ->
          store.happens(writes.stores(WriteOperation.INSERT, stored(step), step.text()));
      case REPLACES ->
          store.happens(
              DocumentUpdates.replacement(
                  draftAt(step, 0),
                  draftAt(step, 1),
                  draft.has(Draft.Mark.UPSERT),
                  store.store(),
                  invocation));
      case REMOVES_ONE -> store.happens(DocumentUpdates.removalOfOne(draftAt(step, 0)));
      case SCRIPT ->
          store.happens(
              RedisScripts.describe(invocation, step.operands().get(0).index())
                  .orElseGet(this::mayAdd));
      case MAY_ADD -> store.happens(mayAdd());
      default -> throw new IllegalStateException("No step of an effect: " + step.kind());
    }
  }

  private void takes() {
    draft.mark(Draft.Mark.TAKES);
    outcome.answers(Map.of(WriteDetails.RESULT, Answer.OBJECT_THE_FIRST_TIME));
  }

  /** Of a request that may not be sent at all, it is still known what it would do. */
  private WriteDescription mayAdd() {
    if (draft.verb().isPresent()) {
      WriteDescription sent = HttpRequests.describe(draft, invocation);
      return WriteDescription.unknown(
              WriteJudge.judge(sent).repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT
                  ? Basis.UNKNOWN_CONTENT
                  : sent.basis())
          .carrying(draft.keys(invocation));
    }
    OperationName name = OperationName.of(invocation.method());
    // What a callback does with the client is judged where it does it.
    boolean mild = name.asks() || name.overwrites() || objects.isGivenClosure();
    return WriteDescription.unknown(
            mild
                ? Basis.SEEMS_REPEATABLE
                : name.namesAct() ? Basis.UNKNOWN_CONTENT : Basis.UNKNOWN_EFFECT)
        .carrying(draft.keys(invocation));
  }

  private void kind(String word) {
    Receiver.named(word)
        .flatMap(Receiver::kind)
        .or(() -> EffectKind.named(word))
        .ifPresent(draft::kind);
  }

  /** An argument that is not seen could be the one that is looked for. */
  private WriteDescription addsIf(RowStep step, StoreWrites writes) {
    String[] words = step.text().split(" ", 2);
    boolean found =
        invocation.arguments().stream()
            .flatMap(given -> objects.elementsOf(given).orElse(List.of(given)).stream())
            .anyMatch(argument -> argument.text().filter(words[0]::equals).isPresent());
    if (found
        && words.length > 1
        && !ScratchFiles.hasNewName(invocation, objects.arguments(step))) {
      return ScratchFiles.isDeletedLater(invocation)
          ? WriteDescription.unknown(Basis.SEEMS_REPEATABLE)
          : writes.adds(words[1]);
    }
    return step.operands().isEmpty()
        ? WriteDescription.set()
        : writes.puts(objects.arguments(step));
  }

  /** A fluent request holds both the update and the filter. */
  private WriteDescription updates(RowStep step, Store store) {
    this.store.updates(draftAt(step, 0), draftAt(step, 1));
    outcome.sets(DocumentResults.columnsOf(draftAt(step, 0), invocation.state()));
    outcome.answers(
        DocumentResults.ofUpdate(
            draftAt(step, 0), draftAt(step, 1), draft.has(Draft.Mark.UPSERT), store, invocation));
    return DocumentUpdates.describe(
        draftAt(step, 0), draftAt(step, 1), draft.has(Draft.Mark.UPSERT), store, invocation);
  }

  /** The result of an update that may take the next match does not tell a retry. */
  private WriteDescription updatesOne(RowStep step, Store store) {
    Optional<WriteDescription> next =
        draft.has(Draft.Mark.UPSERT)
            ? Optional.empty()
            : DocumentUpdates.ofNextMatch(draftAt(step, 0), draftAt(step, 1), store, invocation);
    if (next.isEmpty()) {
      return updates(step, store);
    }
    outcome.sets(DocumentResults.columnsOf(draftAt(step, 0), invocation.state()));
    outcome.answers(Map.of(WriteDetails.RESULT, WriteDetails.Answer.UNKNOWN));
    return next.get();
  }

  private Draft draftAt(RowStep step, int operand) {
    Draft unseen = Draft.empty();
    unseen.markUnseen();
    return step.operands().isEmpty()
        ? draft
        : objects.argument(step, operand).flatMap(objects::draftOf).orElse(unseen);
  }

  /** What is stored: an argument, or what was filled in before. */
  private Optional<Draft> stored(RowStep step) {
    return step.operands().isEmpty()
        ? Optional.of(draft)
        : objects.argument(step, 0).flatMap(objects::draftOf);
  }
}
