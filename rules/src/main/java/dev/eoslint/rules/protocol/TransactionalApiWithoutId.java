package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A rule that reports transactions of producers that have no transactional id.
 *
 * <p>Source: {@code KafkaProducer.throwIfNoTransactionManager}, {@code
 * TransactionManager.ensureTransactional}.
 */
@RuleInfo(
    name = "transactional-api-without-id",
    title = "Transactions without a transactional.id",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "the call may never run although the producer has no other use, or an environment variable can still supply the id, as for Spring Boot's factory",
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "protocol"})
@Needs
public final class TransactionalApiWithoutId implements Rule {

  /** In the order in which a program makes them: the first one of them fails. */
  private static final List<ProducerCall.Kind> TRANSACTIONAL =
      List.of(
          ProducerCall.Kind.INITIALISE,
          ProducerCall.Kind.BEGIN,
          ProducerCall.Kind.SEND_OFFSETS,
          ProducerCall.Kind.COMMIT,
          ProducerCall.Kind.ABORT);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<ProducerCall> calls =
        TRANSACTIONAL.stream()
            .flatMap(kind -> application.protocol().calls(kind).stream())
            .toList();
    Map<Site, Problem> firstOfEach = new LinkedHashMap<>();
    for (ProducerCall call : calls) {
      call.producer()
          .filter(producer -> TransactionalIds.isMissing(producer, application))
          .filter(
              producer -> !call.conditional() || !hasTransactionalVariant(producer, application))
          .filter(producer -> isMade(call, producer, calls, application))
          .ifPresent(producer ->
              firstOfEach.putIfAbsent(producer.creation(), problem(call, producer, application)));
    }
    application.jobs().stream()
        .flatMap(job -> job.sinks().stream())
        .filter(sink -> sink.guarantee() == CheckpointedJob.Guarantee.EXACTLY_ONCE)
        .filter(sink -> sink.prefix() == CheckpointedJob.Prefix.MISSING)
        .forEach(sink -> firstOfEach.putIfAbsent(sink.creation(), ofSink(sink)));
    return Stream.concat(
            firstOfEach.values().stream(),
            application
                .hazards(DeliveryHazard.FactoryWithoutPrefix.class)
                .map(TransactionalApiWithoutId::ofFactory))
        .toList();
  }

  /** A mode can keep transactions away from the producer, or choose another one for them. */
  private static boolean isMade(
      ProducerCall call,
      Producer producer,
      List<ProducerCall> calls,
      KafkaApplication application) {
    boolean initializes = call.kind() == ProducerCall.Kind.INITIALISE;
    if (calls.stream()
        .anyMatch(other ->
            isOnAnother(other, call, producer)
                || (!initializes && isInitialisation(other, producer)))) {
      return false;
    }
    return proof(call).isComplete()
        || (initializes
            ? onlySendsInTransactions(producer, application)
            : call.kind() == ProducerCall.Kind.BEGIN);
  }

  /** A condition may be the mode that has an id, and so may the caller of an unused method. */
  private static Proof proof(ProducerCall call) {
    Proof reached = call.before().stream().map(call::proofOf).reduce(Proof.OTHER_CODE, Proof::or);
    return call.conditional() ? reached.and(Proof.UNKNOWN_PATH) : reached;
  }

  /** The condition may tell apart the producers that one constructor call creates. */
  private static boolean hasTransactionalVariant(Producer producer, KafkaApplication application) {
    return application.producers().stream()
        .anyMatch(other ->
            other.creation().equals(producer.creation())
                && !TransactionalIds.isMissing(other, application));
  }

  /** Such a producer has no mode in which it works without an id. */
  private static boolean onlySendsInTransactions(Producer producer, KafkaApplication application) {
    List<ProducerCall> sends =
        application.protocol().calls(ProducerCall.Kind.SEND).stream()
            .filter(send -> isOn(producer, send))
            .toList();
    return !sends.isEmpty()
        && sends.stream().allMatch(send -> send.isAlways(ProducerState.InTransaction.class));
  }

  private static boolean isOnAnother(ProducerCall other, ProducerCall call, Producer producer) {
    return other.site().equals(call.site())
        && (call.conditional() || other.path().equals(call.path()))
        && !isOn(producer, other);
  }

  private static boolean isInitialisation(ProducerCall call, Producer producer) {
    return call.kind() == ProducerCall.Kind.INITIALISE && isOn(producer, call);
  }

  private static boolean isOn(Producer producer, ProducerCall call) {
    return call.producer().filter(each -> each.creation().equals(producer.creation())).isPresent();
  }

  private static Problem problem(
      ProducerCall call, Producer producer, KafkaApplication application) {
    Proof reached = proof(call);
    return Problem.at(
            call.site(),
            "%s() is called on a producer without transactional.id."
                .formatted(call.kind().method()))
        .withWhy("The call throws IllegalStateException.")
        .withSeverity(reached.isComplete() ? Severity.ERROR : Severity.WARNING)
        .withProof(onlySendsInTransactions(producer, application) ? Proof.COMPLETE : reached)
        .withFix(fix(producer, application))
        .withRelated(
            producer.configs().get(0).siteOfMissing(producer.creation()),
            "the producer's configuration")
        .withRelated(producer.creation(), "the producer")
        .withPath(call.path());
  }

  /** A plain properties file expands no variables, so all instances would share an id in it. */
  private static String fix(Producer producer, KafkaApplication application) {
    boolean byPartition = FencingById.of(producer, application).isPresent();
    SettingFix setting =
        SettingFix.set(
            producer,
            producer.configs().get(0),
            Keys.TRANSACTIONAL_ID,
            byPartition ? "<service>-<partition>" : "<service>-<instance>");
    String unique =
        byPartition
            ? ", with a producer for each input partition."
            : ", unique to each instance and stable across restarts.";
    String id =
        setting.syntax() == SettingFix.Syntax.PROPERTIES
                && setting.name().equals(Keys.TRANSACTIONAL_ID)
            ? "After loading the settings, set %s to \"%s\" in code%s"
                .formatted(setting.name(), setting.value(), unique)
            : setting.text(unique);
    return producer.framework().managesClients()
            || producer.transactionCalls().contains(ProducerCall.Kind.INITIALISE)
        ? id
        : id + " Call initTransactions() once after creating the producer.";
  }

  private static Problem ofFactory(DeliveryHazard.FactoryWithoutPrefix use) {
    Problem problem =
        Problem.at(
                use.site(),
                "%s uses a producer factory without a transaction id prefix.".formatted(use.user()))
            .withWhy("It throws, because the factory does not support transactions.")
            .withFix(use.fix())
            .withSeverity(use.overridable() ? Severity.WARNING : Severity.ERROR)
            .withRelated(use.configuration(), "the producer's configuration");
    return HazardText.provenUnless(use.doubt(), problem);
  }

  private static Problem ofSink(CheckpointedJob.Sink sink) {
    return Problem.at(sink.site(), "Exactly-once sink has no transactional id prefix.")
        .withWhy("The connector rejects the sink, so the job does not start.")
        .withFix(
            "Add %s, unique on the cluster and stable across restarts."
                .formatted(sink.spelling().prefix()))
        .withRelated(sink.creation(), "the sink")
        .withProof(Proof.COMPLETE);
  }
}
