package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.GeneratedId;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.jdk.TemporaryFiles;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect.Basis;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the writes to stores without SQL, from what the steps of a row have said. */
record StoreWrites(Invocation call, Draft draft) {
  private static final String REJECTIONS = "exceptions for an existing key";

  /** Notes that the write fails on an existing key, with an exception of one of these names. */
  void onlyNew(String exceptions) {
    draft.attributes().put(REJECTIONS, CallObjects.constant(exceptions));
  }

  /** Describes a call that adds another effect, unless a key is in the part that is not seen. */
  WriteDescription adds(String harm) {
    if (draft.has(Draft.Mark.KEY_EXPIRES)
        && !draft.has(Draft.Mark.KEY_LASTS)
        && draft.keys(call).stream().allMatch(key -> key.origins().flaw().isEmpty())) {
      return WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    }
    return draft.isPartlyUnseen()
        ? WriteDescription.unknown(
                draft.condition().isPresent() ? Basis.CODE : Basis.UNKNOWN_CONTENT)
            .carrying(draft.keys(call))
        : draft.protecting(WriteDescription.add(harm), call).meeting(conflict());
  }

  /**
   * Describes storing an object that can hold its own id.
   *
   * @param harm what a retry does if it has none; empty if the store always asks for one
   */
  WriteDescription stores(WriteOperation operation, Optional<Draft> object, String harm) {
    Draft stored = object.orElseGet(Draft::empty);
    Optional<ValueOrigins> id =
        stored
            .identity()
            .map(value ->
                GeneratedId.inKey(
                    ValueOrigins.of(value, call.state()), value.sources(), "", call.state()));
    if ((object.isEmpty() || stored.isPartlyUnseen())
        && id.filter(ValueOrigins::changesOnRetry).isEmpty()) {
      return WriteDescription.unknown(
          harm.isEmpty() || id.isPresent() || DuplicateKeys.areCaught(call)
              ? Basis.SEEMS_REPEATABLE
              : operation == WriteOperation.INSERT ? Basis.UNKNOWN_ID : Basis.UNKNOWN_EFFECT);
    } else if (stored.accumulation().isPresent()) {
      return new StoreWrites(call, stored).adds(stored.accumulation().get());
    } else if (id.isPresent()) {
      return under(operation, id.get());
    } else if (harm.isEmpty()) {
      return WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    }
    // Indexes are not visible, so only its name suggests that a collection is keyed by the record.
    return draft.name().filter(IdempotencyNames::isInbox).isPresent()
        ? WriteDescription.of(WriteOperation.INSERT)
            .basedOn(DuplicateKeys.areCaught(call) ? Basis.CODE : Basis.UNKNOWN_SCHEMA)
        : WriteDescription.of(operation, harm).meeting(conflict());
  }

  WriteDescription pops() {
    return drains()
        ? WriteDescription.unknown(Basis.SEEMS_REPEATABLE)
        : adds("a retry removes another element");
  }

  /** Returns whether a loop takes elements while there are any, and so leaves none for a retry. */
  boolean drains() {
    return CallStack.around(call.site(), call.frame()).stream()
        .anyMatch(level ->
            level.call().equals(call.site())
                && level.statement() instanceof Statement.Loop loop
                && loop.condition().stream()
                    .flatMap(test -> Syntax.partsOf(test).stream())
                    .anyMatch(part ->
                        part.site().equals(call.site())
                            || (loop.initialisers().isEmpty()
                                && part instanceof Expression.Call asked
                                && LibraryName.PRESENCE_TEST.matches(asked.name()))));
  }

  /** Describes a write that replaces what is there under the same keys. */
  WriteDescription puts(List<AbstractValue> keys) {
    List<AbstractValue> address = Stream.concat(draft.address().stream(), keys.stream()).toList();
    ValueOrigins key = ValueOrigins.ofAll(address, call.state());
    if (ScratchFiles.hasNewName(call, address)) {
      return address.stream().allMatch(TemporaryFiles::isName)
          ? WriteDescription.set()
          : WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    }
    if (draft.has(Draft.Mark.EXPIRES) && key.isUntraced() && !key.changesOnRetry()) {
      // Under another key, a retry would only leave a spare entry until it expires.
      return WriteDescription.set();
    }
    if (key.isUntraced()
        && !key.changesOnRetry()
        && !draft.isPartlyUnseen()
        && PutBacks.include(call)) {
      return WriteDescription.set();
    }
    return draft.isPartlyUnseen() && !key.changesOnRetry()
        ? WriteDescription.unknown(Basis.CODE)
        : under(WriteOperation.UPSERT, key);
  }

  /** A condition that nothing is there yet holds again under a new key, so it is no guard. */
  private WriteDescription under(WriteOperation operation, ValueOrigins key) {
    Optional<String> rejections =
        Optional.ofNullable(draft.attributes().get(REJECTIONS)).flatMap(AbstractValue::text);
    if (!key.changesOnRetry() && rejections.filter(this::mayBeHandled).isPresent()) {
      return WriteDescription.unknown(Basis.CODE);
    }
    return WriteDescription.of(rejections.isPresent() ? WriteOperation.INSERT : operation)
        .under(WriteDescription.Key.named(key))
        .carrying(draft.keys(call))
        .meeting(conflict());
  }

  private SecondRun.Conflict conflict() {
    return StoreClient.ofDocuments(call).conflict(SecondRun.OtherKey.UNSEEN, call);
  }

  /** An asynchronous client hands its failure to a future or a listener, which is not followed. */
  private boolean mayBeHandled(String exceptions) {
    return !DuplicateKeys.areCaught(call)
        && (call.typeName().endsWith("AsyncClient")
            || call.method().endsWith("Async")
            || call.frame().handled().stream()
                .map(Words::afterLastDot)
                .anyMatch(List.of(exceptions.split(" "))::contains));
  }

  /**
   * Describes the trimming of a list, which keeps the same elements only if it counts from one end.
   */
  static WriteDescription trims(Optional<String> start, Optional<String> end) {
    boolean keepsFirst =
        start.filter("0"::equals).isPresent()
            && end.filter(last -> last.startsWith("-") && !last.equals("-1")).isEmpty();
    boolean keepsLast =
        end.filter("-1"::equals).isPresent()
            && start.filter(first -> first.startsWith("-")).isPresent();
    if (keepsFirst || keepsLast) {
      return WriteDescription.set();
    }
    return start.isPresent() && end.isPresent() && !start.get().startsWith("-")
        ? WriteDescription.add("a retry removes further elements")
        : WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
  }
}
