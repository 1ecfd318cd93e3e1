package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.persistence.SqlWrite;
import dev.eoslint.analyzer.dialect.effect.persistence.UnreadSaves;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports a call without source code in a Kafka transaction as an external side effect if {@link
 * Commands} takes it to change something, as {@code billing.charge(order)} does. It adds the
 * idempotency keys and duplicate checks that guard the call.
 */
public final class CommandEffects implements CallObserver, FlowTracker {

  private final Commands commands;
  private final CommandKeys keys = new CommandKeys();
  private final Set<Site> reported = new HashSet<>();

  public CommandEffects(Commands commands) {
    this.commands = commands;
  }

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  @Override
  public AbstractValue unknownResult(Invocation call, AbstractValue result) {
    UnfollowedCall unseen =
        new UnfollowedCall(
            UnfollowedCall.Reason.NOT_IN_VIEW,
            call.site(),
            call.type(),
            call.receiver(),
            call.method(),
            call.arguments(),
            call.state(),
            call.frame());
    Commands.Role role = commands.roleOf(unseen);
    if (role == Commands.Role.NONE) {
      return result;
    }

    Collaborator target = commands.targetOf(unseen);
    Optional<Check.Kind> check = checkBy(call, target, role);
    if (check.isPresent()) {
      return Checks.resultOf(
          Check.of(check.get(), target.describe(call.method()), storeOf(target), call),
          result,
          call.state());
    } else if (role == Commands.Role.HARMLESS) {
      keys.note(call);
    } else if (!continuesCommand(call)) {
      reported.add(call.site());
      call.engine()
          .semantics(EffectReporter.class)
          .forEach(reporter -> report(call, target, role, reporter));
    }
    return result;
  }

  /** {@code sdk.create(order).execute()} is one command. */
  private boolean continuesCommand(Invocation call) {
    return Syntax.receiverAt(call.site(), call.frame()).stream()
        .flatMap(receiver -> Syntax.partsOf(receiver).stream())
        .map(Expression::site)
        .anyMatch(reported::contains);
  }

  private void report(
      Invocation call, Collaborator target, Commands.Role role, EffectReporter reporter) {
    String name = target.describe(call.method());
    Optional<WriteDescription> statement = SqlWrite.ofArguments(call);
    if (statement.isPresent() && SqlWrite.runsQuery(call)) {
      reporter.happens(EffectKind.SQL, name, statement.get(), call);
      return;
    }
    Basis basis = basisOf(call, target, role);
    boolean database =
        statement.isPresent() || target.guesser().occursIn(Guess.DATABASE_WORD, name);
    reporter.mayHappen(
        database ? EffectKind.SQL : EffectKind.REMOTE_CALL,
        name,
        statement.orElseGet(() -> WriteDescription.unknown(basis).carrying(keys.of(call))),
        call);
    reporter.ledger().addCommand(storeOf(target));
  }

  /** Returns what suggests that a retry repeats a change. An entity's id says more than names. */
  private static Basis basisOf(Invocation call, Collaborator target, Commands.Role role) {
    Optional<UnreadSaves.Row> row =
        call.engine().semantics(UnreadSaves.class).stream()
            .flatMap(saves -> saves.rowOfRetry(call).stream())
            .findFirst();
    if (row.isPresent()) {
      return row.get() == UnreadSaves.Row.SAME ? Basis.SEEMS_REPEATABLE : Basis.UNKNOWN_CODE;
    } else if (role != Commands.Role.COMMAND) {
      return Basis.SEEMS_REPEATABLE;
    }
    return new CommandSigns(call, target).arePresent() ? Basis.UNKNOWN_CODE : Basis.UNKNOWN_EFFECT;
  }

  /** Returns in what way the result may tell a retry from the first attempt. */
  private static Optional<Check.Kind> checkBy(
      Invocation call, Collaborator target, Commands.Role role) {
    if (target.reach() == Collaborator.Reach.DATA
        || target.staysInProcess()
        || IdempotencyNames.handlesKey(call.method())
        || call.arguments().stream()
            .allMatch(key -> ValueOrigins.of(key, call.state()).flaw().isPresent())
        || Syntax.isDropped(call.site(), call.frame())) {
      return Optional.empty();
    } else if (target.guesser().matches(Guess.CLAIMING_METHOD, call.method())
        || (role != Commands.Role.COMMAND
            && IdempotencyNames.isInbox(target.describe(call.method())))) {
      return Optional.of(Check.Kind.UNTRACKED);
    }
    return Optional.of(Check.Kind.UNSEEN_LOOKUP)
        .filter(any ->
            role == Commands.Role.HARMLESS
                && target.guesser().matches(Guess.DUPLICATE_LOOKUP, call.method()));
  }

  private static Store storeOf(Collaborator target) {
    return new Store(Optional.empty(), List.of(target.name()));
  }
}
