package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TopicNames;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.rules.setting.Clusters;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.LocalServers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Tells whether a send goes to another cluster than the one that a consumer reads. */
final class WriterClusters {

  private final KafkaApplication application;

  private final Map<Site, List<Client>> senders = new HashMap<>();

  private final Map<String, List<Client>> writers = new HashMap<>();

  WriterClusters(KafkaApplication application) {
    this.application = application;
    for (TransactionScope scope : application.transactions()) {
      scope.sends().forEach(send -> add(send.site(), send.topic(), scope.producer()));
    }
    for (Flow flow : application.flows()) {
      flow.outputs().forEach(output -> add(output.site(), output.topic(), output.producer()));
    }
  }

  private void add(Site send, Value topic, Optional<? extends Client> producer) {
    producer.ifPresent(senders.computeIfAbsent(send, first -> new ArrayList<>())::add);
    for (String name : TopicNames.of(topic)) {
      producer.ifPresent(writers.computeIfAbsent(name, first -> new ArrayList<>())::add);
    }
  }

  /** Returns whether all producers of {@code send} use another cluster than {@code reader}. */
  boolean areApart(Action.Send send, Client reader) {
    List<? extends Client> producers = producersOf(send.site());
    return !producers.isEmpty()
        && producers.stream().allMatch(writer -> areApart(writer, reader, send.topic()));
  }

  private List<? extends Client> producersOf(Site send) {
    List<? extends Client> known = senders.getOrDefault(send, List.of());
    return known.isEmpty()
        ? application.streams().applications().stream()
            .filter(streams -> streams.module().contains(send.file()))
            .toList()
        : known;
  }

  /**
   * Two IP addresses or numbered hosts may be brokers of one cluster. They count as two clusters
   * only if the topic has another writer at the reader's address, which explains its records.
   */
  private boolean areApart(Client writer, Client reader, Value topic) {
    return always(writer, reader, (a, b) -> Clusters.relation(a, b) == Clusters.Relation.DIFFERENT)
        || (always(writer, reader, WriterClusters::shareNoHost)
            && TopicNames.of(topic).stream()
                .flatMap(name -> writers.getOrDefault(name, List.of()).stream())
                .anyMatch(other ->
                    always(other, reader, WriterClusters::shareBroker)
                        && always(other, writer, WriterClusters::shareNoHost)));
  }

  private static boolean shareNoHost(Value one, Value other) {
    return !LocalServers.isOne(one)
        && !LocalServers.isOne(other)
        && (hostsOf(one).shareNoneWith(hostsOf(other))
            || Clusters.relation(one, other) == Clusters.Relation.PERHAPS_DIFFERENT);
  }

  private static boolean shareBroker(Value one, Value other) {
    return one.sameMeaning(other) || hostsOf(one).shareRemoteWith(hostsOf(other));
  }

  /** One broker has a port for each of its listeners. */
  private static Servers hostsOf(Value servers) {
    return Servers.parse(servers.text().orElse("").replaceAll(":\\d+", ""));
  }

  /**
   * Returns whether the servers of both are known, and related so wherever production runs them.
   */
  private static boolean always(Client one, Client other, BiPredicate<Value, Value> related) {
    List<Value> others = serversOf(other);
    return serversOf(one).stream()
        .allMatch(left -> others.stream().allMatch(right -> related.test(left, right)));
  }

  private static List<Value> serversOf(Client client) {
    List<Value> servers =
        Environments.inProduction(client, Keys.BOOTSTRAP_SERVERS).stream()
            .map(config -> Clusters.servers(client, config).map(Setting::value))
            .map(value -> value.orElseGet(Value::unknown))
            .toList();
    return servers.isEmpty() ? List.of(Value.unknown()) : servers;
  }
}
