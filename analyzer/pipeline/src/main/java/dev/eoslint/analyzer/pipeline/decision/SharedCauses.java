package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect.Outcome;
import dev.eoslint.analyzer.pipeline.decision.Refutations.Reason;
import dev.eoslint.analyzer.pipeline.program.AutoCommit;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.Exemption;
import java.util.List;
import java.util.Optional;

/**
 * Avoids several findings for one mistake. It tells when a loss needs no finding of its own, mostly
 * because another one names its root cause, and words that reason.
 */
record SharedCauses(FlowCode code, Search search, FactCollector facts) {

  /** Returns why a loss needs no finding of its own. */
  Optional<Reason> of(Loss loss, List<Loss> all) {
    return all.stream()
        .filter(other -> other.evident() && precedes(other, loss))
        .findFirst()
        .map(SharedCauses::followsFrom)
        .or(() ->
            isChainedSend(loss, all)
                ? Optional.of(unconfirmed(loss.step().site()))
                : byCause(loss));
  }

  static Reason followsFrom(Loss cause) {
    return new Reason(
        Outcome.SAME_CAUSE,
        "A loss here goes back to the problem at %s.".formatted(cause.site().briefly()));
  }

  private static Reason unconfirmed(Site send) {
    return new Reason(
        Outcome.SAME_CAUSE,
        "The result of the send at %s is not checked in time.".formatted(send.briefly()));
  }

  /** A mark in the work's own transaction only commits alone if a handler swallows the failure. */
  private boolean isMarkedWithWork(Loss loss) {
    Site mark = loss.violation().other();
    var open =
        code.events(it -> it.isWork() && List.of(mark, loss.step().site()).contains(it.site()))
            .map(it ->
                Transactions.around(it.frame())
                    .database()
                    .filter(any -> it.is(Operation.Basic.DATABASE_WRITE)))
            .distinct()
            .toList();
    return code.trace().meanings().accesses().anyMatch(it -> it.site().equals(mark))
        && open.size() == 1
        && open.get(0).isPresent();
  }

  /**
   * A buffer or a task has its own bookkeeping, which the search takes for a mark or for a skipped
   * record. A handler or a task inside another belongs to that one, and all that waits for the same
   * work is one buffer.
   */
  private boolean precedes(Loss other, Loss loss) {
    return switch (loss.cause()) {
      case MARKED_EARLY, UNPROCESSED, REFUSED ->
          other.cause() == Cause.SWALLOWED
              ? List.of(loss.violation().other(), loss.step().site()).contains(other.step().site())
                  && isMarkedWithWork(loss)
              : (other.cause() == Cause.BUFFERED || other.cause() == Cause.HAND_OFF)
                  && other.step().site().equals(loss.step().site());
      case BUFFERED ->
          other.cause() == Cause.BUFFERED
              && other.step().site().equals(loss.step().site())
              && other.site().compareTo(loss.site()) < 0;
      case SWALLOWED ->
          (other.cause() == Cause.SWALLOWED
                  && !other.site().equals(loss.site())
                  && other.site().contains(loss.site()))
              || keepsByUnconfirmedSend(loss, other)
              // A chain that nothing waits for does not fail in the try that subscribes to it.
              || (other.cause() == Cause.HAND_OFF
                  && !other.site().equals(loss.violation().other())
                  && Syntax.startTogether(other.site(), loss.violation().other()));
      case HAND_OFF ->
          other.cause() == Cause.HAND_OFF
              && !other.site().equals(loss.site())
              && other.site().contains(loss.site());
      // The commit passes the task whether or not anything fails. A finally block passes the work
      // that a catch gives up, whether or not that catch fails too.
      case COMMIT_AFTER_FAILURE ->
          (other.cause() == Cause.HAND_OFF
                  || (other.cause() == Cause.SWALLOWED && !code.onlyProduces()))
              && other.step().site().equals(loss.step().site());
      // Retries do not help a send or a task that nothing waits for.
      case RETRIES_EXHAUSTED ->
          (other.cause() == Cause.UNCONFIRMED_SEND || other.cause() == Cause.HAND_OFF)
              && other.site().equals(loss.site());
      default -> false;
    };
  }

