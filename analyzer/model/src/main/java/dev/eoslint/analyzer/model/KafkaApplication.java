package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.kafka.ConfigKeys;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that is known of the Kafka application in the analysed tree. The modules of a reactor form
 * one application.
 *
 * @param keys Kafka's own configuration keys and defaults
 * @param versions the versions of the Kafka clients
 * @param producers the producers, in the order of their creation sites
 * @param consumers the consumers, in the order of their creation sites
 * @param transactions the transactions, in the order of their begin sites
 * @param pipelines the processing of records, in the order of their entry sites
 * @param protocol what the sources show of the protocol of transactions
 * @param consuming how the code uses consumers
 * @param plainConsuming how loops without transactions poll and commit
 * @param resends records that are sent again with another producer, in the order of the sites
 * @param sending what the code does with the results of sends
 * @param plainSends what is sent outside of any Kafka transaction, in the order of the sites
 * @param streams what the project does with Kafka Streams
 * @param deployments how the modules are run
 * @param clusters the clusters of brokers that files describe, in the order of their files
 * @param topics the topics that resource files declare, in the order of their sites
 * @param transactionVersions the protocols of transactions that commands choose for clusters, in
 *     the order of the sites
 * @param createdTopics the topics that code creates or configures, in the order of the sites
 * @param brokerSettings what files of the tree set for brokers, as far as rules on clients ask, in
 *     path order
 * @param hazards where a failure loses or duplicates a record under a framework, in the order of
 *     the sites
 * @param externalTopics the topics that, by the settings, other projects write in transactions
 * @param flows the ways of records with the evidence for their verdicts, in the order of the
 *     entries
 * @param jobs the jobs that commit their output at checkpoints, in the order of their sites
 * @param evidentTransactions the transactions that the syntax shows, whether or not the interpreter
 *     could follow them
 * @param transactionWork what else happens in and beside transactions
 * @param constantIds the statements that give a producer a constant transactional id
 * @param topicSources where the names of unknown topics come from
 * @param unreadInputs what places depend on, and the analysis could not read
 * @param neededProperties the properties of a framework that the code also reads
 * @param peers what the maps of other repositories say
 */
@Api
public record KafkaApplication(
    ConfigKeys keys,
    KafkaVersions versions,
    @Api List<Producer> producers,
    @Api List<Consumer> consumers,
    List<TransactionScope> transactions,
    List<Pipeline> pipelines,
    TransactionProtocol protocol,
    ConsumerProtocol consuming,
    PlainConsuming plainConsuming,
    List<Resend> resends,
    Sending sending,
    List<Action.Send> plainSends,
    StreamsUse streams,
    List<Deployment> deployments,
    List<BrokerCluster> clusters,
    List<DeclaredTopic> topics,
    List<TransactionVersion> transactionVersions,
    List<CreatedTopic> createdTopics,
    List<Setting> brokerSettings,
    List<DeliveryHazard> hazards,
    List<ExternalTopic> externalTopics,
    List<Flow> flows,
    List<CheckpointedJob> jobs,
    List<EvidentTransaction> evidentTransactions,
    TransactionWork transactionWork,
    List<ConstantId> constantIds,
    List<TopicSource> topicSources,
    List<UnreadInput> unreadInputs,
    List<NeededProperty> neededProperties,
    Peers peers) {

  /** Copies the lists. */
  public KafkaApplication {
    producers = List.copyOf(producers);
    consumers = List.copyOf(consumers);
    transactions = List.copyOf(transactions);
    pipelines = List.copyOf(pipelines);
    resends = List.copyOf(resends);
    plainSends = List.copyOf(plainSends);
    deployments = List.copyOf(deployments);
    clusters = List.copyOf(clusters);
    topics = List.copyOf(topics);
    transactionVersions = List.copyOf(transactionVersions);
    createdTopics = List.copyOf(createdTopics);
    brokerSettings = List.copyOf(brokerSettings);
    hazards = List.copyOf(hazards);
    externalTopics = List.copyOf(externalTopics);
    flows = List.copyOf(flows);
    jobs = List.copyOf(jobs);
    evidentTransactions = List.copyOf(evidentTransactions);
    constantIds = List.copyOf(constantIds);
    topicSources = List.copyOf(topicSources);
    unreadInputs = List.copyOf(unreadInputs);
    neededProperties = List.copyOf(neededProperties);
  }

  /** Returns this application among other peers. */
  public KafkaApplication withPeers(Peers others) {
    return new KafkaApplication(
        keys,
        versions,
        producers,
        consumers,
        transactions,
        pipelines,
        protocol,
        consuming,
        plainConsuming,
        resends,
        sending,
        plainSends,
        streams,
        deployments,
        clusters,
        topics,
        transactionVersions,
        createdTopics,
        brokerSettings,
        hazards,
        externalTopics,
        flows,
        jobs,
        evidentTransactions,
        transactionWork,
        constantIds,
        topicSources,
        unreadInputs,
        neededProperties,
        others);
  }

  /** Returns the hazards of one kind. */
  public <T extends DeliveryHazard> Stream<T> hazards(Class<T> kind) {
    return hazards.stream().filter(kind::isInstance).map(kind::cast);
  }

  /**
   * Returns what holds for {@code key} of a client.
   *
   * @param client the client
   * @param config one of its configurations
   */
  public Effective effective(Client client, ClientConfig config, String key) {
    Effective alone =
        client.leavesToProfiles(config, key)
            ? new Effective.CannotBeKnown()
            : config.effective(key, keys, versions, client.creation());
    return alone instanceof Effective.DefaultApplies && client instanceof Producer producer
        ? ImpliedSettings.of(producer, config, key).orElse(alone)
        : alone;
  }

  /** Returns {@link #brokerSettings} without those of clusters that serve other projects. */
  public List<Setting> brokerSettingsFor(ApplicationModule module) {
    Set<String> foreign =
        clusters.stream()
            .filter(cluster -> !cluster.serves(module))
            .map(BrokerCluster::file)
            .collect(Collectors.toSet());
    return brokerSettings.stream()
        .filter(setting -> !foreign.contains(setting.site().file()))
        .toList();
  }

  /** Returns the producers, consumers and Streams applications. */
  public List<Client> clients() {
    return Stream.of(producers, consumers, streams.applications())
        .<Client>flatMap(List::stream)
        .toList();
  }
}
