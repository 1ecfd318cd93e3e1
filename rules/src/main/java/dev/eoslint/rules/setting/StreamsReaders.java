package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsApplication;
import java.util.ArrayList;
import java.util.List;

/**
 * The consumers that Kafka Streams makes for the topologies without exactly-once, which keep the
 * application's isolation level. Source: {@code StreamsConfig.getCommonConsumerConfigs}.
 */
public final class StreamsReaders {
  private StreamsReaders() {}

  /**
   * The consumer of a topology, with its topics.
   *
   * @param topology where the topology reads its input
   * @param certain false if other settings may apply to the topology, or exactly-once may be on
   */
  public record Reader(Consumer consumer, Site topology, boolean certain) {}

  /** Returns one for each topology and each application that may run it. */
  public static List<Reader> of(KafkaApplication application) {
    List<Reader> readers = new ArrayList<>();
    for (Flow flow : application.flows()) {
      List<StreamsApplication> runners =
          flow.origin().kind() == Flow.Kind.TOPOLOGY ? runnersOf(flow, application) : List.of();
      runners.forEach(streams ->
          readers.add(
              new Reader(
                  consumerOf(streams, flow, application),
                  flow.entry(),
                  runners.stream().allMatch(other -> other.configs().equals(streams.configs()))
                      && streams.configs().stream()
                          .allMatch(
                              config -> isRead(config) || config.mentions(Keys.ISOLATION_LEVEL))
                      && isAtLeastOnce(streams, application))));
    }
    return readers;
  }

  /**
   * A topology reaches the settings of each application that may run it, and that may have none.
   */
  private static List<StreamsApplication> runnersOf(Flow topology, KafkaApplication application) {
    List<StreamsApplication> reached =
        application.streams().applications().stream()
            .filter(streams -> topology.reached().containsAll(placesOf(streams)))
            .toList();
    List<StreamsApplication> tuned =
        reached.stream().filter(streams -> !placesOf(streams).isEmpty()).toList();
    return tuned.isEmpty()
        ? reached.stream().filter(streams -> streams.module().equals(topology.module())).toList()
        : tuned;
  }

  private static boolean isRead(ClientConfig config) {
    return config.complete() || config.unreadSource().isPresent();
  }

  private static List<Site> placesOf(StreamsApplication streams) {
    return streams.configs().stream()
        .flatMap(config -> config.settings().stream())
        .map(Setting::site)
        .toList();
  }

  private static boolean isAtLeastOnce(StreamsApplication streams, KafkaApplication application) {
    return streams.configs().stream()
        .allMatch(config ->
            ProcessingGuarantee.of(config, streams, application)
                    == ProcessingGuarantee.AT_LEAST_ONCE
                || (config.naming().isPresent()
                    && config.unreadSource().isPresent()
                    && !config.mentions(Keys.PROCESSING_GUARANTEE)));
  }

  private static Consumer consumerOf(
      StreamsApplication streams, Flow topology, KafkaApplication application) {
    return new Consumer(
        streams.creation(),
        streams.framework(),
        streams.configs().stream()
            .filter(config ->
                ProcessingGuarantee.of(config, streams, application)
                    != ProcessingGuarantee.EXACTLY_ONCE)
            .map(config ->
                isRead(config) ? config : config.withOnlyUnread("the code that loads the settings"))
            .map(config ->
                StreamsClientKind.MAIN_CONSUMER.reached(config, ProcessingGuarantee.AT_LEAST_ONCE))
            .toList(),
        topology.inputs(),
        /* subscribes= */ true,
        /* keepsPositions= */ false,
        /* readsRecords= */ true,
        new Copies.Unclear(),
        topology.module(),
        List.of());
  }
}
