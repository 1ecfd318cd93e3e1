package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.CallOutcome;
import dev.eoslint.analyzer.dialect.effect.call.DocumentUpdates;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.call.StoreAccess;
import dev.eoslint.analyzer.dialect.effect.catalogue.Receiver;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.http.HttpJudgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.Optional;

/** The steps of a call that say what a second execution does and what its answer tells. */
record EffectSteps(
    Invocation invocation,
    CallObjects objects,
    Draft draft,
    CallOutcome outcome,
    StoreAccess store) {

  void execute(RowStep step) {
    switch (step.kind()) {
      case KIND -> kind(step.text());
      case ONCE -> draft.mark(Draft.Mark.ONLY_ONCE);
      case LATER -> outcome.waits();
      case ASKS -> store.checks(Check.Kind.LOOKUP);
      case READS -> store.happens(Judgement.reads());
      case REPEATS -> store.happens(Judgement.repeats());
      case PUTS -> store.happens(WriteJudgement.puts(objects.arguments(step), draft, invocation));
      case TRIMS ->
          store.happens(
              WriteJudgement.trims(
                  objects.argument(step, 0).flatMap(AbstractValue::text),
                  objects.argument(step, 1).flatMap(AbstractValue::text)));
      case ADDS -> store.happens(WriteJudgement.adds(step.text(), draft, invocation));
      case ADDS_IF -> store.happens(addsIf(step.text()));
      case UPDATES -> store.happens(updates(step));
      case STORES ->
          store.happens(WriteJudgement.stores(stored(step), draft, step.text(), invocation));
      case MAY_ADD -> store.happens(mayAdd());
      default -> throw new IllegalStateException("No step of an effect: " + step.kind());
    }
  }

  /** Of a request that may not be sent at all, it is still known what it would do. */
  private Judgement mayAdd() {
    if (draft.verb().isPresent()) {
      Judgement sent = HttpJudgement.of(draft, invocation);
      return Judgement.undecided(
              sent.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT
                  ? Basis.UNKNOWN_CONTENT
                  : sent.basis())
          .keyedBy(draft.evidence(invocation));
    }
    OperationName name = OperationName.of(invocation.method());
    // What a callback does with the client is judged where it does it.
    boolean mild = name.asks() || name.overwrites() || objects.isGivenClosure();
    return Judgement.undecided(mild ? Basis.SEEMS_REPEATABLE : Basis.UNKNOWN_CONTENT)
        .keyedBy(draft.evidence(invocation));
  }

  private void kind(String word) {
    Receiver.named(word)
        .flatMap(Receiver::kind)
        .or(() -> EffectKind.named(word))
        .ifPresent(draft::kind);
  }

  /** An argument that is not seen could be the one that is looked for. */
  private Judgement addsIf(String text) {
    String[] words = text.split(" ", 2);
    boolean found =
        invocation.arguments().stream()
            .anyMatch(argument -> argument.text().filter(words[0]::equals).isPresent());
    return found && words.length > 1
        ? WriteJudgement.adds(words[1], draft, invocation)
        : Judgement.repeats();
  }

  /** A fluent request holds both the update and the filter. */
  private Judgement updates(RowStep step) {
    if (step.operands().isEmpty()) {
      return DocumentUpdates.judge(draft, draft, invocation);
    }
    Optional<Draft> update = objects.argument(step, 0).flatMap(objects::draftOf);
    Optional<Draft> filter = objects.argument(step, 1).flatMap(objects::draftOf);
    return update.isPresent() && filter.isPresent()
        ? DocumentUpdates.judge(update.get(), filter.get(), invocation)
        : update.flatMap(Draft::accumulation).isPresent() || update.isEmpty()
            ? Judgement.undecided(Basis.UNKNOWN_CONTENT)
            : Judgement.undecided(Basis.SEEMS_REPEATABLE);
  }

  /** What is stored: an argument, or what was filled in before. */
  private Optional<Draft> stored(RowStep step) {
    return step.operands().isEmpty()
        ? Optional.of(draft)
        : objects.argument(step, 0).flatMap(objects::draftOf);
  }
}
