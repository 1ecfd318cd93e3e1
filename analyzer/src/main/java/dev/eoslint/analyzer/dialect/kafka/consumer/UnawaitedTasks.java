package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Finds commits of a whole poll that follow the submission of tasks with no wait in between. */
public final class UnawaitedTasks {
  private final FactCollector facts;

  /** Calls such as {@code records.isEmpty()}, which say nothing about the progress of tasks. */
  private final Set<Site> batchQueries = new HashSet<>();

  private final Map<Site, Frame> submissions = new LinkedHashMap<>();
  private int execution;

  public UnawaitedTasks(FactCollector facts) {
    this.facts = facts;
  }

  /** Sees a call of any library. */
  public void called(Invocation invocation) {
    if (!facts.loops().hasPolled()) {
      return;
    }
    if (execution != facts.execution()) {
      execution = facts.execution();
      submissions.clear();
      batchQueries.clear();
    }
    if (invocation.isOn(KafkaTypes.CONSUMER_RECORDS)) {
      batchQueries.add(invocation.site());
    } else if (LoopCalls.givesTasks(invocation)) {
      submissions.put(invocation.site(), invocation.frame());
    } else if (commitsWholePoll(invocation)) {
      submissions.forEach((call, frame) -> commits(call, frame, invocation));
    } else {
      submissions.values().removeIf(frame -> mayWait(frame, invocation));
    }
  }

  private static boolean commitsWholePoll(Invocation invocation) {
    return KafkaTypes.isConsumer(invocation.type())
        && Set.of("commitSync", "commitAsync").contains(invocation.method())
        && !PlainLoops.givesOffsets(invocation);
  }

  /** Any library may be the one that waits, and so may a loop around a sleep. */
  private static boolean mayWait(Frame submission, Invocation invocation) {
    Frame frame = invocation.frame();
    boolean harmless = LoopCalls.isHarmless(invocation) || invocation.isOn("java.time.Duration");
    return frame.detachments() == submission.detachments()
        && (!harmless || !submission.loops().containsAll(frame.repetitions()));
  }

  private void commits(Site call, Frame submission, Invocation commit) {
    boolean unconditional =
        commit.frame().conditions().stream()
            .allMatch(
                condition ->
                    submission.conditions().contains(condition)
                        || batchQueries.stream().anyMatch(condition::contains));
    if (unconditional && commit.frame().detachments() == submission.detachments()) {
      facts
          .protocol()
          .addPollingFault(
              new PollingFault(
                  PollingFault.Kind.COMMITS_BEFORE_TASKS_END,
                  commit.site(),
                  call,
                  commit.frame().path()));
    }
  }
}
