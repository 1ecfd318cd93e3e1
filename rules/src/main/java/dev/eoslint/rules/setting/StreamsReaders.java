package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsApplication;
import java.util.List;
import java.util.Optional;

/**
 * The consumers that Kafka Streams makes for the topologies without exactly-once, which keep the
 * application's isolation level. Source: {@code StreamsConfig.getCommonConsumerConfigs}.
 */
public final class StreamsReaders {
  private StreamsReaders() {}

  /** Returns one for each topology whose application is known, with the topics of that topology. */
  public static List<Consumer> of(KafkaApplication application) {
    return application.flows().stream()
        .filter(flow -> flow.origin().kind() == Flow.Kind.TOPOLOGY)
        .flatMap(
            flow ->
                runnerOf(flow, application)
                    .filter(streams -> isAtLeastOnce(streams, application))
                    .map(streams -> consumerOf(streams, flow))
                    .stream())
        .toList();
  }

  /** A topology reaches the settings of each application that may run it. */
  private static Optional<StreamsApplication> runnerOf(
      Flow topology, KafkaApplication application) {
    List<StreamsApplication> runners =
        application.streams().applications().stream()
            .filter(
                streams ->
                    !placesOf(streams).isEmpty()
                        && topology.reached().containsAll(placesOf(streams)))
            .toList();
    return runners.size() == 1 ? Optional.of(runners.get(0)) : Optional.empty();
  }

  private static List<Site> placesOf(StreamsApplication streams) {
    return streams.configs().stream()
        .flatMap(config -> config.settings().stream())
        .map(Setting::site)
        .toList();
  }

  private static boolean isAtLeastOnce(StreamsApplication streams, KafkaApplication application) {
    return streams.configs().stream()
        .allMatch(
            config ->
                ProcessingGuarantee.of(config, streams, application)
                    == ProcessingGuarantee.AT_LEAST_ONCE);
  }

  private static Consumer consumerOf(StreamsApplication streams, Flow topology) {
    return new Consumer(
        streams.creation(),
        streams.framework(),
        streams.configs().stream()
            .map(
                config ->
                    StreamsClientKind.MAIN_CONSUMER.reached(
                        config, ProcessingGuarantee.AT_LEAST_ONCE))
            .toList(),
        topology.inputs(),
        /* subscribes= */ true,
        /* keepsPositions= */ false,
        /* readsRecords= */ true,
        new Copies.Unclear(),
        topology.module());
  }
}
