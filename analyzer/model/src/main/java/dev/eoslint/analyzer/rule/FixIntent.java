package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an automatic fix is to achieve. The analyzer turns it into edits where the syntax allows,
 * and makes the fix unsafe if an edit would also reach a client that it is not meant for.
 *
 * @param title an instruction without a final period; it quotes nothing but keys and new values
 * @param changes the steps, of which all or none are taken
 * @param clients those whose settings are to change; empty for every client that reads them
 * @param entry the one poll loop or listener that it is meant for, since several can have equal
 *     consumers; empty if it is meant for all of the client
 * @param risk what a person has to decide first, in full sentences; empty if nothing
 */
@Api
public record FixIntent(
    String title,
    List<Change> changes,
    List<Client> clients,
    Optional<Site> entry,
    Optional<String> risk) {

  /** Copies the lists. */
  public FixIntent {
    changes = List.copyOf(changes);
    clients = List.copyOf(clients);
  }

  /** Returns the intent of one change that needs no decision. */
  public static FixIntent of(String title, Change change) {
    return new FixIntent(title, List.of(change), List.of(), Optional.empty(), Optional.empty());
  }

  /** Changes the setting of {@code key} that takes effect, or else adds one. */
  @Api
  public static FixIntent set(Client client, ClientConfig config, String key, String value) {
    return of(
            "Set %s to %s".formatted(key, value),
            config
                .lastSetting(key)
                .<Change>map(setting -> new Change.SetValue(setting, value))
                .orElseGet(() -> new Change.AddSetting(config, key, value)))
        .forClient(client);
  }

  /** Moves the value of {@code setting} to Kafka's key {@code key}. */
  public static FixIntent rename(Client client, Setting setting, String key) {
    return of("Rename the key to " + key, new Change.RenameKey(setting, key)).forClient(client);
  }

  /** Returns this intent as one that is meant for {@code owner} alone. */
  public FixIntent forClient(Client owner) {
    return new FixIntent(title, changes, List.of(owner), entry, risk);
  }

  /** Returns this intent as one that is meant for a single poll loop or listener. */
  public FixIntent forEntry(Site reader) {
    return new FixIntent(title, changes, clients, Optional.of(reader), risk);
  }

  /** Returns this intent with the changes and clients of one that has to go along. */
  public FixIntent and(FixIntent other) {
    return new FixIntent(
        title,
        Stream.concat(changes.stream(), other.changes.stream()).toList(),
        Stream.concat(clients.stream(), other.clients.stream()).distinct().toList(),
        entry,
        risk.or(other::risk));
  }

  /** Returns this intent as one whose fix is unsafe for {@code reason}. */
  @Api
  public FixIntent withRisk(String reason) {
    return new FixIntent(title, changes, clients, entry, Optional.of(reason));
  }
}
