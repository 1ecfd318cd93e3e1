package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/** The protocol states of consumers. */
public sealed interface ConsumerTypestate extends Typestate {

  /** Who decides which partitions a consumer reads. */
  enum Subscription {
    UNSEEN,
    /** The group, since the consumer subscribes. */
    GROUP,
    /** The code, which assigns them or sets positions. */
    CODE,
    /** The group on some paths, the code on others. */
    EITHER
  }

  /** A consumer that has not polled. */
  record Idle(Subscription subscription) implements ConsumerTypestate {}

  /**
   * A consumer that has polled records.
   *
   * @param site the poll
   * @param loops the loops around the poll
   * @param detachments on which thread it polled
   * @param subscription who decides which partitions it reads
   * @param round what happened since
   */
  record Polled(
      Site site, List<Site> loops, int detachments, Subscription subscription, Round round)
      implements ConsumerTypestate {

    public Polled with(Round other) {
      return new Polled(site, loops, detachments, subscription, other);
    }

    /** Returns whether it polls in a loop that {@code transaction} is begun in. */
    public boolean isAround(InTransaction transaction) {
      return detachments == transaction.detachments()
          && !loops.isEmpty()
          && transaction.loops().containsAll(loops);
    }

    @Override
    public boolean watches(Frame frame) {
      return frame.loops().containsAll(loops);
    }

    @Override
    public Typestate afterUnseenUse() {
      return with(round.setBack());
    }
  }
}
