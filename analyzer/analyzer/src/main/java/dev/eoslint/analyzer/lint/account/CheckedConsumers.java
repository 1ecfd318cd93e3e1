package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TopicNames;
import dev.eoslint.analyzer.model.TopologyOutput;
import dev.eoslint.analyzer.model.TransactionalWrites;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the consumers whose auto-commit or isolation level can matter in one environment. */
record CheckedConsumers(KafkaApplication application, ReadApplication read, MainFindings findings) {

  /** How a consumer comes to be checked. */
  enum Part {
    IN_PIPELINE,
    IN_ASSUMED_PIPELINE,
    /** It has no transaction, and may read what one writes. */
    READER
  }

  Map<Consumer, Part> all() {
    Map<Consumer, Part> parts = new LinkedHashMap<>();
    transactionalPipelines(application)
        .forEach(each -> parts.put(each.consumer(), Part.IN_PIPELINE));
    application
        .consuming()
        .assumedPipelines()
        .forEach(each -> parts.putIfAbsent(each.consumer(), Part.IN_ASSUMED_PIPELINE));
    Set<Site> placed = parts.keySet().stream().map(Consumer::creation).collect(Collectors.toSet());
    List<Value> written =
        Stream.concat(
                new TransactionalWrites(application).all().stream().map(Action.Send::topic),
                StreamsItems.outputsOf(application).map(TopologyOutput::topic))
            .distinct()
            .toList();
    Stream.concat(application.consumers().stream(), unseenConsumers(written).stream())
        .filter(each -> !placed.contains(each.creation()))
        .filter(each ->
            mayRead(each, written)
                || findings.about(MainCheck.ISOLATION_LEVEL, each.creation()).isPresent())
        .forEach(each -> parts.put(each, Part.READER));
    return parts;
  }

  static Stream<Pipeline> transactionalPipelines(KafkaApplication application) {
    return application.pipelines().stream()
        .filter(each -> each.transaction().isPresent() || !each.ownTransactions().isEmpty());
  }

  private static boolean mayRead(Consumer consumer, List<Value> written) {
    List<Value> topics = consumer.topics().isEmpty() ? List.of(Value.unknown()) : consumer.topics();
    return (consumer.readsRecords() || consumer.subscribes())
        && topics.stream()
            .anyMatch(topic ->
                written.stream()
                    .anyMatch(
                        other -> topic.sameMeaning(other) || TopicNames.mayBeSame(topic, other)));
  }

  /**
   * Returns the consumers that only the use of their records shows. A method that is handed records
   * has no settings of its own, so it stands for a consumer only where no application of its module
   * has another.
   */
  private List<Consumer> unseenConsumers(List<Value> written) {
    if (written.isEmpty()) {
      return List.of();
    }
    Set<Site> created =
        application.consumers().stream().map(Consumer::creation).collect(Collectors.toSet());
    Map<Site, List<Consumer>> byEntry = new LinkedHashMap<>();
    for (ConsumerLoop loop : application.plainConsuming().loops()) {
      byEntry.computeIfAbsent(loop.poll(), first -> new ArrayList<>()).add(loop.consumer());
    }
    for (Pipeline pipeline : application.pipelines()) {
      byEntry
          .computeIfAbsent(pipeline.entry(), first -> new ArrayList<>())
          .add(pipeline.consumer());
    }
    // A public constructor lets a poll be reached a second time, without its consumer.
    Map<Boolean, List<Consumer>> byPolling =
        byEntry.values().stream()
            .filter(routes -> routes.stream().map(Consumer::creation).noneMatch(created::contains))
            .flatMap(List::stream)
            .distinct()
            .collect(Collectors.partitioningBy(each -> isEndpoint(each.creation())));
    List<Consumer> unseen = new ArrayList<>(byPolling.getOrDefault(true, List.of()));
    Set<ApplicationModule> served =
        Stream.concat(application.consumers().stream(), unseen.stream())
            .filter(each -> each.readsRecords() || each.subscribes())
            .map(Consumer::module)
            .collect(Collectors.toCollection(HashSet::new));
    application.streams().outputs().forEach(output -> served.add(output.module()));
    List.copyOf(served).forEach(module -> served.addAll(read.units().modules().partsOf(module)));
    for (Consumer ofHandler : byPolling.getOrDefault(false, List.of())) {
      if (served.add(ofHandler.module())) {
        unseen.add(ofHandler);
      }
    }
    return unseen;
  }

  private boolean isEndpoint(Site entry) {
    return !entry.isInCode()
        || read.endpoints().stream()
            .anyMatch(each -> each.site().contains(entry) || entry.contains(each.site()));
  }
}
