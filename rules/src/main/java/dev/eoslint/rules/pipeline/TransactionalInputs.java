package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TopicNames;
import dev.eoslint.analyzer.model.TopicSource;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells which topics of a consumer are written in transactions: by this project, by a peer, or by
 * the word of the settings.
 */
final class TransactionalInputs {

  private static final String HARM = "this consumer also processes rolled-back records.";

  private final KafkaApplication application;
  private final Map<String, List<Action.Send>> written = new LinkedHashMap<>();
  private final WriterClusters clusters;

  /** The sends in transactions whose topic is not known by name. */
  private final List<Action.Send> unnamed;

  private final Set<String> plain;
  private final Map<Site, List<TopicSource>> sources;

  /**
   * A topic that is written in transactions.
   *
   * @param why the harm of reading it uncommitted
   * @param writer what shows it
   */
  record Input(Value topic, String why, RelatedSite writer) {}

  TransactionalInputs(KafkaApplication application) {
    this.application = application;
    this.clusters = new WriterClusters(application);
    for (Action.Send send : Topics.sendsInTransactions(application)) {
      TopicNames.of(send.topic())
          .forEach(topic -> written.computeIfAbsent(topic, first -> new ArrayList<>()).add(send));
    }
    this.unnamed =
        Topics.sendsInTransactions(application).stream()
            .filter(send -> TopicNames.of(send.topic()).isEmpty())
            .toList();
    this.sources =
        application.topicSources().stream().collect(Collectors.groupingBy(TopicSource::user));
    this.plain = Topics.writtenOnlyPlainly(application);
  }

  /** Returns the first such topic of a consumer. A known writer says more than the settings do. */
  Optional<Input> first(Consumer consumer) {
    List<Value> topics = consumer.topics().isEmpty() ? List.of(Value.unknown()) : consumer.topics();
    return topics.stream()
        .flatMap(topic -> byWriter(topic, consumer).stream())
        .findFirst()
        .or(() -> byPattern(consumer))
        .or(() -> bySource(consumer))
        .or(() -> topics.stream().flatMap(topic -> bySettings(topic).stream()).findFirst());
  }

  /** Returns the first such topic that a peer writes. */
  Optional<Input> firstOfPeer(Consumer consumer) {
    return consumer.topics().stream()
        .flatMap(topic -> byPeer(topic, consumer).stream())
        .findFirst();
  }

  /** Returns whether all topics of a consumer are such. */
  boolean areAllOf(Consumer consumer) {
    return !consumer.topics().isEmpty()
        && consumer.topics().stream().allMatch(topic -> includes(topic, consumer));
  }

  /** Returns whether one of the topics that a consumer can have is such. */
  boolean canBeOf(Consumer consumer) {
    return first(consumer).isPresent()
        || consumer.topics().stream()
            .flatMap(topic -> TopicNames.of(topic).stream())
            .anyMatch(name -> includes(Value.known(name), consumer));
  }

  private boolean includes(Value topic, Consumer consumer) {
    return byWriter(topic, consumer).or(() -> bySettings(topic)).isPresent();
  }

  private Optional<Input> byWriter(Value topic, Consumer consumer) {
    return sendsTo(topic)
        .filter(send -> !clusters.areApart(send, consumer))
        .findFirst()
        .map(send -> sent(send.topic(), send.site()))
        .or(() -> byPeer(topic, consumer));
  }

  private Optional<Input> byPattern(Consumer consumer) {
    return consumer.topicPatterns().isEmpty()
        ? Optional.empty()
        : Stream.concat(written.values().stream().flatMap(List::stream), unnamed.stream())
            .filter(send -> TopicPatterns.cover(consumer, send.topic()))
            .filter(send -> !clusters.areApart(send, consumer))
            .findFirst()
            .map(send -> sent(send.topic(), send.site()));
  }

