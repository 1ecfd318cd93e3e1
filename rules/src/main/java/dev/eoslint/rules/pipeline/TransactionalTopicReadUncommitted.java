package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TopicNames;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.StreamsReaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rule that reports a consumer that reads uncommitted records of a topic which the project writes
 * in transactions.
 *
 * <p>Source: KIP-98, {@code ConsumerConfig.ISOLATION_LEVEL_CONFIG}.
 */
@RuleInfo(
    name = "transactional-topic-read-uncommitted",
    title = "Transactional topic read without read_committed",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the consumer is in another repository or seems to use another cluster, a topic name or the guarantee of a topology is not known, or it only observes on purpose",
    confidence = Confidence.HIGH,
    fixable = true,
    evidence = EvidenceClass.KEY_SEARCH,
    tags = {"consumer", "transactions", "isolation"})
@Needs(FlowTrait.ASKS_FOR_UNCOMMITTED)
public final class TransactionalTopicReadUncommitted implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    TransactionalInputs inputs = new TransactionalInputs(application);
    Set<Site> inPipelines = consumersOfPipelines(application);
    List<Problem> problems = new ArrayList<>();
    for (Consumer consumer : application.consumers()) {
      if ((consumer.readsRecords() || consumer.subscribes())
          && !inPipelines.contains(consumer.creation())) {
        Isolation.uncommitted(consumer, application)
            .flatMap(isolation -> problem(isolation, inputs, application).stream())
            .forEach(problems::add);
      }
    }
    for (StreamsReaders.Reader streams : StreamsReaders.of(application)) {
      Isolation.uncommitted(streams.consumer(), application)
          .flatMap(isolation -> ofTopology(isolation, streams.certain(), inputs).stream())
          .map(problem -> problem.withRelated(streams.topology(), "the topology"))
          .forEach(problems::add);
    }
    for (Consumer file : filesWithoutCode(application)) {
      inputs
          .undecided(file)
          .ifPresent(send ->
              Isolation.uncommitted(file, application)
                  .forEach(isolation -> problems.add(undecided(isolation, send))));
    }
    problems.addAll(PeerReaders.of(application));
    return problems;
  }

  /**
   * Returns the consumers that only a file describes, in a module with a transactional producer
   * whose output they may read.
   */
  private static List<Consumer> filesWithoutCode(KafkaApplication application) {
    Set<Site> placed =
        Stream.concat(
                application.consuming().assumedPipelines().stream().map(AssumedPipeline::consumer),
                application.consuming().assumedSettings().stream().map(AssumedSettings::source))
            .map(Consumer::creation)
            .collect(Collectors.toSet());
    Set<ApplicationModule> transactional =
        application.producers().stream()
            .filter(producer -> !producer.identities().isEmpty())
            .map(Producer::module)
            .collect(Collectors.toSet());
    return application.consumers().stream()
        .filter(consumer ->
            consumer.framework() == Framework.KAFKA_CLIENTS && !consumer.creation().isInCode())
        .filter(consumer ->
            transactional.contains(consumer.module()) && !placed.contains(consumer.creation()))
        .toList();
  }

  private static Optional<Problem> problem(
      Isolation isolation, TransactionalInputs inputs, KafkaApplication application) {
    Consumer consumer = isolation.consumer();
    return inputs
        .first(consumer)
        .map(input ->
            problem(isolation, consumer.framework().readerNoun(), input)
                .withIntent(intent(isolation, inputs, application)))
        .map(problem -> new Observers(application).weigh(problem, isolation))
        .or(() -> inputs.onOtherCluster(consumer).map(send -> onOtherCluster(isolation, send)))
        .or(() ->
            inputs
                .undecided(consumer)
                .filter(any -> !isInTransaction(consumer, application))
                .map(send -> undecided(isolation, send)));
  }

  private static Optional<Problem> ofTopology(
      Isolation isolation, boolean certain, TransactionalInputs inputs) {
    return inputs
        .first(isolation.consumer())
        .map(input -> problem(isolation, "Topology", input))
        .map(problem ->
            certain
                ? problem
                : problem
                    .withSeverity(Severity.INFO)
                    .withWhy(
                        problem.why()
                            + " This is only an info because the topology may run with exactly-once or other settings."))
        .or(() ->
            inputs
                .undecided(isolation.consumer())
                .filter(any -> certain)
                .map(send -> undecided(isolation, "Topology", send)));
  }

  private static boolean isInTransaction(Consumer consumer, KafkaApplication application) {
    return application.pipelines().stream()
        .anyMatch(pipeline ->
            pipeline.transaction().isPresent()
                && pipeline.consumer().creation().equals(consumer.creation()));
  }

  private static Problem onOtherCluster(Isolation isolation, Action.Send send) {
    return isolation
        .possibleProblem(
            isolation.consumer().framework().readerNoun(),
            "'%s' is written in transactions, but bootstrap.servers suggests another cluster. It matters if the two are one, or the topic is mirrored."
                .formatted(send.topic().display()))
        .withRelated(send.site(), "sends in a transaction")
        .withSeverity(Severity.INFO);
  }

  private static Problem undecided(Isolation isolation, Action.Send send) {
    return undecided(isolation, isolation.consumer().framework().readerNoun(), send)
        .withIntent(
            isolation
                .intent()
                .withRisk("The consumer would wait for open transactions on its topics."));
  }

  private static Problem undecided(Isolation isolation, String reader, Action.Send send) {
    boolean writeIsOpen = TopicNames.of(send.topic()).isEmpty();
    return isolation
        .possibleProblem(
            reader,
            writeIsOpen
                ? "The application writes in transactions to a topic whose name is not in the sources, and this consumer may read it."
                : "The application writes '%s' in transactions, and the sources do not show which topics this consumer reads."
                    .formatted(send.topic().display()))
        .withRelated(send.site(), "sends in a transaction")
        .withSeverity(Severity.INFO);
  }

  /** The consumer of a transactional pipeline has a rule of its own. */
  private static Set<Site> consumersOfPipelines(KafkaApplication application) {
    return application.pipelines().stream()
        .filter(pipeline -> Output.transaction(pipeline).isPresent())
        .map(pipeline -> pipeline.consumer().creation())
        .collect(Collectors.toSet());
  }

  /** The model holds equal consumers as one, so it cannot tell which listener reads which topic. */
  private static FixIntent intent(
      Isolation isolation, TransactionalInputs inputs, KafkaApplication application) {
    Consumer consumer = isolation.consumer();
    long readers =
        application.pipelines().stream()
            .filter(pipeline -> pipeline.consumer().creation().equals(consumer.creation()))
            .count();
    return readers > 1 && !inputs.areAllOf(consumer)
        ? isolation.intent().withRisk("The change also reaches the listeners of other topics.")
        : isolation.intent();
  }

  private static Problem problem(
      Isolation isolation, String reader, TransactionalInputs.Input input) {
    String topic =
        input.topic() instanceof Value.Unknown ? "" : " on '" + input.topic().display() + "'";
    return isolation
        .problem(reader + topic, input.why())
        .withRelated(input.writer().site(), input.writer().label());
  }
}
