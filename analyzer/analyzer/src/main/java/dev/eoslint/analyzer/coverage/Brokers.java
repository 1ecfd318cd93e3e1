package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.coverage.Endpoint.Broker;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells whether an endpoint of a framework that also serves other brokers can be Kafka's. */
public final class Brokers {
  private static final List<String> BINDERS = List.of("binder-kafka", "stream-kafka");
  private static final List<String> CONNECTORS = List.of("messaging-kafka");

  private final BuildFolders builds;
  private final Map<String, List<ConfigEntry>> settings = new HashMap<>();
  private final Map<String, List<Endpoint>> channels;

  private Brokers(
      List<Endpoint> endpoints, SourceTree sources, Map<SourceFile, ConfigFile> configuration) {
    this.builds = new BuildFolders(sources);
    this.channels =
        endpoints.stream()
            .filter(endpoint -> endpoint.broker() == Broker.CONNECTOR)
            .collect(Collectors.groupingBy(endpoint -> builds.moduleOf(endpoint.site().file())));
    configuration.forEach((file, content) ->
        content
            .entries()
            .filter(entry -> entry.key().matches(".*(\\.connector|[bB]inder|\\.type)"))
            .forEach(
                settings.computeIfAbsent(builds.moduleOf(file.path()), first -> new ArrayList<>())
                    ::add));
  }

  /** Returns {@code endpoints} without those of other brokers and of channels in memory. */
  public static List<Endpoint> ofKafka(
      List<Endpoint> endpoints, SourceTree sources, Map<SourceFile, ConfigFile> configuration) {
    return endpoints.stream().allMatch(endpoint -> endpoint.broker() == Broker.KAFKA)
        ? endpoints
        : endpoints.stream()
            .filter(new Brokers(endpoints, sources, configuration)::canBeKafka)
            .toList();
  }

  private boolean canBeKafka(Endpoint endpoint) {
    String file = endpoint.site().file();
    return switch (endpoint.broker()) {
      case KAFKA -> true;
      case BINDER -> binderIsKafka(endpoint).orElseGet(() -> builds.declares(file, BINDERS));
      case CONNECTOR ->
          namesKafka(values(endpoint, connectorKey(endpoint)))
              .orElseGet(() -> !isInMemory(endpoint) && builds.declares(file, CONNECTORS));
    };
  }

  /** A binder can have any name, and then has a type. */
  private Optional<Boolean> binderIsKafka(Endpoint endpoint) {
    List<String> own = values(endpoint, ".bindings." + endpoint.channel().orElse("") + ".binder");
    Stream<String> binders =
        own.isEmpty()
            ? Stream.of("stream.default-binder", "stream.defaultBinder")
                .flatMap(key -> values(endpoint, key).stream())
            : own.stream();
    return namesKafka(
        binders
            .map(binder ->
                values(endpoint, ".binders." + binder + ".type").stream()
                    .findFirst()
                    .orElse(binder))
            .toList());
  }

  /** A channel without a known name can be any of the module. */
  private static String connectorKey(Endpoint endpoint) {
    String direction = endpoint.role().consumes() ? "incoming." : "outgoing.";
    return endpoint.channel().map(name -> direction + name).orElse("") + ".connector";
  }

  private boolean isInMemory(Endpoint endpoint) {
    return endpoint.channel().isPresent()
        && channels.getOrDefault(builds.moduleOf(endpoint.site().file()), List.of()).stream()
            .anyMatch(other ->
                other.channel().equals(endpoint.channel())
                    && other.role().consumes() != endpoint.role().consumes());
  }

  private List<String> values(Endpoint endpoint, String endOfKey) {
    return settings.getOrDefault(builds.moduleOf(endpoint.site().file()), List.of()).stream()
        .filter(entry -> entry.key().replace("\"", "").endsWith(endOfKey))
        .map(ConfigEntry::value)
        .toList();
  }

  /** Returns nothing if no value decides it. */
  private static Optional<Boolean> namesKafka(List<String> values) {
    if (values.stream()
        .anyMatch(value -> value.toLowerCase(Locale.ROOT).matches(".*(kafka|kstream).*"))) {
      return Optional.of(true);
    }
    return values.isEmpty() || values.stream().anyMatch(value -> value.contains("${"))
        ? Optional.empty()
        : Optional.of(false);
  }
}
