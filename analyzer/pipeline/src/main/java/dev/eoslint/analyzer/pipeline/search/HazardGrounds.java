package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.ManagerLookup;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.List;
import java.util.Optional;

/**
 * Turns the delivery hazards that dialects have found without the model checker, such as a dual
 * write or a send outside its transaction, into evidence ({@link Grounds}) against a pipeline's
 * delivery guarantee.
 */
public record HazardGrounds(List<DeliveryHazard> all) {

  /** Returns what they say against one send or effect. */
  Grounds ofStep(Event step, FlowCode code) {
    return Grounds.all(all.stream().map(hazard -> ofStep(hazard, step, code)));
  }

  private static Grounds ofStep(DeliveryHazard hazard, Event step, FlowCode code) {
    Site site = hazard.site();
    if (hazard instanceof DeliveryHazard.SplitWrite split && step.isAt(site, split.path())) {
      return ofSplitWrite(split);

    } else if (hazard instanceof DeliveryHazard.SendWithoutTransaction send
        && send.doubt().isEmpty()
        && !send.unreadSettings()
        && step.isAt(site, send.path())) {
      return neverWorks(
          site, "The producer is transactional but no transaction is open, so the send throws.");
    } else if (hazard instanceof DeliveryHazard.StraySend stray && step.isAt(site, stray.path())) {
      return ofStraySend(stray);
    } else if (hazard instanceof ProvenHarm early
        && early.kind() == ProvenHarm.Kind.EARLY_COMMIT
        && early.work().equals(step.site())
        && code.has(event -> event.site().equals(site))) {
      return Grounds.broken(
          Harm.LOSS, site, "The record is acknowledged before its writes and sends are durable.");
    }
    return Grounds.NONE;
  }

  private static Grounds ofSplitWrite(DeliveryHazard.SplitWrite split) {
    if (split.order() == DeliveryHazard.SplitWrite.Order.SEND_FIRST) {
      return Grounds.broken(
          Harm.DUPLICATE,
          split.site(),
          "The record is published before the database commits, and again after a rollback.");
    }
    if (split.order() == DeliveryHazard.SplitWrite.Order.UNREAD_ROWS_SETTLED) {
      return Grounds.broken(
          Harm.LOSS, split.write(), "This also deletes the rows that were added after the read.");
    }
    return split.redelivered()
        ? Grounds.NONE
        : Grounds.broken(
            Harm.LOSS,
            split.write(),
            "The database commits first, and nothing sends the record after a crash in between.");
  }

  private static Grounds ofStraySend(DeliveryHazard.StraySend stray) {
    return switch (stray.reason()) {
      case AFTER_COMPLETION ->
          Grounds.broken(
              Harm.LOSS, stray.site(), "The send joins a transaction that has already completed.");
      case OTHER_THREAD, OTHER_FACTORY ->
          neverWorks(stray.site(), "No transaction of its producer is open, so the send throws.");
      case PLAIN_PRODUCER, NESTED_TRANSACTION -> Grounds.NONE;
    };
  }

  /** Returns what they say against all that a listener does. */
  public Grounds ofWhole(FlowCode code) {
    return Grounds.all(all.stream().map(hazard -> ofWhole(hazard, code)));
  }

  private static Grounds ofWhole(DeliveryHazard hazard, FlowCode code) {
    Site site = hazard.site();
    FlowFact flow = code.flow();
    if (hazard instanceof ProvenHarm harm && acknowledgesFailure(harm, code)) {
      return Grounds.broken(
          Harm.LOSS, site, "The record is acknowledged even if its processing fails.");
    } else if (hazard instanceof DeliveryHazard.AcknowledgmentMismatch
        && flow.origin().declaration().contains(site)) {
      return neverWorks(site, "The listener and its container disagree on who commits the offset.");
    } else if (hazard instanceof DeliveryHazard.ManualModeWithAutoCommit manual
        && manual.listener().equals(flow.entry())) {
      return neverWorks(site, "A container with manual acknowledgments rejects auto-commit.");
    } else if (hazard instanceof DeliveryHazard.SecondRetryConsumer
        && flow.origin().declaration().contains(site)) {
      return Grounds.broken(Harm.DUPLICATE, site, "The framework consumes this retry topic too.");
    } else if (hazard instanceof DeliveryHazard.UnnamedManager unnamed
        && unnamed.write().isEmpty()) {
      return unnamed.lookup().map(lookup -> ofLookup(lookup, code)).orElse(Grounds.NONE);
    } else if (hazard instanceof DeliveryHazard.UnfitManager unfit) {
      return ofLookup(unfit.lookup(), code);
    }
    return Grounds.NONE;
  }

  private static Grounds ofLookup(ManagerLookup lookup, FlowCode code) {
    Site site = lookup.site();
    if (lookup.seeker().asksAtStartup()) {
      return neverWorks(site, "No single transaction manager fits, so the service does not start.");
    } else if (lookup.followed()
        && code.methods().stream()
            .anyMatch(method -> method.owner().declaration().site().contains(site))) {
      return neverWorks(
          site,
          "The transaction manager of this method is %s, so the call throws."
              .formatted(
                  lookup.result() == ManagerLookup.Result.MISSING ? "missing" : "ambiguous"));
    } else if (lookup.seeker() == ManagerLookup.Seeker.REPOSITORIES
        && code.has(event ->
            Accesses.effectOf(event)
                .filter(effect -> effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE)
                .isPresent())) {
      return neverWorks(
          site,
          lookup.result() == ManagerLookup.Result.MISSING
              ? "Repositories do not find this transaction manager, so their calls throw."
              : "Repositories get this Kafka transaction manager, which does not cover their writes.");
    }
    return Grounds.NONE;
  }

  private static boolean acknowledgesFailure(ProvenHarm harm, FlowCode code) {
    return harm.context().equals(Optional.of(FailureHandler.ACKNOWLEDGMENT))
        && code.has(event -> event.site().equals(harm.site()))
        && code.has(event -> event.site().equals(harm.work()));
  }

  private static Grounds neverWorks(Site site, String reason) {
    return SecondaryGaps.ofFinding(Doubt.LOSS_AND_DUPLICATE, site, reason);
  }
}