  /** A handler that sends the record on only loses it because nothing waits for that send. */
  private static boolean keepsByUnconfirmedSend(Loss handler, Loss send) {
    return send.cause() == Cause.UNCONFIRMED_SEND
        && !handler.step().site().equals(send.site())
        && handler.isFound()
        && !handler.visible()
        && (handler.site().contains(send.site())
            || send.step().path().stream().anyMatch(call -> handler.site().contains(call.site())));
  }

  private Optional<Reason> byCause(Loss loss) {
    Violation violation = loss.violation();
    return switch (loss.cause()) {
      case EARLY_COMMIT, COMMIT_AFTER_FAILURE, UNPROCESSED, COMMIT_IN_DATABASE_TRANSACTION ->
          ofCommit(violation);
      case DROPPED, HANDLED_IN_TRANSACTION, RETRIES_EXHAUSTED -> ofContainer(loss);
      case UNCONFIRMED_SEND -> ofSend(loss);
      case SWALLOWED ->
          sameCause(
                  code.loop().isEmpty()
                      && search
                          .violations()
                          .anyMatch(other ->
                              other.step().equals(violation.step())
                                  && other.cause() == Cause.UNCONFIRMED_SEND),
                  "The send at %s can fail unnoticed. When you fix that, also let its exception reach the caller."
                      .formatted(violation.step().site().briefly()))
              .or(() -> violation.isOfSend() ? besideTransaction(violation) : Optional.empty());
      case OFFSET_LEFT_OUT ->
          sameCause(
              facts.pollingFaults().stream()
                  .anyMatch(fault ->
                      fault.kind() == PollingFault.Kind.OFFSET_OF_LAST_RECORD
                          && holds(fault.site(), fault.other())),
              "The transaction commits the offset of the last record instead of the next one. See offset-not-incremented.");
      default -> Optional.empty();
    };
  }

  private Optional<Reason> ofCommit(Violation violation) {
    return sameCause(
            violation.cause() != Cause.COMMIT_IN_DATABASE_TRANSACTION
                && facts.seen(AheadOffsets.class).stream()
                    .anyMatch(ahead -> holds(ahead.site(), ahead.other())),
            "The committed offsets include records that are not processed yet. See offsets-ahead-of-processing.")
        .or(() -> besideTransaction(violation))
        .or(() ->
            sameCause(
                violation.cause() == Cause.EARLY_COMMIT
                    && search
                        .pipeline()
                        .flatMap(Search.Part::container)
                        .filter(it -> it.commitsAhead() && it.site().equals(violation.site()))
                        .isPresent(),
                "With this configuration, the framework can commit the offset before the record is processed. See commit-before-processing or auto-commit-with-async-processing."))
        .or(() ->
            sameCause(
                violation.cause() == Cause.COMMIT_AFTER_FAILURE
                    && code.has(ack ->
                        ack.is(Operation.Basic.ACKNOWLEDGE)
                            && ack.site().equals(violation.site())
                            && !Transactions.around(ack.frame()).kafka().isEmpty()),
                "This acknowledgment commits the offset outside the Kafka transaction. See offsets-not-in-transaction."));
  }

  /** The container's own commit is only early because nothing waits for a chain of sends. */
  private boolean isChainedSend(Loss loss, List<Loss> all) {
    return Decision.AT_COMMIT.contains(loss.cause())
        && search
            .pipeline()
            .flatMap(Search.Part::container)
            .filter(it -> !it.commitsAhead() && it.site().equals(loss.site()))
            .isPresent()
        && all.stream()
            .filter(other -> other.evident() && other.step().site().equals(loss.step().site()))
            .map(Loss::cause)
            .toList()
            .containsAll(List.of(Cause.EARLY_COMMIT, Cause.UNCONFIRMED_SEND));
  }

