package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Container.Commit;
import dev.eoslint.analyzer.checker.program.Container.Failure;
import dev.eoslint.analyzer.checker.program.Container.Outcome;
import dev.eoslint.analyzer.engine.record.Recording.Root;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.FailureHandler;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the {@link Container} that the model checker simulates for a listener: when offsets are
 * committed and what happens after a failure. It translates what the framework's dialect has found
 * out about the listener.
 */
final class Containers {
  private Containers() {}

  static Container of(
      FlowFact flow, Delivery delivery, Handling handling, Container.Signature signature) {
    Optional<Claim> early =
        flow.claims().stream()
            .filter(claim ->
                (claim.fact() == Claim.Commit.BEFORE_PROCESSING
                        || (claim.fact() == Claim.Commit.REGARDLESS_OF_PROCESSING
                            && delivery.proxyFork().isEmpty()))
                    && delivery.commit() == Delivery.Commit.ON_RETURN)
            .findFirst();
    boolean transactional =
        delivery.transactional()
            || flow.claims().stream()
                .anyMatch(claim -> claim.fact() == Claim.Commit.IN_TRANSACTION);
    // The offsets count only once the transaction commits, whenever they are acknowledged.
    Commit commit =
        switch (transactional ? Delivery.Commit.ON_RETURN : delivery.commit()) {
          case ON_RETURN ->
              early
                  .map(claim ->
                      claim.fact() == Claim.Commit.BEFORE_PROCESSING
                          ? Commit.BEFORE_CALL
                          : Commit.AT_ANY_TIME)
                  .orElse(Commit.ON_RETURN);
          case ON_ACKNOWLEDGMENT -> Commit.ON_ACKNOWLEDGMENT;
          case IMMEDIATELY -> Commit.IMMEDIATELY;
        };
    return new Container(
        early.map(Claim::site).orElse(delivery.listener()),
        commit,
        transactional,
        handling.batch() || delivery.batchElement().isPresent(),
        handling.awaitsResult() || delivery.awaitsResult() || transactional,
        delivery.ordersAcknowledgments(),
        failure(flow, delivery, handling),
        signature,
        handling.task().map(task -> new Container.Task(task.choosesOffsets(), task.mayDrain())));
  }

  /** Returns the code that the container calls. */
  static List<Root> roots(Root listener, Handling handling) {
    return Stream.concat(
            handling.task().flatMap(Handling.Task::flush).stream(), Stream.of(listener))
        .toList();
  }

  /** A handler that is not known is taken to do what the default one does. */
  private static Failure failure(FlowFact flow, Delivery delivery, Handling handling) {
    Optional<Claim> claim =
        flow.claims().stream()
            .filter(each -> each.fact() instanceof Claim.Failure)
            .max(Comparator.comparing(each -> (Claim.Failure) each.fact()));
    Claim.Failure fact =
        claim.map(each -> (Claim.Failure) each.fact()).orElse(Claim.Failure.RETRIED_THEN_SKIPPED);
    Outcome outcome =
        switch (fact) {
          case REDELIVERED -> Outcome.REDELIVERED;
          case SET_ASIDE -> Outcome.SET_ASIDE;
          case RETRIED_THEN_SKIPPED, SKIPPED -> Outcome.SKIPPED;
        };
    Optional<Delivery.ErrorHandler> handler = delivery.errorHandler();
    boolean retries =
        fact != Claim.Failure.SKIPPED
            || handler.filter(each -> each.means() == FailureHandler.LOGGING_RECOVERER).isPresent();
    return new Failure(
        claim.map(Claim::site).orElse(delivery.listener()),
        fact == Claim.Failure.RETRIED_THEN_SKIPPED || handling.retries().orElse(retries),
        outcome,
        delivery.transactional() && handler.filter(each -> !each.afterRollback()).isPresent(),
        handling.classifier().map(Containers::classifier),
        handling.failedResult().map(Handling.Drop::site),
        handling.readsIndex(),
        handling.retriesCopies());
  }

  private static Container.Classifier classifier(Handling.Classifier stated) {
    Map<String, Boolean> retried = new TreeMap<>();
    stated.retried().forEach((type, answer) -> retried.put(Exceptions.nameOf(type), answer));
    return new Container.Classifier(
        stated.site(),
        retried,
        stated.byDefault(),
        stated.drop().isPresent() ? Outcome.SKIPPED : Outcome.SET_ASIDE);
  }
}
