package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes the consumer of a listener.
 *
 * <p>Source: {@code KafkaConsumerProcessor.createConsumerProperties}.
 */
record ListenerConsumers(ClientSettings settings) {

  ClientFact of(Listener listener, Execution at) {
    Members annotation = listener.annotation();
    Members.Text group = listener.group(settings.environment(), at);
    ClientRequest request =
        ClientRequest.of(ClientRole.CONSUMER, Optional.of(group))
            .withDefault("isolation.level", "isolation", lowerCase(listener, "isolation"))
            .withDefault(
                "auto.offset.reset",
                "offsetReset",
                lowerCase(listener, "offsetReset").filter(reset -> reset.is("earliest")))
            .withOverride(
                "group.id",
                "groupId",
                Optional.of(
                    annotation.isTrue("uniqueGroupId", at)
                        ? new Members.Text(
                            group.written().map(id -> id + "_${random.uuid}"), group.site())
                        : group))
            .withPropertiesOf(annotation, at);
    Site creation = listener.entry();
    ClientFact consumer =
        new ClientFact(
            creation,
            Framework.MICRONAUT_KAFKA,
            settings.of(request, List.of(autoCommit(listener)), annotation.site()).stream()
                .map(config -> beginningAt(annotation.site(), config))
                .toList());
    consumer.markReading();
    consumer.markSubscribing();
    if (listener.bean().superTypeNames().contains(MicronautTypes.SEEK_AWARE)) {
      consumer.markKeepingPositions();
    }
    listener.topics().stream()
        .flatMap(topic -> topic.elements("value"))
        .flatMap(name -> names(Members.Text.of(name, at).in(settings.environment())))
        .forEach(consumer::addTopic);
    if (listener.topics().stream().anyMatch(topic -> topic.get("patterns").isPresent())) {
      consumer.addTopic(Value.unknown(creation));
      listener.topics().stream()
          .flatMap(topic -> topic.elements("patterns"))
          .map(pattern -> Members.Text.of(pattern, at).in(settings.environment()))
          .forEach(consumer::addTopicPattern);
    }
    return consumer;
  }

  /** A placeholder in an array of strings can stand for a list. */
  private static Stream<Value> names(Value topics) {
    return topics
        .text()
        .filter(text -> text.contains(","))
        .map(list ->
            Stream.of(list.split(","))
                .<Value>map(name -> new Value.Known(name.strip(), topics.origins())))
        .orElseGet(() -> Stream.of(topics));
  }

  private static ClientConfig beginningAt(Site annotation, ClientConfig config) {
    return new ClientConfig(
        config.role(),
        config.settings(),
        config.ignored(),
        config.frameworkDefaults(),
        config.complete(),
        config.profile(),
        Optional.of(annotation),
        config.naming());
  }

  private static Optional<Members.Text> lowerCase(Listener listener, String member) {
    return listener
        .annotation()
        .constant(member)
        .map(name -> Members.Text.known(name.toLowerCase(Locale.ROOT), listener.siteOf(member)));
  }

  /** With the strategy {@code AUTO}, turning the key off would leave nothing that commits. */
  private static FrameworkDefault autoCommit(Listener listener) {
    String strategy = listener.offsetStrategy();
    return new FrameworkDefault(
        "enable.auto.commit",
        String.valueOf(strategy.equals(Listener.AUTO)),
        "Micronaut derives it from the offset strategy " + strategy,
        Optional.of(
            "Set offsetStrategy = OffsetStrategy.SYNC. For exactly-once, return %s."
                .formatted(MicronautWording.SEND_TO_TRANSACTION)));
  }

  /** Returns whether every poll returns at most one record; empty if that is not known. */
  static Optional<Boolean> pollsOneRecord(ClientFact consumer) {
    List<Optional<String>> limits =
        consumer.configs().stream()
            .map(config ->
                config
                    .lastSetting("max.poll.records")
                    .map(setting -> setting.value().text())
                    .orElseGet(() -> Optional.of("500").filter(any -> config.complete())))
            .toList();
    return limits.stream().allMatch(Optional::isPresent)
        ? Optional.of(limits.stream().allMatch(Optional.of("1")::equals))
        : Optional.empty();
  }
}
