package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.CallbackCall;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports callbacks of sends that wait for the thread that runs them.
 *
 * <p>Source: {@code KafkaProducer.send} (callbacks run on the I/O thread), {@code
 * KafkaProducer.flush}, {@code TransactionalRequestResult.await}.
 */
@RuleInfo(
    name = "blocking-call-in-send-callback",
    title = "Blocking call in a send callback",
    since = "0.1.0",
    severity = Severity.ERROR,
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "threads"})
@Needs
public final class BlockingCallInSendCallback implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().callbackCalls().stream()
        .map(BlockingCallInSendCallback::problem)
        .toList();
  }

  private static Problem problem(CallbackCall call) {
    // A producer that has sent cannot be initialized again, on any thread.
    String action =
        call.method().equals("initTransactions")
            ? "close the producer and stop"
            : "call %s()".formatted(call.method());
    return Problem.at(
            call.site(),
            "%s() is called in a send callback of the same producer.".formatted(call.method()))
        .withWhy(
            "Callbacks run on the producer's I/O thread, which this call waits for, so it"
                + " hangs or fails.")
        .withFix(
            "Only record the result in the callback, and %s from the sending thread."
                .formatted(action))
        .withRelated(call.send(), "the send")
        .withPath(call.path())
        // Whenever the call runs, it runs on the I/O thread.
        .withProof(Proof.COMPLETE);
  }
}
