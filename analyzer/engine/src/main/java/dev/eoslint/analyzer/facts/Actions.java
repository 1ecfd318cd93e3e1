package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.CollectedBatch;
import dev.eoslint.analyzer.model.CountedCommit;
import dev.eoslint.analyzer.model.DatabaseCommit;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.GuardedSend;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.TimedCommit;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.model.WholeInput;
import java.util.Arrays;
import java.util.List;

/** Copies of actions with another path. */
public final class Actions {

  private Actions() {}

  /** Returns {@code action} as it is reached over {@code path}. */
  public static Action withPath(Action action, List<CallStep> path) {
    if (action instanceof Action.Send send) {
      return new Action.Send(send.site(), send.topic(), send.foreign(), path);
    } else if (action instanceof Action.OffsetCommit commit) {
      return new Action.OffsetCommit(commit.site(), commit.means(), path);
    } else if (action instanceof Wait wait) {
      return new Wait(
          wait.site(),
          wait.call(),
          wait.length(),
          wait.afterFirstWrite(),
          wait.forEachRecord(),
          wait.conditional(),
          path,
          wait.delaysPollForEachRecord());
    } else if (action instanceof CollectedBatch batch) {
      return new CollectedBatch(batch.site(), batch.records(), path);
    } else if (action instanceof CountedCommit commit) {
      return new CountedCommit(commit.site(), commit.records(), path);
    } else if (action instanceof TimedCommit commit) {
      return new TimedCommit(commit.site(), commit.milliseconds(), path);
    } else if (action instanceof WholeInput input) {
      return new WholeInput(input.site(), input.input(), input.oneShot(), path);
    } else if (action instanceof DatabaseCommit commit) {
      return new DatabaseCommit(
          commit.site(), commit.call(), commit.writes(), commit.remembers(), commit.inside(), path);
    } else if (action instanceof GuardedSend send) {
      return new GuardedSend(
          send.site(), send.check(), send.call(), send.mark(), send.order(), path);
    }
    Effect effect = (Effect) action;
    return copy(effect, effect.evidence(), path, effect.failsOnRetry());
  }

  static Effect copy(
      Effect of, List<IdempotencyEvidence> evidence, List<CallStep> path, boolean failsOnRetry) {
    return new Effect(
        of.site(),
        of.kind(),
        of.call(),
        of.repetition(),
        of.reason(),
        evidence,
        path,
        of.basis(),
        of.declarableType(),
        failsOnRetry,
        of.grounds());
  }

  /** Returns the calls of {@code inner} after those that it shares with {@code outer}. */
  static List<CallStep> pathBetween(List<CallStep> outer, List<CallStep> inner) {
    int differing = Arrays.mismatch(outer.toArray(), inner.toArray());
    return inner.subList(differing < 0 ? inner.size() : differing, inner.size());
  }
}