  private Optional<Reason> besideTransaction(Violation violation) {
    return sameCause(
        code.has(event -> event.calls("beginTransaction"))
            && !(code.isTransactional() && search.consumerCommitOutsideLoop(violation).isPresent())
            && search
                .pipeline()
                .filter(part ->
                    (part.described().program().autoCommit()
                            && !AutoCommit.of(code, code.loop().orElseThrow()).assumed())
                        || part.result().reached().stream()
                            .anyMatch(step ->
                                step.action() == Step.Client.COMMIT
                                    || step.action() == Step.Client.COMMIT_ASYNC))
                .isPresent(),
        "The offsets are committed outside the Kafka transaction. See auto-commit-in-transactional-loop or consumer-commit-in-transactional-loop.");
  }

  /** Only a handler that the sources show to be in force is a mistake of the application. */
  private Optional<Reason> ofContainer(Loss loss) {
    boolean chosen =
        code.trace()
            .delivery()
            .flatMap(Delivery::errorHandler)
            .filter(handler ->
                loss.cause() != Cause.DROPPED
                    || (handler.means() != FailureHandler.RECOVERER
                        && handler.means() != FailureHandler.RETRY_TOPIC))
            .isPresent();
    return chosen
            || code.trace().handling().dropAt(loss.site()).isPresent()
            || loss.cause() == Cause.RETRIES_EXHAUSTED
        ? Optional.empty()
        : Optional.of(new Reason(Outcome.EXEMPT, new LossTexts(code).ofErrorHandler(loss.site())));
  }

  private Optional<Reason> ofSend(Loss loss) {
    Violation violation = loss.violation();
    if (new CommitExemptions(code, search, facts)
        .isInTransaction(violation.step().site(), Optional.of(violation.step()))) {
      return Optional.of(new Reason(Outcome.EXEMPT, Exemption.IN_TRANSACTION.reason()));
    } else if (code.isTransactional() && isSentInTopology(violation.site())) {
      return Optional.of(
          new Reason(
              Outcome.SAME_CAUSE,
              "This producer is not part of the Kafka Streams transaction. See streams-side-producer."));
    } else if (code.onlyProduces()
        && !loss.visible()
        && facts.protocol().closings().abandons(violation.site())
        && code.trace().calls().at(violation.site()).anyMatch(send -> send.arguments() > 1)) {
      // The callback would report the failure, if the producer lived to call it.
      return Optional.of(
          new Reason(
              Outcome.SAME_CAUSE,
              "The producer is not closed, so the callback may never run. See producer-not-closed."));
    }
    return sameCause(
            code.events(event -> event.isSend() && search.isAt(violation.step(), event))
                .anyMatch(send -> !Transactions.around(send.frame()).kafka().isEmpty()),
            "The send is not part of the Kafka transaction around it. See foreign-producer-in-transaction or transactional-api-without-id.")
        .or(() ->
            sameCause(
                code.onlyProduces()
                    && facts.hazards().stream()
                        .anyMatch(hazard ->
                            hazard instanceof DeliveryHazard.SplitWrite split
                                && split.order() != DeliveryHazard.SplitWrite.Order.DATABASE_FIRST
                                && SideWork.of(split.topic()).isEmpty()
                                && split.site().equals(violation.site())),
                "The send and the database write do not commit together. See dual-write."));
  }

  private boolean isSentInTopology(Site send) {
    return facts.streams().steps().stream()
        .flatMap(step -> step.processing().actions().stream())
        .anyMatch(action -> action.site().equals(send));
  }

  private boolean holds(Site one, Site other) {
    return code.has(event -> event.site().equals(one) || event.site().equals(other));
  }

  private static Optional<Reason> sameCause(boolean holds, String text) {
    return holds ? Optional.of(new Reason(Outcome.SAME_CAUSE, text)) : Optional.empty();
  }
}
