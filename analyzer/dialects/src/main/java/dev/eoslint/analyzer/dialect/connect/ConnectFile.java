package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.config.ClientFileRole;
import dev.eoslint.analyzer.config.ClientFileRoles;
import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The workers and connectors of one file. */
@TextParser
final class ConnectFile {

  /** The places of a connector in a body for the REST API, or in a list of them. */
  private static final Pattern CONNECTOR =
      Pattern.compile("((?:\\[\\d+]\\.)?)((?:config\\.)?)connector\\.class");

  private static final String STRIMZI_CLUSTER = "metadata.labels.strimzi.io/cluster";
  private static final String OFFSET_FILE = "offset.storage.file.filename";

  private static final Pattern LIST_ITEM = Pattern.compile("\\[\\d+]\\.");

  private static final int MAX_CONNECTORS = 2_000;

  /** Each connector is matched with each worker, and has the settings of all that match. */
  private static final int MAX_WORKERS = 100;

  private final SourceFile file;
  private final List<Worker> workers = new ArrayList<>();
  private final List<Declared> connectors = new ArrayList<>();
  private final List<ConnectConfig> mirrorMakers = new ArrayList<>();
  private final List<CoverageGap> gaps = new ArrayList<>();

  /**
   * A connector that may not know its workers yet.
   *
   * @param cluster the Strimzi cluster that it names
   */
  record Declared(Connector connector, Optional<String> cluster) {}

  ConnectFile(SourceFile file, SourceText text) {
    this.file = file;
    if (file.kind() == FileKind.JSON
        && !text.mentions(Connector.CLASS)
        && !text.mentions("kafka.strimzi.io")) {
      return;
    }
    ConfigReaders.read(file, text)
        .ifPresent(content -> read(content, file.kind() == FileKind.JSON));
    if (connectors.isEmpty()
        && gaps.isEmpty()
        && (file.kind() == FileKind.SHELL || file.kind() == FileKind.YAML)) {
      InlineJson.in(text, MAX_CONNECTORS + 1).forEach(object -> read(object, true));
    }

    if (connectors.size() + gaps.size() > MAX_CONNECTORS) {
      refuse(MAX_CONNECTORS + " connectors");
    } else if (workers.size() > MAX_WORKERS) {
      refuse(MAX_WORKERS + " workers");
    }
  }

  private void refuse(String limit) {
    Stream.of(connectors, workers, mirrorMakers, gaps).forEach(List::clear);
    gaps.add(
        new CoverageGap(
            Site.startOf(file.path()),
            CoverageGap.Kind.UNREADABLE_FILE,
            "This file was not checked for Kafka Connect: it has more than %s.".formatted(limit),
            "Split it into smaller files."));
  }

  List<Worker> workers() {
    return List.copyOf(workers);
  }

  List<Declared> connectors() {
    return List.copyOf(connectors);
  }

  /** Returns the whole configuration of each dedicated MirrorMaker. */
  List<ConnectConfig> mirrorMakers() {
    return List.copyOf(mirrorMakers);
  }

  List<CoverageGap> gaps() {
    return List.copyOf(gaps);
  }

  private static CoverageGap unread(ConfigFile json) {
    Notice first = json.notices().get(0);
    return json.refusals().contains(first)
        ? new CoverageGap(
            first.site(),
            CoverageGap.Kind.UNREADABLE_FILE,
            first.message(),
            "Keep each connector in a small JSON file of its own.")
        : new CoverageGap(
            first.site(),
            CoverageGap.Kind.UNREADABLE_FILE,
            "This connector could not be read as JSON, so it was not checked.",
            "Keep it in a JSON file, with any placeholders inside strings.");
  }

  private void read(ConfigFile content, boolean json) {
    // Other configuration files have their notices reported where they are read.
    if (json && !content.complete()) {
      gaps.add(unread(content));
    }
    boolean complete = content.complete();

    for (ConfigDocument document : content.documents()) {
      document
          .find("kind")
          .filter(kind ->
              document
                  .find("apiVersion")
                  .filter(version -> version.value().startsWith("kafka.strimzi.io/"))
                  .isPresent())
          .ifPresentOrElse(
              kind -> readResource(document, kind), () -> readPlain(document, complete, json));
    }
  }