  /** Topics that come from the same getter, field or key are one topic, whatever its name. */
  private Optional<Input> bySource(Consumer consumer) {
    List<Value> read =
        Stream.concat(sourcesOf(consumer.creation()), consumer.topics().stream()).toList();
    return Stream.concat(
            sourcesOf(consumer.creation()).flatMap(this::sendsTo),
            unnamed.stream()
                .filter(send ->
                    sourcesOf(send.site())
                        .anyMatch(source -> read.stream().anyMatch(source::sameMeaning))))
        .filter(send -> !clusters.areApart(send, consumer))
        .findFirst()
        .map(send ->
            new Input(
                Value.unknown(),
                "The topic is written in transactions, so "
                    + HARM
                    + " This assumes that reader and writer get the same name, as they take it from the same source.",
                new RelatedSite(send.site(), "sends in a transaction")));
  }

  private Stream<Value> sourcesOf(Site user) {
    return sources.getOrDefault(user, List.of()).stream().map(TopicSource::source);
  }

  /** Both sides can also take the name from one variable, and the writer can number its topics. */
  private Stream<Action.Send> sendsTo(Value topic) {
    return Stream.concat(
        topic.text().map(written::get).stream().flatMap(List::stream),
        unnamed.stream()
            .filter(send ->
                (topic.isConstantInProcess() && send.topic().sameMeaning(topic))
                    || topic
                        .text()
                        .filter(name -> TopicPatterns.isNumbered(name, send.topic()))
                        .isPresent()));
  }

  /** Returns a send in a transaction to a topic of the same name on another cluster. */
  Optional<Action.Send> onOtherCluster(Consumer consumer) {
    return consumer.topics().stream()
        .flatMap(this::sendsTo)
        .filter(send -> clusters.areApart(send, consumer))
        .findFirst();
  }

  /**
   * Returns a send in a transaction that can go to a topic of {@code consumer}, as one of the two
   * names is not known.
   */
  Optional<Action.Send> undecided(Consumer consumer) {
    List<Value> topics = consumer.topics().isEmpty() ? List.of(Value.unknown()) : consumer.topics();
    Stream<Action.Send> named =
        written.values().stream()
            .flatMap(List::stream)
            .filter(send ->
                !readsOnlyPatterns(consumer) || TopicPatterns.cover(consumer, send.topic()));
    return Stream.concat(unnamed.stream(), named)
        .filter(send ->
            !Topics.readsOnly(consumer, plain)
                && topics.stream().anyMatch(topic -> TopicNames.mayBeSame(send.topic(), topic)))
        .findFirst();
  }

  /** Returns whether the patterns of a consumer are all that it subscribes to. */
  private static boolean readsOnlyPatterns(Consumer consumer) {
    return !consumer.topicPatterns().isEmpty()
        && consumer.topics().size() <= consumer.topicPatterns().size()
        && consumer.topics().stream().allMatch(Value.Unknown.class::isInstance);
  }

  private static Input sent(Value topic, Site site) {
    return new Input(
        topic,
        "The topic is written in transactions, so " + HARM,
        new RelatedSite(site, "sends to '" + topic.display() + "' in a transaction"));
  }

  private Optional<Input> byPeer(Value topic, Consumer consumer) {
    return topic.text().stream()
        .flatMap(name -> application.peers().writingInTransactions(name, Servers.of(consumer)))
        .filter(write -> write.what().naming() == Service.Naming.CONSTANT)
        .findFirst()
        .map(write ->
            new Input(
                topic,
                "The service '%s' writes the topic in transactions, so %s"
                    .formatted(write.service(), HARM),
                new RelatedSite(
                    write.site(),
                    write.label("sends to '" + topic.display() + "' in a transaction"))));
  }

  private Optional<Input> bySettings(Value topic) {
    return application.externalTopics().stream()
        .filter(each -> each.matches(topic))
        .findFirst()
        .map(each ->
            each.isPattern()
                ? new Input(
                    topic,
                    "By the settings, topics that match '%s' are written in transactions, so %s"
                        .formatted(each.name(), HARM),
                    new RelatedSite(
                        each.site(), "requires read_committed for '" + each.name() + "'"))
                : sent(topic, each.site()));
  }
}
