package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.hazard.SendProblems;
import dev.eoslint.rules.offsets.CheckedListeners;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rule that reports sends of a transactional producer when no transaction is open.
 *
 * <p>Source: {@code KafkaProducer.doSend}, which appends the record before {@code
 * TransactionManager.maybeAddPartition} refuses it.
 */
@RuleInfo(
    name = "send-outside-transaction",
    title = "Send outside a transaction",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "a framework's send runs on another thread than its transaction, or settings that were not read may allow it",
    infoIf = "such a send goes to a topic that is named for logs, metrics or traces",
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "protocol"})
@Needs
public final class SendOutsideTransaction implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Stream<Problem> ofClients =
        application.protocol().calls(ProducerCall.Kind.SEND).stream()
            .flatMap(call -> proof(call).map(problem(call)::withProof).stream());
    return Stream.of(
            ofClients,
            SendProblems.stray(application, DeliveryHazard.StraySend.Reason.OTHER_THREAD),
            application
                .hazards(DeliveryHazard.SendWithoutTransaction.class)
                .map(send -> ofTemplate(send, application))
                .collect(
                    Collectors.groupingBy(
                        each -> List.of(each.site().file(), each.fix()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(SendOutsideTransaction::asOneMessage))
        .flatMap(Function.identity())
        .toList();
  }

  private static Optional<Proof> proof(ProducerCall send) {
    return send.bestProven(ProducerState.Ready.class)
        .map(send::proofOf)
        .or(() ->
            send.bestProven(ProducerState.Created.class)
                .filter(created -> !created.perhapsUsed() && hasTransactions(send))
                .map(send::proofOf));
  }

  /**
   * A producer that is not initialized is known to be transactional by what else it is used for.
   */
  private static boolean hasTransactions(ProducerCall call) {
    return call.producer()
        .filter(producer -> producer.transactionCalls().contains(ProducerCall.Kind.INITIALISE))
        .filter(SendOutsideTransaction::isTransactional)
        .isPresent();
  }

  private static boolean isTransactional(Producer producer) {
    return SettingResolver.idsOf(producer).stream().allMatch(TransactionalIds::isSet);
  }

  private static Problem problem(ProducerCall call) {
    Problem problem =
        Problem.at(
                call.site(),
                "send() is called on a transactional producer while no transaction is open.")
            .withWhy(
                "The call throws IllegalStateException; if that is caught, a later"
                    + " transaction may still commit the record.")
            .withFix("Move the send between beginTransaction() and commitTransaction().");
    for (ProducerState.Ready ready : call.before(ProducerState.Ready.class)) {
      problem =
          problem.withRelated(
              ready.since(), "no transaction is open after %s()".formatted(ready.by().method()));
    }
    return problem.withPath(call.path());
  }

  /** Has the sends of one file that need the same change printed together. */
  private static Stream<Problem> asOneMessage(List<Problem> alike) {
    Site first = alike.stream().map(Problem::site).min(Site::compareTo).orElseThrow();
    return alike.stream()
        .map(each -> each.printedUnder(new FixDetails.Cause(first, each.message())));
  }

  private static Problem ofTemplate(
      DeliveryHazard.SendWithoutTransaction send, KafkaApplication application) {
    CheckedListeners checked = new CheckedListeners(List.of(send.site()), application);
    Explanation own = send.explanation();
    Explanation advice =
        own.withFix(checked.firstStep() + own.fix().orElse(send.fix())).offering(own.candidates());
    HazardText text =
        new HazardText(
            "A transactional template sends while no transaction is open.",
            "The call throws IllegalStateException (No transaction is in process), and nothing is"
                + " sent.",
            send.fix());
    Problem problem =
        checked
            .explain(text.at(send.site(), advice))
            .withRelated(send.entry(), "opens no transaction")
            .withPath(send.path());
    return HazardText.provenUnless(
        send.doubt(),
        send.unreadSettings()
            ? problem
                .withSeverity(Severity.WARNING)
                .withWhy(
                    problem.why()
                        + " It assumes that no setting outside the sources sets allow-non-transactional.")
            : problem);
  }
}
