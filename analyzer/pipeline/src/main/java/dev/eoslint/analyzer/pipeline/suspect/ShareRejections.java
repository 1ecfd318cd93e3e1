package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/**
 * Finds {@code catch} blocks of a share consumer that answer an outage by acknowledging the record
 * with {@code REJECT} or {@code ACCEPT}, which loses it.
 *
 * <p>Source: KIP-932. Only a released record is delivered again.
 */
final class ShareRejections {
  private static final Set<String> FINAL_ANSWERS = Set.of("REJECT", "ACCEPT");

  private static final Explanation EXPLANATION =
      Explanation.of(
          "Share consumer gives up a record whose processing fails, so the record is skipped.",
          "Only a released record is delivered again, so an outage loses the records that fail during it.",
          "Acknowledge with RELEASE, and use REJECT only for a record that can never be processed.");

  private ShareRejections() {}

  /** Returns the failure that {@code acknowledgment} ends for good, if there is one. */
  static Optional<DeliveryHazard> at(Site acknowledgment, Frame frame) {
    for (CallStack.Enclosing level : CallStack.around(acknowledgment, frame)) {
      if (level.statement() instanceof Statement.Try attempt) {
        for (Statement.Catch handler : attempt.handlers()) {
          if (handler.site().contains(acknowledgment)
              && catchesOutage(handler, attempt)
              && alwaysGivesUp(handler)
              && InertCode.is(handler.body(), level.method().owner())) {
            return Optional.of(
                EvidentHarms.skipped(
                    handler.site(), FailureHandler.CATCH, attempt.body().site(), EXPLANATION));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** A handler of any exception gets no outages if an earlier one releases their records. */
  private static boolean catchesOutage(Statement.Catch handler, Statement.Try attempt) {
    boolean releasesSome =
        TreeWalk.find(Expression.class, attempt).map(ConstantNames::of).anyMatch("RELEASE"::equals);
    return handler.types().stream()
        .map(type -> type.simpleName())
        .anyMatch(type -> Failures.isOutage(type) && !(Failures.isAny(type) && releasesSome));
  }

  private static boolean alwaysGivesUp(Statement.Catch handler) {
    return handler.body().statements().stream()
        .anyMatch(statement ->
            statement instanceof Statement.ExpressionStatement step
                && step.expression() instanceof Expression.Call call
                && call.name().equals("acknowledge")
                && (call.arguments().size() == 1
                    || call.arguments().stream()
                        .map(ConstantNames::of)
                        .anyMatch(FINAL_ANSWERS::contains)));
  }
}
