package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionEnd.Outcome;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.hazard.SendProblems;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports transactions that some path neither commits nor aborts.
 *
 * <p>Source: KIP-98; {@code TransactionManager.State}; {@code Sender.run}, which aborts an open
 * transaction when the producer is closed.
 */
@RuleInfo(
    name = "transaction-not-completed",
    title = "Transaction is neither committed nor aborted",
    since = "0.1.0",
    severity = Severity.ERROR,
    infoIf =
        "a framework's send follows the end of its transaction, but the topic is named for logs, metrics or traces; or the run is not strict, and an unhandled exception ends the use of the producer",
    evidence = EvidenceClass.UNPROVEN,
    warningIf =
        "a throw, an unhandled exception or close() ends the processing, or the transaction is a framework's",
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "protocol"})
@Needs
public final class TransactionNotCompleted implements Rule {

  private static final String BLOCKS_CONSUMERS =
      "An open transaction blocks read_committed consumers until it times out.";
  private static final String COMPLETE_EVERY_PATH =
      "Call commitTransaction() or abortTransaction() on every path, including"
          + " early returns and continues.";
  private static final String ABORT_ON_FAILURE =
      "On failure, call abortTransaction() and retry the input; after a fatal error"
          + " such as ProducerFencedException, close the producer instead.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Stream<Problem> ofClients =
        application.transactions().stream()
            .filter(scope -> scope.kind() == TransactionScope.Kind.PRODUCER_CALLS)
            .filter(scope -> !neverBegins(scope, application))
            .flatMap(scope -> worst(scope, application).stream());
    Stream<Problem> ofLibraries =
        application
            .hazards(DeliveryHazard.UncommittedTransaction.class)
            .map(begin ->
                new HazardText(
                        "This transaction is never committed.",
                        BLOCKS_CONSUMERS,
                        "Commit it after the last send.")
                    .at(begin)
                    .withSeverity(Severity.WARNING));
    return Stream.of(
            ofClients,
            ofLibraries,
            SendProblems.stray(application, DeliveryHazard.StraySend.Reason.AFTER_COMPLETION))
        .flatMap(problems -> problems)
        .toList();
  }

  /** Without a transactional id the call throws and opens nothing. */
  private static boolean neverBegins(TransactionScope scope, KafkaApplication application) {
    return scope
        .producer()
        .filter(producer -> TransactionalIds.isMissing(producer, application))
        .isPresent();
  }

  /** Returns the first of the best proven problems of a transaction. */
  private static Optional<Problem> worst(TransactionScope scope, KafkaApplication application) {
    return Stream.of(
            swallowed(scope),
            begunAgain(scope, application),
            withoutEnd(scope),
            neverCommitted(scope),
            leftByThrow(scope),
            leftForNextCall(scope),
            leftByException(scope))
        .flatMap(problems -> problems)
        .min(Comparator.comparing(problem -> problem.proof().orElseThrow()));
  }

  private static Stream<Problem> swallowed(TransactionScope scope) {
    return Stream.of(Outcome.BEGUN_AGAIN, Outcome.LEFT_OPEN)
        .flatMap(outcome -> scope.ends(outcome).stream())
        .flatMap(end ->
            end.caught().map(caught -> swallowed(scope, caught).withProof(end.proof())).stream());
  }

  private static Problem swallowed(TransactionScope scope, ProducerState.Caught caught) {
    return Problem.at(
            scope.begin(),
            "The transaction stays open when %s is caught.".formatted(caught.simpleName()))
        .withWhy(BLOCKS_CONSUMERS + " The next beginTransaction() fails.")
        .withFix(ABORT_ON_FAILURE)
        .withRelated(caught.handler(), "the handler");
  }

  private static Stream<Problem> begunAgain(TransactionScope scope, KafkaApplication application) {
    return at(
        scope.ends(Outcome.BEGUN_AGAIN).stream()
            .filter(end -> end.site().filter(scope.begin()::equals).isPresent()),
        Problem.at(
                scope.begin(),
                "beginTransaction() can be reached again while the previous transaction is open.")
            .withWhy(
                "The second call throws %s."
                    .formatted(ForbiddenCalls.exception(scope.begin(), application)))
            .withFix(COMPLETE_EVERY_PATH));
  }

  private static Stream<Problem> withoutEnd(TransactionScope scope) {
    return at(
        scope.ends(Outcome.LEFT_OPEN).stream(),
        Problem.at(
                scope.begin(),
                "The code can return without committing or aborting this transaction.")
            .withWhy(BLOCKS_CONSUMERS + " Its records are then discarded.")
            .withFix(COMPLETE_EVERY_PATH));
  }

  /** Where some path commits, closing on another one is a deliberate abort. */
  private static Stream<Problem> neverCommitted(TransactionScope scope) {
    boolean lost = scope.ends(Outcome.COMMITTED).isEmpty() && !scope.sends().isEmpty();
    return at(
        scope.ends(Outcome.DISCARDED).stream().filter(end -> lost),
        Problem.at(scope.begin(), "The producer is closed without committing this transaction.")
            .withWhy(
                "close() aborts the transaction, so read_committed consumers never see its"
                    + " records.")
            .withFix("Call commitTransaction() after the last send.")
            .withSeverity(Severity.WARNING));
  }

  private static Stream<Problem> leftByThrow(TransactionScope scope) {
    return at(
        scope.ends(Outcome.LEFT_BY_THROW).stream(),
        Problem.at(scope.begin(), "A throw statement leaves this transaction open.")
            .withWhy(BLOCKS_CONSUMERS + " The next beginTransaction() fails.")
            .withFix("Call abortTransaction() before throwing.")
            .withSeverity(Severity.WARNING));
  }

  private static Stream<Problem> leftForNextCall(TransactionScope scope) {
    boolean handled = !scope.ends(Outcome.ABORTED).isEmpty();
    return at(
        scope.ends(Outcome.LEFT_BY_EXCEPTION).stream().filter(end -> end.calledAgain() && !handled),
        Problem.at(scope.begin(), "Nothing aborts this transaction if a send or the commit fails.")
            .withWhy(
                "The next call uses the same producer, whose beginTransaction() then throws until a restart.")
            .withFix(ABORT_ON_FAILURE)
            .withSeverity(Severity.WARNING));
  }

  /**
   * Whoever holds a producer that lives on may abort when an exception comes out. Where a handler
   * aborts, only what no handler expects is left.
   */
  private static Stream<Problem> leftByException(TransactionScope scope) {
    boolean handled = !scope.ends(Outcome.ABORTED).isEmpty();
    return at(
        scope.ends(Outcome.LEFT_BY_EXCEPTION).stream().filter(end -> !end.livesOn() && !handled),
        Problem.at(
                scope.begin(),
                "An exception leaves this transaction open: it is not aborted and the producer is"
                    + " not closed.")
            .withWhy(BLOCKS_CONSUMERS)
            .withFix(ABORT_ON_FAILURE)
            .withSeverity(Severity.WARNING)
            .withEvidence(EvidenceClass.RISK)
            .withConfidence(Confidence.MEDIUM));
  }

  private static Stream<Problem> at(Stream<TransactionEnd> ends, Problem problem) {
    return ends.map(end -> problem.withProof(end.proof()));
  }
}