  private void readResource(ConfigDocument resource, ConfigEntry kind) {
    Optional<String> name = resource.find("metadata.name").map(ConfigEntry::value);
    switch (kind.value()) {
      case "KafkaConnect" ->
          workers.add(
              new Worker(
                  ConnectConfig.under("spec.config.", resource, kind.site()),
                  Worker.Mode.DISTRIBUTED,
                  name));
      case "KafkaConnector" ->
          resource
              .find("spec.class")
              .map(type ->
                  new Connector(
                      name.orElseGet(file::name),
                      type.value(),
                      ConnectConfig.under("spec.config.", resource, type.site()),
                      List.of(),
                      false,
                      false))
              .ifPresent(connector ->
                  connectors.add(
                      new Declared(
                          connector,
                          resource
                              .find(STRIMZI_CLUSTER)
                              .map(ConfigEntry::value)
                              .or(() -> Optional.of("")))));
      case "KafkaMirrorMaker2" -> Mirrors.ofResource(resource, kind.site()).forEach(this::add);
      default -> {}
    }
  }

  private void readPlain(ConfigDocument document, boolean complete, boolean json) {
    Map<String, ConfigEntry> classes = new LinkedHashMap<>();
    document.entries().stream()
        .filter(entry -> entry.key().endsWith(Connector.CLASS))
        .forEach(entry -> classes.put(entry.key(), entry));
    if (!classes.isEmpty()) {
      // Debezium Server and the embedded engine run a connector without Connect's workers.
      boolean embedded =
          file.name().startsWith("application")
              || document.find("offset.storage").or(() -> document.find(OFFSET_FILE)).isPresent();
      Map<String, List<ConfigEntry>> items =
          document.entries().stream().collect(Collectors.groupingBy(ConnectFile::listItemOf));
      for (ConfigEntry type : classes.values()) {
        Matcher place = CONNECTOR.matcher(type.key());
        if (place.matches() && !embedded) {
          ConfigDocument item =
              new ConfigDocument(
                  document.path(), document.index(), items.getOrDefault(place.group(1), List.of()));
          add(connector(item, type, place, complete, json));
        } else {
          gaps.add(deployedOtherwise(type));
        }
      }
    }

    workers.addAll(ContainerWorkers.in(document));
    if (!classes.isEmpty() || file.kind() != FileKind.PROPERTIES) {
      return;
    }
    if (ClientFileRoles.rolesOf(document, file.name()).contains(ClientFileRole.MIRROR_MAKER)) {
      ConnectConfig whole =
          ConnectConfig.under("", document, document.entries().get(0).site()).completeIf(complete);
      mirrorMakers.add(whole);
      Mirrors.ofDedicated(whole).forEach(this::add);
      return;
    }
    Optional<ConfigEntry> distributed =
        document.find("config.storage.topic").or(() -> document.find("offset.storage.topic"));
    Worker.Mode mode = distributed.isPresent() ? Worker.Mode.DISTRIBUTED : Worker.Mode.STANDALONE;
    distributed
        .or(() -> document.find(OFFSET_FILE))
        .map(marker -> ConnectConfig.under("", document, marker.site()).completeIf(complete))
        .ifPresent(properties -> workers.add(new Worker(properties, mode, Optional.empty())));
  }

  /** Returns the start of the entry's key, such as {@code [3].}, if its document is a list. */
  private static String listItemOf(ConfigEntry entry) {
    Matcher item = LIST_ITEM.matcher(entry.key());
    return item.lookingAt() ? item.group() : "";
  }

  private static CoverageGap deployedOtherwise(ConfigEntry type) {
    return new CoverageGap(
        type.keySite(),
        CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
        "This connector is run or deployed by something other than Kafka Connect's own files or Strimzi, so it was not checked.",
        "Review its delivery guarantees yourself; then exclude the file.");
  }

  private Connector connector(
      ConfigDocument item, ConfigEntry type, Matcher place, boolean complete, boolean json) {
    String prefix = place.group(1) + place.group(2);
    String name =
        item.find(place.group(1) + "name")
            .or(() -> item.find(prefix + "name"))
            .map(ConfigEntry::value)
            .orElseGet(file::name);
    return new Connector(
        name,
        type.value().strip(),
        ConnectConfig.under(prefix, item, type.site()).completeIf(complete),
        List.of(),
        false,
        json);
  }

  private void add(Connector connector) {
    connectors.add(new Declared(connector, Optional.empty()));
  }
}
