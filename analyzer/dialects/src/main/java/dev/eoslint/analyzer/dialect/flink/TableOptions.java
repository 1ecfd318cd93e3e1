package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of a table, from a {@code WITH} clause or a {@code TableDescriptor}.
 *
 * <p>Source: {@code KafkaConnectorOptions} and {@code KafkaDynamicTableFactory}.
 *
 * @param settings the options; a later one wins
 * @param complete whether there are no others
 */
record TableOptions(List<Setting> settings, boolean complete) {

  static final String CONNECTOR = "connector";

  private static final String CLIENT = "properties.";
  private static final String SEMANTIC = "sink.semantic";
  private static final Set<String> KAFKA = Set.of("kafka", "upsert-kafka");

  /**
   * Reads the list of {@code 'key' = 'value'} pairs whose parenthesis is at {@code open}.
   *
   * @param statement where to report an option whose own place is not found
   */
  static TableOptions read(SqlText sql, int open, Site statement, SourceSites sites) {
    List<Setting> settings = new ArrayList<>();
    int index = open;
    while (sql.is(index, "(", ",") && sql.is(index + 2, "=")) {
      Optional<String> key = sql.string(index + 1).flatMap(Value::text);
      Optional<Value> value = sql.string(index + 3);
      if (key.isEmpty() || value.isEmpty()) {
        break;
      }
      Site site = sites.ofOption(key.get(), sql.origins()).orElse(statement);
      settings.add(
          new Setting(key.get(), withPlaceholders(value.get(), site), site, key.get(), false));
      index += 4;
    }
    return new TableOptions(settings, sql.is(index, ")"));
  }

  /** Deployment tools and the application itself commonly fill in {@code ${...}}. */
  private static Value withPlaceholders(Value value, Site site) {
    return value
        .text()
        .map(text -> Placeholders.parse(text, site))
        .orElseGet(() -> value.seenAt(site));
  }

  /** Returns these options with {@code overrides}, as a hint or a {@code LIKE} clause adds them. */
  TableOptions with(TableOptions overrides) {
    return new TableOptions(
        Stream.concat(settings.stream(), overrides.settings.stream()).toList(),
        complete && overrides.complete);
  }

  boolean isKafka() {
    return text(CONNECTOR).filter(KAFKA::contains).isPresent();
  }

  /**
   * Returns whether it is or may be a Kafka table, and some of its options are not in the sources.
   */
  boolean mayHideKafkaOptions() {
    return isKafka()
        ? !complete
        : text(CONNECTOR).isEmpty() && !(complete && get(CONNECTOR).isEmpty());
  }

  static CoverageGap gap(Site site, String reason) {
    return new CoverageGap(
        site,
        CoverageGap.Kind.UNRESOLVED_FACTORY,
        reason,
        "Write the options as constants, or review them manually.");
  }

  /** Returns whether nothing depends on the rows that are written to it. */
  boolean discardsRows() {
    return text(CONNECTOR).filter(Set.of("print", "blackhole")::contains).isPresent();
  }

  /** Returns whether an option shows that the table is meant to be written. */
  boolean hasSinkOptions() {
    return get(Sink.GUARANTEE).or(() -> get(SEMANTIC)).isPresent();
  }

  Source source() {
    boolean upsert = text(CONNECTOR).equals(Optional.of("upsert-kafka"));
    return new Source(
        creation(),
        config(ClientRole.CONSUMER, Source.DEFAULTS),
        topics(),
        get("topic-pattern").map(Setting::value).stream().toList(),
        !upsert && text("scan.startup.mode").orElse("group-offsets").equals("group-offsets"),
        complete && get("scan.bounded.mode").isEmpty(),
        get(CLIENT + Source.AUTO_COMMIT),
        settings.stream()
            .filter(option -> option.key().endsWith(".ignore-parse-errors"))
            .filter(option -> !option.value().text().equals(Optional.of("false")))
            .findFirst());
  }

  /** The deprecated {@code sink.semantic} wins over its successor. */
  Sink sink(ConnectorVersion version) {
    Optional<Setting> semantic =
        get(SEMANTIC)
            .map(old ->
                new Setting(Sink.GUARANTEE, old.value(), old.site(), SEMANTIC, old.conditional()));
    return new Sink(
        creation(),
        semantic.isPresent() ? version.ofTableWithSemantic() : Sink.Api.TABLE,
        config(ClientRole.PRODUCER, List.of()),
        topics(),
        Stream.of(semantic, get(Sink.GUARANTEE), get(Sink.PREFIX))
            .flatMap(Optional::stream)
            .toList(),
        complete);
  }

  private Site creation() {
    return get(CONNECTOR).orElseThrow().site();
  }

  private List<Value> topics() {
    return text("topic")
        .map(names ->
            Stream.of(names.split(";")).map(name -> Value.known(name.strip(), creation())).toList())
        .orElseGet(() -> get("topic").map(Setting::value).stream().toList());
  }

  private ClientConfig config(ClientRole role, List<FrameworkDefault> defaults) {
    return new ClientConfig(
        role,
        settings.stream()
            .filter(option -> option.key().startsWith(CLIENT))
            .map(option ->
                new Setting(
                    option.key().substring(CLIENT.length()),
                    option.value(),
                    option.site(),
                    option.key(),
                    option.conditional()))
            .toList(),
        List.of(),
        defaults,
        complete,
        Optional.empty(),
        Optional.of(creation()),
        Optional.of(KeyNaming.after(creation(), KeyNaming.Style.SQL_OPTION, CLIENT)));
  }

  private Optional<String> text(String key) {
    return get(key).flatMap(option -> option.value().text());
  }

  private Optional<Setting> get(String key) {
    return settings.stream()
        .filter(option -> option.key().equals(key))
        .reduce((first, last) -> last);
  }
}
