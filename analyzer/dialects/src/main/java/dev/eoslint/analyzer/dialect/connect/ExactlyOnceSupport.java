package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the settings that ask for exactly-once sources in vain.
 *
 * <p>Source: KIP-618, {@code DistributedHerder.validateSourceConnectorExactlyOnceSupport}, and
 * KIP-710 for the dedicated mode of MirrorMaker.
 */
final class ExactlyOnceSupport {

  private static final String AT_LEAST_ONCE =
      "Source connectors run at least once, so a restart writes records twice.";
  private static final String REJECTED = "The worker rejects the connector.";
  private static final String INTERNAL_REST = "dedicated.mode.enable.internal.rest";

  private ExactlyOnceSupport() {}

  static Stream<DeliveryHazard> of(Worker worker) {
    return worker
        .properties()
        .get(Worker.EXACTLY_ONCE)
        .flatMap(setting -> ofValue(worker, setting))
        .or(() -> connectorKeyOf(worker))
        .stream();
  }

  static Stream<DeliveryHazard> of(Connector connector) {
    ConnectConfig properties = connector.properties();
    if (connector.isSink()) {
      return Stream.of(Connector.EXACTLY_ONCE, Worker.EXACTLY_ONCE)
          .flatMap(key -> properties.get(key).stream())
          .map(setting ->
              hazard(
                  setting,
                  false,
                  "%s has no effect on a sink connector.".formatted(setting.spelling()),
                  "Connect delivers to sinks at least once, so a restart writes records twice.",
                  "Remove it, and make the connector's writes idempotent, for example with an upsert."));
    }
    return Stream.of(
            invalidValue(connector)
                .or(() -> unsupported(connector))
                .or(() -> unsupportedBoundary(connector)),
            workerKeyOf(connector))
        .flatMap(Optional::stream);
  }

  /** Returns why no distributed worker takes a source connector, whatever it enables. */
  static Optional<DeliveryHazard> rejection(Connector connector) {
    return invalidValue(connector).or(() -> unsupportedBoundary(connector));
  }

  private static Optional<DeliveryHazard> invalidValue(Connector connector) {
    ConnectConfig properties = connector.properties();
    return invalid(properties, Connector.EXACTLY_ONCE, REJECTED, List.of("requested", "required"))
        .or(() ->
            invalid(
                properties,
                Connector.BOUNDARY,
                REJECTED,
                List.of("poll", "interval", "connector")));
  }

  /** Source: {@code DistributedHerder.validateSourceConnectorTransactionBoundary}. */
  private static Optional<DeliveryHazard> unsupportedBoundary(Connector connector) {
    return connector
        .unsupportedBoundary()
        .map(setting ->
            hazard(
                setting,
                connector.isTransactional().orElse(false),
                "%s is connector, but %s cannot define its own transactions."
                    .formatted(setting.spelling(), connector.simpleType()),
                REJECTED,
                "Set %s to poll.".formatted(setting.spelling())));
  }

  /** Returns the hazards of a whole file for the dedicated mode of MirrorMaker. */
  static Stream<DeliveryHazard> ofMirrorMaker(ConnectConfig file) {
    List<Connector> flows = Mirrors.ofDedicated(file);
    Optional<Setting> enabled =
        flows.stream()
            .flatMap(flow -> flow.workers().stream())
            .flatMap(worker -> worker.properties().when(Worker.EXACTLY_ONCE, "enabled").stream())
            .findFirst();
    if (enabled.isPresent()) {
      return enabled.stream()
          .filter(any ->
              file.textOr(INTERNAL_REST, "false").filter("false"::equalsIgnoreCase).isPresent())
          .map(setting ->
              hazard(
                  setting,
                  false,
                  "MirrorMaker runs exactly once without its internal REST server.",
                  "With more than one node, a task cannot ask the leader to fence its predecessors, and does not start.",
                  "Set %s=true, and listeners to an address that only the other nodes can reach."
                      .formatted(INTERNAL_REST)));
    }
    return flows.stream().flatMap(flow -> withoutTargetAlias(flow, file).stream()).limit(1);
  }

  /** Source: {@code MirrorMakerConfig.workerConfig}, which reads the keys of the target cluster. */
  private static Optional<DeliveryHazard> withoutTargetAlias(Connector flow, ConnectConfig file) {
    Worker worker = flow.workers().get(0);
    return file.when(Worker.EXACTLY_ONCE, "enabled")
        .or(() ->
            file.when(Mirrors.sourceOf(flow) + "." + Worker.EXACTLY_ONCE, "enabled")
                .filter(any -> worker.properties().lacks(Worker.EXACTLY_ONCE)))
        .map(setting ->
            hazard(
                setting,
                false,
                "%s has no effect on %s without the alias of the target cluster."
                    .formatted(Worker.EXACTLY_ONCE, flow.name()),
                AT_LEAST_ONCE,
                enable(worker)));
  }

