package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/** What the code knows of the outcome of a send. Belongs to the future that {@code send} gave. */
public sealed interface SendTypestate extends Typestate {

  @Override
  default Typestate afterUnseenUse() {
    return this instanceof Written ? this : new Unseen();
  }

  /** Nothing. */
  record Pending() implements SendTypestate {}

  /** The record is written: the wait for it returned. */
  record Written() implements SendTypestate {}

  /**
   * The send failed, and nothing tells whether the record is written all the same.
   *
   * @param shown the wait or the callback that showed it
   */
  record Failed(Site shown) implements SendTypestate {
    @Override
    public Typestate whenPerhapsToldApart() {
      return new Unseen();
    }
  }

  /**
   * The result of a send in a transaction that nothing has looked at.
   *
   * @param send the send
   * @param producer the id of the producer
   * @param path the calls that lead to the send
   * @param discarded whether nothing takes it, so that nothing will look at it
   */
  record Unchecked(Site send, int producer, List<CallStep> path, boolean discarded)
      implements SendTypestate {

    @Override
    public Typestate whenDiscarded() {
      return new Unchecked(send, producer, path, true);
    }
  }

  /** Perhaps more than can be seen. */
  record Unseen() implements SendTypestate {}
}
