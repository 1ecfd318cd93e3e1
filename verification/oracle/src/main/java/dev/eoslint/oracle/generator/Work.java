package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Sink;
import java.util.function.Function;

/** Composes the work on one record from steps and from what can surround them. */
final class Work {

  private static final int DEPTH = 3;

  private final Draft draft;
  private final Dice dice;
  private final Steps steps;
  private final Wrappers wrappers;
  private final Transactions transactions;
  private final Inbox inbox;
  private final Rewrites rewrites;
  private final Synchronizations synchronizations;

  Work(Draft draft) {
    this.draft = draft;
    this.dice = draft.dice;
    this.wrappers = new Wrappers(draft);
    this.transactions = new Transactions(draft, wrappers);
    this.steps = new Steps(draft, transactions);
    this.inbox = new Inbox(draft, transactions);
    this.rewrites = new Rewrites(draft, wrappers);
    this.synchronizations = new Synchronizations(draft);
  }

  Code compose(Scope scope) {
    return block(scope, DEPTH);
  }

  /** Composes one send, and nothing else that has a sink. */
  Code sending(Scope scope) {
    if (rewrites.comeUp(35)) {
      return rewrites.around(scope, this::sending);
    } else if (!scope.is(Scope.Within.RETRY) && dice.chance(15)) {
      return wrappers.retry(scope, this::sending);
    } else if (!scope.is(Scope.Within.HELPER) && dice.chance(25)) {
      return wrappers.helper(scope, this::sending);
    } else if (scope.is(Scope.Within.DATABASE_TRANSACTION) && dice.slips("send-on-commit")) {
      return synchronizations.around(scope, steps::send);
    }
    return steps.send(scope);
  }

  private Code block(Scope scope, int depth) {
    if (rewrites.comeUp(16)) {
      return rewrites.around(scope, place -> block(place, depth));
    }
    if (depth == 0 || dice.chance(depth == DEPTH ? 10 : 35)) {
      return step(scope);
    }
    Function<Scope, Code> inner = place -> block(place, depth - 1);
    boolean inTransaction = scope.is(Scope.Within.DATABASE_TRANSACTION);
    // A Kafka transaction gets its send first, so that it has an output.
    boolean sendIsDue = draft.transactional && draft.sinks().isEmpty();
    if (!sendIsDue && !draft.uses("inbox") && dice.chance(draft.spring() ? 40 : 22)) {
      return inbox.around(scope, inner);
    }
    if (draft.hasRoom() && dice.chance(sendIsDue ? 40 : 28)) {
      Code first = inner.apply(scope.withoutExit());
      return first.then(inner.apply(scope));
    }
    if (scope.share() == Sink.Share.ALL && dice.chance(22)) {
      return branch(scope, inner);
    }
    if (!scope.is(Scope.Within.RETRY)
        && dice.chance(22)
        && (!sendIsDue || dice.slips("retry-in-kafka-transaction"))) {
      return wrappers.retry(scope, inner);
    }
    if (!scope.is(Scope.Within.HANDLER) && dice.chance(35)) {
      return wrappers.handler(scope, inner);
    }
    if (wrappers.canHandOff(scope) && dice.chance(25)) {
      return wrappers.handOff(scope, inner);
    }
    if (!sendIsDue && !inTransaction && dice.chance(20)) {
      return transactions.around(scope, place -> steps.write(place).then(step(place)));
    }
    return scope.is(Scope.Within.HELPER) ? step(scope) : wrappers.helper(scope, inner);
  }

  private Code step(Scope scope) {
    return draft.spring() && scope.is(Scope.Within.DATABASE_TRANSACTION) && dice.chance(30)
        ? synchronizations.around(scope, this::directStep)
        : directStep(scope);
  }

  private Code directStep(Scope scope) {
    boolean marked = scope.is(Scope.Within.INBOX);
    if (draft.transactional) {
      boolean repeats = marked || scope.is(Scope.Within.RETRY);
      if (draft.sinks().isEmpty()
          || (dice.chance(35) && (!repeats || dice.slips("tx-send-in-inbox-or-retry")))) {
        return steps.send(scope);
      }
    } else if (dice.chance(marked ? 15 : 38)) {
      return steps.send(scope);
    }
    return dice.chance(marked || draft.jpa ? 20 : 45) ? steps.request(scope) : steps.write(scope);
  }

  private Code branch(Scope scope, Function<Scope, Code> inner) {
    String amount = draft.input.amount;
    Scope charges = scope.only(Sink.Share.CHARGES);
    if (draft.hasRoom() && dice.maybe(35, "branch")) {
      Code first = inner.apply(charges);
      Code second = inner.apply(scope.only(Sink.Share.REFUNDS));
      return Code.of("if ($ >= 0) {\n$\n} else {\n$\n}", amount, first, second);
    }
    if (scope.exit().isPresent() && dice.maybe(70, "filter-by-exit")) {
      String exit = scope.exit().get();
      boolean breaks = exit.equals("continue;") && dice.slips("break-for-continue");
      return Code.of(
          "if ($ < 0) {\n$\n}\n$", amount, breaks ? "break;" : exit, inner.apply(charges));
    }
    dice.pick("filter");
    return Code.of("if ($ >= 0) {\n$\n}", amount, inner.apply(charges));
  }
}
