package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.StreamsApplication;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalOffsets;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Clusters;
import dev.eoslint.rules.setting.ExactlyOnce;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.Profiles;
import dev.eoslint.rules.setting.SettingRemoval;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports transactions that shall cover a consumer of another cluster.
 *
 * <p>Source: {@code TransactionManager.txnOffsetCommitHandler}: the offsets go to the group
 * coordinator of the producer's cluster; KIP-98; for Kafka Streams {@code
 * StreamsConfig.getMainConsumerConfigs}.
 */
@RuleInfo(
    name = "pipeline-spans-clusters",
    title = "Transactional pipeline spans two clusters",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "only the names of the variables that hold the addresses differ",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.HIGH,
    tags = {"consumer", "producer", "transactions", "offsets"})
@Needs
public final class PipelineSpansClusters implements Rule {

  private static final String MAIN_CONSUMER_SERVERS = "main.consumer." + Keys.BOOTSTRAP_SERVERS;
  private static final String WHY =
      "A transaction cannot span clusters: the offsets go to the producer's"
          + " cluster, so the consumer group never advances.";
  private static final String FIX =
      "Read from and write to one cluster. Otherwise commit offsets through the"
          + " consumer after the output is committed, and deduplicate downstream.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (TransactionalOffsets offsets : application.protocol().offsets()) {
      if (offsets.polled().isPresent() && offsets.producer().isPresent()) {
        pairs(offsets.polled().get(), offsets.producer().get()).stream()
            .map(pair -> problem(offsets, pair))
            .forEach(problems::add);
      }
    }
    application.pipelines().forEach(pipeline -> problems.addAll(judge(pipeline)));
    application.streams().applications().stream()
        .flatMap(streams -> judge(streams, application).stream())
        .forEach(problems::add);
    return problems;
  }

  /**
   * Servers of a consumer and of a producer that are not those of one cluster.
   *
   * @param certain whether their hosts show it
   */
  private record Pair(Setting consumer, Setting producer, boolean certain) {

    Problem weighed(Problem problem) {
      return certain
          ? problem
          : problem.withSeverity(Severity.WARNING).withConfidence(Confidence.MEDIUM);
    }
  }

  private static Optional<Pair> pair(Setting consumer, Setting producer) {
    Clusters.Relation relation = Clusters.relation(consumer.value(), producer.value());
    return relation == Clusters.Relation.PERHAPS_SAME
        ? Optional.empty()
        : Optional.of(new Pair(consumer, producer, relation == Clusters.Relation.DIFFERENT));
  }

  /** Compares the configurations that hold in the same profile. */
  private static List<Pair> pairs(Consumer consumer, Producer producer) {
    List<Pair> pairs = new ArrayList<>();
    for (ClientConfig input : consumer.configs()) {
      for (ClientConfig output : producer.configs()) {
        if (input.profile().equals(output.profile())) {
          Clusters.servers(consumer, input)
              .flatMap(in -> Clusters.servers(producer, output).flatMap(out -> pair(in, out)))
              .ifPresent(pairs::add);
        }
      }
    }
    return pairs;
  }

  /** A listener container with a transaction manager sends the offsets itself. */
  private static List<Problem> judge(Pipeline pipeline) {
    Optional<TransactionScope> transaction =
        pipeline
            .transaction()
            .filter(scope -> scope.kind() == TransactionScope.Kind.LISTENER_CONTAINER);
    Optional<Producer> producer = transaction.flatMap(TransactionScope::producer);
    if (transaction.isEmpty() || producer.isEmpty()) {
      return List.of();
    }
    return pairs(pipeline.consumer(), producer.get()).stream()
        .map(pair ->
            related(
                Problem.at(
                        transaction.get().begin(),
                        "Listener reads from '%s', but its transactions run on '%s'."
                            .formatted(display(pair.consumer()), display(pair.producer())))
                    .withWhy(WHY)
                    .withFix(FIX),
                pair))
        .toList();
  }

  private static Problem problem(TransactionalOffsets offsets, Pair pair) {
    return related(
            Problem.at(
                    offsets.site(),
                    "Offsets from '%s' are sent to a transaction on '%s'."
                        .formatted(display(pair.consumer()), display(pair.producer())))
                .withWhy(WHY)
                .withFix(FIX),
            pair)
        .withPath(offsets.path());
  }

  private static Problem related(Problem problem, Pair pair) {
    return pair.weighed(problem)
        .withRelated(pair.consumer().site(), "the consumer's cluster")
        .withRelated(pair.producer().site(), "the producer's cluster");
  }

  /** The first server identifies the cluster well enough; the related places show the rest. */
  private static String display(Setting servers) {
    return servers.value().display().replaceFirst(",.*", ",...");
  }

  /** Kafka Streams takes other servers for its main consumer only; its producer has no own ones. */
  private static List<Problem> judge(StreamsApplication streams, KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (ClientConfig config : streams.configs()) {
      Optional<Setting> main = SettingResolver.certain(config, MAIN_CONSUMER_SERVERS);
      if (main.isPresent() && ExactlyOnce.in(config, streams, application).isPresent()) {
        Clusters.servers(streams, config)
            .flatMap(servers -> pair(main.get(), servers))
            .map(pair -> problem(pair, config, streams, application))
            .ifPresent(problems::add);
      }
    }
    return problems;
  }

  private static Problem problem(
      Pair pair, ClientConfig config, StreamsApplication streams, KafkaApplication application) {
    return pair.weighed(
        Problem.at(
                pair.consumer().site(),
                "Exactly-once application reads from '%s'%s but writes to '%s'."
                    .formatted(
                        display(pair.consumer()),
                        Profiles.inProfile(
                            streams,
                            config,
                            pair.consumer().key(),
                            pair.producer().key(),
                            Keys.PROCESSING_GUARANTEE),
                        display(pair.producer())))
            .withWhy(WHY)
            .withFix(
                "Mirror the input topics to the producer's cluster, then %s."
                    .formatted(new SettingRemoval(pair.consumer(), application).clause()))
            .withRelated(pair.producer().site(), "the producer's cluster")
            .withRelated(streams.creation(), "the Kafka Streams application"));
  }
}
