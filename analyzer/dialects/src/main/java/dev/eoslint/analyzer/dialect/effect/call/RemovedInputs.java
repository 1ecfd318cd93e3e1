package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.CallRule;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.FailureDomain;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds a run that removes a file or object after a call that needs one. Its retry may fail at that
 * call, so the removal is not safe to repeat. The names are not compared, since the two calls
 * seldom get them in the same form.
 */
public final class RemovedInputs implements CallObserver {
  private static final Set<FailureDomain> DOMAINS =
      Set.of(FailureDomain.OBJECT_STORE, FailureDomain.FILE_SYSTEM);
  private static final Store FILES = Store.of(FailureDomain.FILE_SYSTEM, "");
  private static final Set<String> FILE_TYPES = Set.of("java.io.File", "java.nio.file.Path");

  /** The source files that convert a path, so that the syntax of no other is searched. */
  private final Set<String> conversions = new HashSet<>();

  private record Needed(Store store) implements PathFact {}

  private record Stored(Store store) implements PathFact {}

  /** A file whose name is new in each attempt, and so is none that the record names. */
  private record Temporary() implements PathFact {}

  /** Takes a library that is given a file to open it. The tables tell that of the file APIs. */
  @Override
  public void observe(Invocation call) {
    if (call.method().equals("toFile") || call.method().equals("toPath")) {
      conversions.add(call.site().file());
    } else if (!call.arguments().isEmpty()
        && (call.arguments().stream().anyMatch(RemovedInputs::isFile) || isGivenConversion(call))
        && !LibraryName.JDK_OR_LOGGING_TYPE.matches(call.typeName())
        && !LibraryName.LOCAL_FILE_API.matches(call.typeName())) {
      noteNeeded(
          FILES,
          call.arguments().stream().filter(RemovedInputs::isFile).findFirst().orElse(nameIn(call)),
          call);
    }
  }

  private static boolean isFile(AbstractValue value) {
    return value.typeIfOpaque().filter(type -> FILE_TYPES.contains(type.name())).isPresent();
  }

  /** The result of {@code toFile()} has no type until a variable holds it. */
  private boolean isGivenConversion(Invocation call) {
    return conversions.contains(call.site().file())
        && Syntax.argumentsAt(call.site(), call.frame())
            .anyMatch(argument -> argument.isCallOf("toFile") || argument.isCallOf("toPath"));
  }

  /** Notes what a call that has no effect of its own does with a local file. */
  public static void noteInert(CallRule rule, Invocation call) {
    if (rule.has(RowStep.Kind.MAKES)) {
      call.state().addFact(new Temporary());
    } else if (rule.has(RowStep.Kind.NEEDS)) {
      noteNeeded(FILES, nameIn(call), call);
    }
  }

  /** Notes what a call needs or stores, and returns its write; undecided if it removes an input. */
  static WriteDescription applyTo(
      WriteDescription write, Draft draft, Store store, Invocation call) {
    if (store.domain().filter(DOMAINS::contains).isEmpty()) {
      return write;
    }
    State state = call.state();
    if (draft.has(Draft.Mark.NEEDS)) {
      noteNeeded(store, nameIn(call), call);
    }
    if (!draft.has(Draft.Mark.REMOVES)) {
      if (write.operation() != WriteOperation.READ) {
        boolean temporary = call.arguments().stream().anyMatch(name -> isNew(store, name, state));
        state.addFact(temporary ? new Temporary() : new Stored(store));
      }
      return write;
    }
    return state.allStatuses(Needed.class).contains(new Needed(store))
            && !isNew(store, nameIn(call), state)
            && WriteJudge.judge(write).repetition() == Repetition.SAME_END_STATE
        ? WriteDescription.unknown(Basis.REMOVED_INPUT)
        : write;
  }

  /** Notes a need of something that the run has neither made nor tested for. */
  private static void noteNeeded(Store store, AbstractValue name, Invocation call) {
    State state = call.state();
    boolean mayBeTemporary =
        store.equals(FILES)
            && !state.allStatuses(Temporary.class).isEmpty()
            && !ValueOrigins.of(name, state).isOfRecord();
    if (!mayBeTemporary
        && !isNew(store, name, state)
        && !state.allStatuses(Stored.class).contains(new Stored(store))
        && !Checks.followsCheckOf(store, call)) {
      state.addFact(new Needed(store));
    }
  }

  private static boolean isNew(Store store, AbstractValue name, State state) {
    return store.equals(FILES) && ValueOrigins.ofContent(name, state).changesOnRetry();
  }

  private static AbstractValue nameIn(Invocation call) {
    return call.argument(0).or(call::receiver).orElseGet(AbstractValue::opaque);
  }
}