  private static Optional<DeliveryHazard> ofValue(Worker worker, Setting setting) {
    if (worker.mode() == Worker.Mode.STANDALONE) {
      return Optional.of(setting)
          .filter(any -> worker.properties().when(Worker.EXACTLY_ONCE, "disabled").isEmpty())
          .map(any ->
              hazard(
                  setting,
                  false,
                  "%s has no effect on a standalone worker.".formatted(setting.spelling()),
                  AT_LEAST_ONCE,
                  enable(worker)));
    }
    return invalid(
        worker.properties(),
        Worker.EXACTLY_ONCE,
        "The worker does not start.",
        List.of("disabled", "preparing", "enabled"));
  }

  private static Optional<DeliveryHazard> connectorKeyOf(Worker worker) {
    return worker
        .properties()
        .get(Connector.EXACTLY_ONCE)
        .filter(any -> worker.isExactlyOnce().equals(Optional.of(false)))
        .map(setting ->
            hazard(
                setting,
                false,
                "%s has no effect on a worker: it is a key of connectors."
                    .formatted(setting.spelling()),
                AT_LEAST_ONCE,
                enable(worker)));
  }

  private static Optional<DeliveryHazard> workerKeyOf(Connector connector) {
    return connector
        .properties()
        .when(Worker.EXACTLY_ONCE, "enabled", "true", "required")
        .filter(any -> !connector.isTransactional().orElse(false))
        .map(setting ->
            hazard(
                setting,
                false,
                "%s has no effect on a connector: it is a key of workers."
                    .formatted(setting.spelling()),
                "Unless the workers set it, the connector runs at least once.",
                "Set it on the workers, and %s to required on the connector."
                    .formatted(Connector.EXACTLY_ONCE)));
  }

  private static Optional<DeliveryHazard> invalid(
      ConnectConfig properties, String key, String why, List<String> allowed) {
    return properties
        .text(key)
        .filter(text -> !text.isEmpty() && !allowed.contains(text.toLowerCase(Locale.ROOT)))
        .flatMap(text ->
            properties
                .get(key)
                .map(setting ->
                    hazard(
                        setting,
                        true,
                        "%s is '%s', which is not a valid value."
                            .formatted(setting.spelling(), text),
                        why,
                        "Set it to one of %s.".formatted(String.join(", ", allowed)))));
  }

  private static Optional<DeliveryHazard> unsupported(Connector connector) {
    if (connector.isTransactional().orElse(true)) {
      return Optional.empty();
    }
    Worker worker = connector.workers().get(0);
    boolean standalone = worker.mode() == Worker.Mode.STANDALONE;
    boolean rejected = connector.requiresExactlyOnce().isPresent() && !standalone;
    ConnectConfig properties = connector.properties();
    return connector
        .requiresExactlyOnce()
        .or(() -> properties.when(Connector.BOUNDARY, "connector", "interval"))
        .map(setting ->
            new DeliveryHazard.ExactlyOnceUnavailable(
                setting.site(),
                rejected && connector.bound(),
                Optional.of(
                    worker
                        .properties()
                        .get(Worker.EXACTLY_ONCE)
                        .map(Setting::site)
                        .orElseGet(worker::site)),
                Explanation.of(
                    "The connector asks for exactly-once, but its worker %s."
                        .formatted(
                            standalone
                                ? "is standalone"
                                : "does not enable " + Worker.EXACTLY_ONCE),
                    rejected ? REJECTED : AT_LEAST_ONCE,
                    enable(worker))));
  }

  private static String enable(Worker worker) {
    return worker.mode() == Worker.Mode.STANDALONE
        ? "Run the worker in distributed mode, with %s set to enabled."
            .formatted(Worker.EXACTLY_ONCE)
        : "Set %s to enabled on all workers; roll a running cluster to preparing first."
            .formatted(worker.spelling(Worker.EXACTLY_ONCE));
  }

  private static DeliveryHazard hazard(
      Setting setting, boolean rejected, String message, String why, String fix) {
    return new DeliveryHazard.ExactlyOnceUnavailable(
        setting.site(), rejected, Optional.empty(), Explanation.of(message, why, fix));
  }
}
