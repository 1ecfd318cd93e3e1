package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.ContainerFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Relates the transactions of a chain to the offsets of its receiver.
 *
 * <p>Source: {@code DefaultKafkaReceiver.receiveExactlyOnce}, which begins a transaction and adds
 * the offsets, but neither ends it nor seeks back.
 */
record ReceptionTransactions(Reception reception, FactCollector facts, JavaProject project) {

  /**
   * Reports what is wrong.
   *
   * @param mayCommitOutOfView whether code that is not followed may commit the transactions
   */
  void report(boolean mayCommitOutOfView) {
    Site receive = reception.source.site();
    if (reception.source.mode() != Reception.Mode.EXACTLY_ONCE) {
      addOwnTransactions();
    } else if (reception.commits.isEmpty()
        && !mayCommitOutOfView
        && reception.source.complete()
        && reception.unknownOperators.isEmpty()) {
      facts.addHazard(
          new DeliveryHazard.UncommittedTransaction(
              receive,
              Explanation.of(
                  "receiveExactlyOnce() begins a transaction for each poll, but the chain does not commit it.",
                  "The next begin fails, and read_committed consumers never see the output.",
                  "Inside the concatMap() over the polls, append transactionManager.commit() to the sends of each poll.")));
    }
    skippingAbort()
        .ifPresent(abort ->
            facts.see(
                new PollingFault(
                    PollingFault.Kind.POLLS_ON_AFTER_ABORT,
                    abort,
                    receive,
                    List.of(),
                    Explanation.of(
                        "The chain goes on with the next records after abort(), and the receiver does not seek back.",
                        "The next transaction commits past the aborted records, so they are lost.",
                        "Pass the error on with abort().then(Mono.error(error)), and resubscribe with retryWhen()."),
                    /* afterCommit= */ false)));
  }

  /**
   * Returns an abort whose handler does nothing else with the records, and lets the chain go on.
   */
  Optional<Site> skippingAbort() {
    if (reception.source.mode() != Reception.Mode.EXACTLY_ONCE
        || reception.commits.isEmpty()
        || mayRewindOrStop()) {
      return Optional.empty();
    }
    return reception.aborts.entrySet().stream()
        .filter(abort ->
            reception.handlers.values().stream()
                .anyMatch(handler ->
                    handler.function().equals(abort.getValue())
                        && reception.resuming.contains(handler.chain().code())))
        .filter(abort ->
            !reception.trace.has(step ->
                step.isWork()
                    && step.frame()
                        .scopes()
                        .contains(new Frame.ExceptionHandler(abort.getValue()))))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private boolean mayRewindOrStop() {
    return project.mentions("seek", "doOnConsumer", "takeWhile", "takeUntil", "takeUntilOther");
  }

  private void addOwnTransactions() {
    List<ScopeFact> own =
        reception.outputs.stream()
            .filter(output -> !output.step().frame().handlesException())
            .flatMap(output -> output.transaction().stream())
            .distinct()
            .toList();
    for (ScopeFact transaction : own) {
      if (transaction.actions().stream().anyMatch(Action.OffsetCommit.class::isInstance)) {
        reception.pipeline.addTransaction(transaction, false);
      } else {
        reception.pipeline.addOwnTransaction(transaction);
      }
    }
    if (!own.isEmpty() && !project.mentions("sendOffsets", "sendOffsetsToTransaction")) {
      reception.pipeline.drivenBy(
          ContainerFact.committingOutside(
              "The offsets of the received records are not part of this transaction.",
              "Read with receiveExactlyOnce(sender.transactionManager()), send with send(), and commit after each poll"));
    }
  }
}
