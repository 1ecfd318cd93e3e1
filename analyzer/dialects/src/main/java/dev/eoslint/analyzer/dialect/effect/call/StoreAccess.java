package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.program.WriteDetails.Answer;
import dev.eoslint.analyzer.dialect.effect.condition.Operands;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.guard.StoredConstants;
import dev.eoslint.analyzer.dialect.effect.guard.StoredReads;
import dev.eoslint.analyzer.dialect.effect.guard.UncheckedInserts;
import dev.eoslint.analyzer.dialect.effect.guard.UnreadLookups;
import dev.eoslint.analyzer.dialect.effect.guard.Write;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a catalogued call reads from or writes to a key-value or document store. */
public record StoreAccess(
    Invocation invocation, Draft draft, CallOutcome outcome, EffectReporter reporter) {

  /** Says that the result shows what the store holds. */
  private void checks(Check.Kind kind, String returned) {
    noteKeyPattern();
    Check check = Check.of(kind, outcome.call(), store(), invocation);
    if (draft.name().isPresent() || !returned.isEmpty()) {
      StoreLog.checks(check, returned, outcome.result(), invocation);
    }
    // A client that is bound to a key takes only the value, which may well be random.
    outcome.returns(
        draft.name().isPresent()
            ? Checks.resultOf(check, outcome.result(), invocation.state())
            : Checks.resultOf(check, outcome.result(), invocation));
  }

  /** Says that the result is what the store holds under {@code keys}. */
  public void looksUp(List<AbstractValue> keys) {
    checks(Check.Kind.LOOKUP, invocation.method().equals("get") ? entryAt(keys).orElse("") : "");
    if (kind() == EffectKind.KEY_VALUE_STORE) {
      outcome.returns(StoredReads.readFrom(placeOf(keys), outcome.result(), invocation));
    }
  }

  /** Reports a read whose answer cannot be simulated, such as a scan or a search. */
  public void reads() {
    UnreadLookups.scans(store(), outcome.call(), invocation);
    happens(WriteDescription.read());
  }

  /** Reports the effect of the call, and records it as a write unless it only reads. */
  public void happens(WriteDescription described) {
    WriteDescription write = RemovedInputs.applyTo(described, draft, store(), invocation);
    outcome.report(kind(), write);
    noteKeyPattern();
    if (write.rewritten().isPresent()) {
      StoreLog.changesAmount(store(), outcome.details(), invocation);
      return;
    }
    if (write.operation() == WriteOperation.ADD
        && Guess.AMOUNT_CHANGING_METHOD.matches(invocation.method())
        && !Syntax.isDropped(invocation.site(), invocation.frame())) {
      outcome.returns(
          Label.GENERATED.on(
              outcome.result(), invocation.site(), outcome.call() + "()", invocation.state()));
    }
    if (draft.has(Draft.Mark.ONLY_ONCE)) {
      checks(Check.Kind.CLAIM, "");
    } else if (outcome.details().answers().values().stream().anyMatch(Answer::tellsRetry)) {
      AbstractValue plain = outcome.result();
      checks(
          writeKind(WriteJudge.judge(write)) == Write.Kind.DELETE
                  || kind() != EffectKind.KEY_VALUE_STORE
              ? Check.Kind.UNTRACKED
              : Check.Kind.CLAIM,
          "");
      outcome.returns(
          DocumentResults.wrap(outcome.details().answers(), outcome.result(), plain, invocation));
    }
    if (write.operation() != WriteOperation.READ
        && kind().domain() != FailureDomain.REMOTE_SERVICE) {
      Judgement judged = WriteJudge.judge(write);
      // How the other stores fail has not been observed.
      if (StoreClient.ofDocuments(invocation) == StoreClient.MONGODB && !outcome.isWaiting()) {
        judged
            .rejection()
            .ifPresent(how ->
                UncheckedInserts.note(how, store(), draft.name().stream().toList(), invocation));
      }
      WriteDetails details =
          draft.has(Draft.Mark.MOVES)
              ? outcome.details().throwingIfMissing("RedisSystemException")
              : outcome.details();
      if (writeKind(judged) == Write.Kind.DELETE) {
        Replacements.addDeletion(
            store(), outcome.call(), List.of(), Replacements.Removal.AT_ONCE, invocation);
      }
      reporter.writes(
          Write.of(store(), writeKind(judged)).with(details), outcome.call(), invocation);
    }
  }

  /**
   * Names what a put under {@code keys} has calculated from the value that was there, if it has.
   */
  public Optional<String> writtenBack(List<AbstractValue> keys) {
    return kind() == EffectKind.KEY_VALUE_STORE && !draft.has(Draft.Mark.ONLY_ONCE)
        ? StoredReads.writtenBack(
            placeOf(keys), invocation.arguments().stream().skip(keys.size()).toList(), invocation)
        : Optional.empty();
  }

  /** Says that the call gives the entry under {@code keys} the other arguments, or removes it. */
  public void overwrites(List<AbstractValue> keys) {
    if (kind() == EffectKind.KEY_VALUE_STORE) {
      reporter.ledger().addPut(store(), keys, invocation);
      Store place = placeOf(keys);
      if (invocation.method().startsWith("getAnd")) {
        outcome.returns(StoredReads.readFrom(place, outcome.result(), invocation));
      }
      reporter
          .doubts()
          .ofCopy(
              read -> read.store().equals(place),
              invocation.arguments().stream().skip(keys.size()).toList(),
              invocation);
    }
  }

  /** Says that the call applies an update to the documents that a filter chooses. */
  public void updates(Draft update, Draft filter) {
    if (!DocumentCondition.of(update, filter, store(), invocation.state()).rematch().holds()) {
      return;
    }
    Operands operands = new Operands(store(), invocation.state());
    List<FieldUses.Application> changes = new FieldUses(update).changes();
    CopiedValues.noteCopies(
        store(),
        changes.stream()
            .filter(it -> it.operator().equals("$rename"))
            .map(FieldUses.Application::path)
            .toList(),
        invocation);
    for (FieldUses.Application change : changes) {
      if (change.operator().equals("$rename")) {
        continue;
      }
      reporter
          .doubts()
          .ofCopy(CopiedValues.column(store(), change.path()), List.of(change.value()), invocation);
      if (change.operator().equals(FieldUses.SETS)) {
        reporter.doubts().ofStatus(store(), change.path(), operands.of(change.value()), invocation);
      }
    }
  }

  /** Says that the argument after {@code keys} becomes the value of their entry. */
  public void putsValue(List<AbstractValue> keys) {
    entryAt(keys)
        .filter(any -> Set.of("set", "put").contains(invocation.method()))
        .ifPresent(entry ->
            outcome.sets(
                Map.of(
                    entry,
                    StoredConstants.of(
                        invocation.argumentOrOpaque(keys.size()), invocation.state()))));
  }

  /**
   * Notes the constant parts of a key, which tell {@code "job:" + id} from {@code "job:" + id +
   * ":draft"}. Only keys with equally many variables are compared, since one variable may hold what
   * another key spells out.
   */
  private void noteKeyPattern() {
    if (kind() == EffectKind.KEY_VALUE_STORE
        && draft.name().isEmpty()
        && invocation.argumentOrOpaque(0).asValue() instanceof Value.Composite key) {
      long variables = key.parts().stream().filter(part -> part.text().isEmpty()).count();
      String pattern =
          key.parts().stream()
              .map(part -> part.text().orElse("?"))
              .collect(Collectors.joining("", "", "\n"));
      if (!pattern.contains("*")) {
        StoreLog.prefixesKeys(store(), Map.of(variables + " variables", pattern), invocation);
      }
    }
  }

  /** Returns the name of an entry in a key-value store, if its key space is known. */
  private Optional<String> entryAt(List<AbstractValue> keys) {
    return kind() == EffectKind.KEY_VALUE_STORE && !store().names().isEmpty()
        ? placeOf(keys).names().stream().findFirst()
        : Optional.empty();
  }

  /** Only its variable tells an injected map from another. */
  private Store placeOf(List<AbstractValue> keys) {
    Stream<AbstractValue> map =
        draft.address().isEmpty() && invocation.typeName().contains("Map")
            ? Syntax.receiverAt(invocation.site(), invocation.frame())
                .flatMap(Expression::variableName)
                .map(CallObjects::constant)
                .stream()
            : draft.address().stream();
    return StoredReads.placeOf(kind().domain(), Stream.concat(map, keys.stream()).toList());
  }

  private Write.Kind writeKind(Judgement judged) {
    if (Guess.DELETING_METHOD.matches(invocation.method())
        || draft.has(Draft.Mark.MOVES)
        || draft.has(Draft.Mark.TAKES)) {
      return Write.Kind.DELETE;
    }
    // A handler shows a key or a condition that is not read. An update of MongoDB has neither.
    boolean rejected =
        judged.rejection().isPresent()
            || (DuplicateKeys.areCaught(invocation)
                && (judged.repetition() == Repetition.UNDECIDED
                    || judged.repetition() == Repetition.ADDS_OR_FAILS
                    || StoreClient.ofDocuments(invocation) != StoreClient.MONGODB));
    return kind().domain() == FailureDomain.NOSQL_DATABASE && rejected
        ? Write.Kind.UNIQUE_ROW
        : Write.Kind.ROW;
  }

  private EffectKind kind() {
    return outcome.kind().orElse(EffectKind.REMOTE_CALL);
  }

  /**
   * Returns the key space or the collection of MongoDB. Of other stores, only the kind is known.
   */
  public Store store() {
    if (kind() != EffectKind.KEY_VALUE_STORE) {
      return new Store(
          outcome.kind().map(EffectKind::domain), MongoCollections.namedBy(invocation));
    }
    return Store.of(
        kind().domain(),
        draft.name().or(() -> invocation.argument(0).flatMap(Draft::prefixOf)).orElse(""));
  }
}
