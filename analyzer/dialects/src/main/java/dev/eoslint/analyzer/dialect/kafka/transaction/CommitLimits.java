package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.CollectedBatch;
import dev.eoslint.analyzer.model.CountedCommit;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TimedCommit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Sees what a transaction waits for before it is committed: a number of records, or a time. */
final class CommitLimits {

  private CommitLimits() {}

  /** Looks at {@code end}, the commit of {@code scope}. */
  static void note(ScopeFact scope, Invocation end) {
    noteCount(scope, end);
    noteTime(scope, end);
    noteCollection(scope, end);
    if (isUnderThreshold(scope, end)) {
      scope.markEnding(ScopeFact.Ending.AT_THRESHOLD);
    }
  }

  private static void noteCount(ScopeFact scope, Invocation end) {
    List<Site> conditions = end.frame().conditions();
    Optional<Site> count =
        conditions.stream()
            .filter(condition -> !scope.conditions().contains(condition))
            .filter(end.engine()::isCount)
            .findFirst();
    if (count.isPresent()) {
      scope.markEndingAtCount(count.get());
      List<CallStep> path = scope.pathFrom(end.frame().path());
      countLimit(count.get(), end)
          .ifPresent(records -> scope.add(new CountedCommit(count.get(), records, path)));
      return;
    }
    scope.markEnding(ScopeFact.Ending.WITHOUT_COUNT);
    if (!conditions.stream().allMatch(end.engine()::isCount)) {
      scope.markEnding(ScopeFact.Ending.ON_CONDITION);
    }
  }

  private static void noteCollection(ScopeFact scope, Invocation end) {
    for (Site condition : scope.conditions()) {
      Set<Site> loops = end.engine().loopsOverCounted(condition);
      if (!loops.isEmpty()) {
        List<CallStep> path = scope.pathFrom(end.frame().path());
        countLimit(condition, end)
            .ifPresent(
                records -> scope.addCollected(new CollectedBatch(condition, records, path), loops));
      }
    }
  }

  /** A commit behind the loop over the input, which nothing decides on, ends what is left. */
  private static void noteTime(ScopeFact scope, Invocation end) {
    boolean timed = false;
    for (Site condition : end.frame().conditions()) {
      OptionalLong time =
          scope.conditions().contains(condition)
              ? OptionalLong.empty()
              : end.engine().timeLimit(condition, end.site(), end.state(), end.frame());
      if (time.isPresent() && !timed) {
        timed = true;
        scope.add(new TimedCommit(condition, time.getAsLong(), scope.pathFrom(end.frame().path())));
      }
    }
    boolean last = end.frame().conditions().isEmpty() && end.frame().loops().isEmpty();
    if (!timed && !last) {
      scope.markEnding(ScopeFact.Ending.BEFORE_TIME);
    }
  }

  /**
   * Returns whether {@code begin} is made again and again, or at some other time, and not only
   * where a collection has become large.
   */
  static boolean needsNoCollection(Invocation begin) {
    Frame frame = begin.frame();
    boolean large =
        frame.conditions().stream()
            .filter(condition -> !begin.engine().loopsOverCounted(condition).isEmpty())
            .anyMatch(condition -> countLimit(condition, begin).isPresent());
    return !large
        && (!frame.loops().isEmpty()
            || frame.detachments() > 0
            || frame.entered().stream().anyMatch(Handlers::isOne));
  }

  /**
   * Whether a count, a size or a time decides on the commit. Where one decides on the begin too,
   * both may ask for the same, so that each transaction ends in the round that begins it.
   */
  private static boolean isUnderThreshold(ScopeFact scope, Invocation invocation) {
    Engine engine = invocation.engine();
    return scope.conditions().stream().noneMatch(engine::isThreshold)
        && invocation.frame().conditions().stream().anyMatch(engine::isThreshold);
  }

  private static OptionalLong countLimit(Site condition, Invocation call) {
    return call.engine().countLimit(condition, call.site(), call.state(), call.frame());
  }
}
