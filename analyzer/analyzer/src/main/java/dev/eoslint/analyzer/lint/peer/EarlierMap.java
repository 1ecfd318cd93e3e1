package dev.eoslint.analyzer.lint.peer;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Learns what it can of the clients from a map without {@code services}. Only released versions
 * wrote such maps, so the sentences that it looks for no longer change.
 */
record EarlierMap(MapReader reader) {

  private static final List<String> IN_TRANSACTION =
      List.of(
          "The send is in the transaction that commits the offsets.",
          "The commit of its transaction fails unless the broker has the record.",
          "The consumers of its output read with read_committed.",
          "The binder sends in the container's transaction.",
          "The container sends the listener's result in its transaction.",
          "The worker writes the records in a transaction.",
          "The sink commits its transaction when a checkpoint completes.");

  private static final String READS_UNCOMMITTED = "isolation.level is read_uncommitted";

  private static final Pattern ID =
      Pattern.compile("instances share the transactional id '([^'$<(\\s]+)'");

  List<Service> services(List<JsonNode> pipelines) {
    Map<String, List<JsonNode>> byModule = new TreeMap<>();
    pipelines.forEach(each ->
        byModule.computeIfAbsent(each.text("module"), first -> new ArrayList<>()).add(each));
    return byModule.entrySet().stream()
        .map(module ->
            new Service(
                module.getKey(),
                List.of(),
                false,
                module.getValue().stream().flatMap(this::writes).toList(),
                module.getValue().stream().flatMap(this::reads).toList(),
                module.getValue().stream().flatMap(this::ids).distinct().toList()))
        .toList();
  }

  private Stream<Service.Write> writes(JsonNode pipeline) {
    return pipeline.list("outputs").stream()
        .map(output ->
            new Service.Write(
                output.text("topic"),
                naming(output),
                output.text("mechanism").equals("transaction")
                    || statements(output)
                        .anyMatch(each -> IN_TRANSACTION.contains(each.text("text"))),
                Servers.UNKNOWN,
                reader.noted(
                    output.list("locations").stream()
                        .findFirst()
                        .orElseGet(() -> pipeline.get("location")))));
  }

  private Stream<Service.Read> reads(JsonNode pipeline) {
    Optional<JsonNode> uncommitted =
        statements(pipeline)
            .filter(each -> each.text("text").startsWith(READS_UNCOMMITTED))
            .findFirst();
    return pipeline.list("inputs").stream()
        .map(input ->
            new Service.Read(
                input.text("topic"),
                naming(input),
                "",
                uncommitted.isPresent()
                    ? Service.Isolation.READ_UNCOMMITTED
                    : Service.Isolation.UNKNOWN,
                Servers.UNKNOWN,
                List.of(pipeline.text("id")),
                reader.noted(uncommitted.orElse(pipeline).get("location"))));
  }

  /** Other frameworks make their ids in ways that these maps do not show. */
  private Stream<Service.Id> ids(JsonNode pipeline) {
    Map<String, Service.Id.Kind> kinds =
        Map.of(
            "kafka-clients", Service.Id.Kind.ID, "Spring for Apache Kafka", Service.Id.Kind.PREFIX);
    Service.Id.Kind kind = kinds.get(pipeline.text("framework"));
    if (kind == null) {
      return Stream.empty();
    }
    boolean production =
        !Environments.isOnlyShown(new ApplicationModule(pipeline.text("module"), List.of()));
    List<Service.Id> ids = new ArrayList<>();
    for (JsonNode each : statements(pipeline).toList()) {
      for (Matcher id = ID.matcher(each.text("text")); id.find(); ) {
        Site site = reader.noted(each.get("location"));
        ids.add(
            new Service.Id(
                id.group(1), Service.Naming.CONSTANT, kind, production, Servers.UNKNOWN, site));
      }
    }
    return ids.stream();
  }

  private static Stream<JsonNode> statements(JsonNode judged) {
    return Stream.of("evidence", "weaknesses", "assumptions")
        .flatMap(field -> judged.list(field).stream());
  }

  private static Service.Naming naming(JsonNode use) {
    return MapReader.topic(use).resolved() ? Service.Naming.CONSTANT : Service.Naming.OPEN;
  }
}
