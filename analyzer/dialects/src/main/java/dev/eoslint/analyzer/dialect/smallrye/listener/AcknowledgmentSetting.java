package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/** Judges when a listener acknowledges, as its {@code @Acknowledgment} or its signature sets it. */
record AcknowledgmentSetting(ListenerRun run) {

  Optional<DeliveryHazard> acknowledgedBeforeProcessing(Site processing) {
    Signature signature = run.signature();
    if (signature.acknowledgment() != Signature.Acknowledgment.PRE_PROCESSING
        || !CommitStrategy.assumed(run.channel()).commitsAcknowledged()) {
      return Optional.empty();
    }
    Optional<Site> annotation = signature.acknowledgmentAnnotation().map(Annotation::site);
    return Optional.of(
        EvidentHarms.acknowledgedEarly(
            annotation.orElse(run.entry()),
            processing,
            Explanation.of(
                "Record is acknowledged before it is processed: %s."
                    .formatted(
                        annotation.isPresent()
                            ? "the strategy is PRE_PROCESSING"
                            : "this signature defaults to PRE_PROCESSING"),
                "If the processing fails or the process stops, the record is not read again.",
                acknowledgeLater(annotation.isPresent())),
            annotation.isPresent()
                ? DeliveryHazard.ProvenHarm.Stake.DELIBERATE
                : DeliveryHazard.ProvenHarm.Stake.WORK));
  }

  private String acknowledgeLater(boolean annotated) {
    if (run.signature().takesStream()) {
      return "Take and return a stream of Messages with MANUAL acknowledgment, and make each result"
          + " with message.withPayload().";
    }
    return annotated && !run.signature().takesMessages()
        ? "Change the strategy to POST_PROCESSING."
        : "Take the Message with MANUAL acknowledgment, and call ack() after the record has been processed.";
  }

  Optional<DeliveryHazard> neverAcknowledged() {
    Signature signature = run.signature();
    boolean never =
        switch (signature.acknowledgment()) {
          case MANUAL -> signature.onlyReadsMessage();
          case NONE -> signature.onlyReadsMessage() || !signature.takesMessages();
          case PRE_PROCESSING, POST_PROCESSING -> false;
        };
    if (!never
        || !CommitStrategy.of(run.channel()).commitsAcknowledged()
        || run.channel().isExposed()) {
      return Optional.empty();
    }
    return Optional.of(
        mismatch(
            run.entry(),
            signature.acknowledgmentAnnotation().map(Annotation::site),
            Explanation.of(
                "Listener never acknowledges the records of channel '%s'."
                    .formatted(run.channel().name()),
                "Their offsets are never committed, so each restart processes them again or, with"
                    + " auto.offset.reset=latest, skips what has arrived since.",
                acknowledgeAtAll())));
  }

  private String acknowledgeAtAll() {
    if (!run.signature().takesMessages()) {
      return "Remove @Acknowledgment, so that a record is acknowledged when the method returns.";
    }
    return run.signature().mediator().outputs().isEmpty()
        ? "Return message.ack() when the record has been processed."
        : "Return message.withPayload(result), which passes the acknowledgment on.";
  }

  DeliveryHazard mismatch(Site site, Optional<Site> cause, Explanation explanation) {
    return new DeliveryHazard.AcknowledgmentMismatch(
        site, run.signature().acknowledgment().name(), true, cause, false, explanation);
  }
}
