package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Kind;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Stake;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;

/** Creates the losses that a setting, a handler or a call shows without a search. */
public final class EvidentHarms {

  private EvidentHarms() {}

  /** The handler at {@code site} ends the failure of {@code work}, and its record is skipped. */
  public static ProvenHarm skipped(
      Site site, FailureHandler handler, Site work, Explanation words) {
    return at(site, Kind.SWALLOWED, work, Stake.WORK).in(handler, words);
  }

  /**
   * The handler at {@code site} ends a failure, and the transaction commits what was sent before
   * it.
   */
  public static ProvenHarm committedAfterFailure(
      Site site, FailureHandler handler, Site send, Explanation words) {
    return at(site, Kind.SWALLOWED_IN_TRANSACTION, send, Stake.WORK).in(handler, words);
  }

  /** The record is acknowledged at {@code site}, before {@code work}. */
  public static ProvenHarm acknowledgedEarly(Site site, Site work, Explanation words) {
    return acknowledgedEarly(site, work, words, Stake.WORK);
  }

  /** The same, where a setting may have asked for it. */
  public static ProvenHarm acknowledgedEarly(Site site, Site work, Explanation words, Stake stake) {
    return at(site, Kind.EARLY_COMMIT, work, stake).in(new HarmContext.Acknowledgment(), words);
  }

  /** The offset is committed while another thread does {@code work}. */
  public static ProvenHarm handedOff(Site site, Site work, Explanation words) {
    return at(site, Kind.HAND_OFF, work, Stake.WORK).in(new HarmContext.Acknowledgment(), words);
  }

  /** A later record can be acknowledged before {@code work} is done for an earlier one. */
  public static ProvenHarm outOfOrder(Site site, Site work, Explanation words) {
    return at(site, Kind.OUT_OF_ORDER, work, Stake.WORK)
        .in(new HarmContext.Acknowledgment(), words);
  }

  /** The source of a send is given up whether or not it succeeds; see {@link HarmContext.Send}. */
  public static ProvenHarm unconfirmed(
      Site send,
      Value topic,
      Site settlement,
      boolean row,
      List<CallStep> path,
      Explanation words) {
    return new ProvenHarm(
            send,
            Kind.UNCONFIRMED_SEND,
            settlement,
            send,
            topic.text().orElse(""),
            path,
            Counterexample.NONE)
        .in(new HarmContext.Send(topic, settlement, row, List.of()), words);
  }

  private static ProvenHarm at(Site site, Kind kind, Site work, Stake stake) {
    return new ProvenHarm(site, kind, work, work, "", List.of(), Counterexample.NONE, stake, "");
  }
}
