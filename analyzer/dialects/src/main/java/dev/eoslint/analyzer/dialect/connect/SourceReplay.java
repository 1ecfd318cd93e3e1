package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.model.Grounds;
import java.util.stream.Stream;

/**
 * Whether a source connector resumes from the offsets that it has stored.
 *
 * <p>Source: the connector properties in Debezium's documentation.
 */
final class SourceReplay {

  private static final String DROP_SLOT = "slot.drop.on.stop";

  private SourceReplay() {}

  static Grounds of(Connector connector) {
    Grounds assumed =
        Grounds.assumed(
            connector.site(),
            "The source system can be read again from the offsets that the connector stores.");
    if (!connector.isDebeziumSource()) {
      return assumed;
    }
    ConnectConfig properties = connector.properties();
    Grounds position =
        properties
            .when(DROP_SLOT, "true")
            .filter(any -> connector.is("PostgresConnector"))
            .map(drop ->
                Grounds.broken(
                    Grounds.Harm.LOSS,
                    drop.site(),
                    "With %s, a stop drops the replication slot, and the changes until the next start are lost."
                        .formatted(DROP_SLOT)))
            .orElse(assumed);
    Stream<Grounds> snapshots =
        properties.when("snapshot.mode", "always").stream()
            .map(mode ->
                Grounds.broken(
                    Grounds.Harm.DUPLICATE,
                    mode.site(),
                    "With snapshot.mode always, each start writes all rows again."));
    return Grounds.all(Stream.concat(Stream.of(position), snapshots));
  }
}
