package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.stream.Stream;

/**
 * Corrects where a loss is reported when a Kafka Streams processor schedules a punctuator for a
 * single record. The punctuator holds that record's data only in memory, so the loss is blamed on
 * the {@code schedule} call.
 */
final class Punctuators {

  private Punctuators() {}

  /** The search blames the last place that got data of the record, such as a map of handles. */
  static Violation blame(Violation loss, FlowCode code) {
    if (loss.cause() != Violation.Cause.BUFFERED && loss.cause() != Violation.Cause.HAND_OFF) {
      return loss;
    }
    return code.trace()
        .calls()
        .at(loss.step().site())
        .flatMap(work ->
            Stream.concat(
                    work.frame().path().stream().map(CallStep::site), Stream.of(loss.step().site()))
                .flatMap(site -> Syntax.expressionsAround(site, work.frame()).stream())
                .filter(
                    call -> isScheduledAt(call.site(), code) && holdsRecord(call, work.frame())))
        .findFirst()
        .map(call ->
            new Violation(
                Violation.Cause.BUFFERED,
                loss.step(),
                call.site(),
                loss.other(),
                loss.doubt(),
                loss.counterexample()))
        .orElse(loss);
  }

  static boolean isScheduledAt(Site site, FlowCode code) {
    return code.trace()
        .calls()
        .at(site)
        .anyMatch(it ->
            it.method().equals("schedule") && it.type().startsWith("org.apache.kafka.streams."));
  }

  /** One that serves all records takes them from a field, and uses no variable of its method. */
  private static boolean holdsRecord(Expression schedule, Frame frame) {
    return frame.entered().stream().noneMatch(it -> it.declaration().name().equals("init"))
        && Syntax.partsOf(schedule).stream()
            .filter(Expression.Lambda.class::isInstance)
            .flatMap(function -> Syntax.partsOf(function).stream())
            .flatMap(part -> Syntax.typed(part, frame).local().stream())
            .anyMatch(local -> !schedule.site().contains(local.declaration().site()));
  }
}
