package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * What is known of the code around a {@link DeliveryHazard.ProvenHarm}, so that a finding can name
 * its parts. Later releases may add more.
 */
public sealed interface HarmContext
    permits FailureHandler, HarmContext.Loop, HarmContext.Acknowledgment, HarmContext.Send {

  /**
   * A poll loop without a transaction.
   *
   * @param consumer the creation of its consumer, since several can run the same code
   * @param configs the settings of that consumer, since a factory can create several at one place;
   *     empty if they do not identify it
   * @param commit the first commit in its code; empty if only auto-commit stores its offsets
   * @param betweenRecords whether the cause stands inside the loop over the records of a poll
   */
  record Loop(
      Site poll,
      Site consumer,
      List<ClientConfig> configs,
      Optional<Site> commit,
      boolean autoCommit,
      boolean betweenRecords)
      implements HarmContext {
    public Loop {
      configs = List.copyOf(configs);
    }

    /** Returns whether it is the loop in which {@code client} polls at {@code call}. */
    public boolean isAt(Site call, Consumer client) {
      return poll.equals(call)
          && consumer.equals(client.creation())
          && (configs.isEmpty() || configs.equals(client.configs()));
    }
  }

  /** A framework commits the offset when the record is acknowledged or its listener returns. */
  record Acknowledgment() implements HarmContext {}

  /**
   * A send whose source is given up whether or not it succeeds.
   *
   * @param settlement the listener whose offset is committed, or the write that marks a row; the
   *     send itself if it is never made
   * @param row whether the source is a database row
   * @param handlers the handlers that would swallow its failure even if the code waited for it
   */
  record Send(Value topic, Site settlement, boolean row, List<Site> handlers)
      implements HarmContext {

    public Send {
      handlers = List.copyOf(handlers);
    }
  }
}
