package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsApplication;
import dev.eoslint.analyzer.rule.Change;
import dev.eoslint.analyzer.rule.FixIntent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells who reads the settings of an application, and who of them asks for a change. */
final class Audience {

  /**
   * A change that a client asks for.
   *
   * @param client the number of its identity
   * @param entry the loop or listener; empty for all of the client
   */
  private record Wish(int client, List<String> goal, Optional<Site> entry) {}

  private final KafkaApplication application;
  private final Readers readers;
  private final Map<Object, Integer> numbers = new HashMap<>();
  private final IdentityHashMap<Client, List<Integer>> numbersByClient = new IdentityHashMap<>();
  private final Map<Wish, List<FixIntent>> wishes = new HashMap<>();
  private final Map<Wish, FixIntent> renamings = new HashMap<>();

  /**
   * Creates an audience.
   *
   * @param intents those of all open findings
   */
  Audience(KafkaApplication application, List<FixIntent> intents) {
    this.application = application;
    this.readers = new Readers(application);
    for (FixIntent intent : intents) {
      // One intent can have thousands of clients, and the same change for each.
      Collection<Change> distinct =
          intent.changes().stream()
              .collect(Collectors.toMap(Audience::goal, change -> change, (first, next) -> first))
              .values();
      for (Client client : intent.clients()) {
        int number = numbersOf(client).get(client instanceof StreamsApplication ? 1 : 0);
        for (Change change : distinct) {
          wishes
              .computeIfAbsent(
                  new Wish(number, goal(change), intent.entry()), any -> new ArrayList<>())
              .add(intent);
          if (change instanceof Change.RenameKey) {
            renamings.putIfAbsent(new Wish(number, goal(change), Optional.empty()), intent);
          }
        }
      }
    }
  }

  /**
   * Returns the numbers of a client and of its creation. Rules see a Streams application through
   * the configurations of its inner clients, so only its creation identifies it.
   */
  private List<Integer> numbersOf(Client client) {
    return numbersByClient.computeIfAbsent(
        client,
        any ->
            Stream.of(Readers.identity(client), client.creation())
                .map(identity -> numbers.computeIfAbsent(identity, unseen -> numbers.size()))
                .toList());
  }

  /**
   * Returns the intent of another finding that gives a client {@code key} by mending a misspelled
   * one.
   */
  Optional<FixIntent> renameTo(String key, FixIntent asking) {
    return asking.clients().stream()
        .flatMap(client -> numbersOf(client).stream())
        .map(number -> new Wish(number, List.of(key), Optional.empty()))
        .flatMap(wish -> Optional.ofNullable(renamings.get(wish)).stream())
        .findFirst();
  }

  /**
   * Returns the settings that {@code change} is not meant to touch.
   *
   * @param owner the intent that it is a part of
   * @param isSibling whether an intent belongs to the same finding
   */
  Bystanders bystanders(Change change, FixIntent owner, Predicate<FixIntent> isSibling) {
    return new Bystanders(
        readers,
        reader -> {
          boolean wanted = owner.clients().isEmpty() || wants(reader, change, isSibling);
          ClientConfig config = reader.config();
          if (change instanceof Change.SetValue set) {
            return Optional.of(otherReadings(config, set.setting(), wanted));
          }
          return Optional.of(config.settings())
              .filter(any -> !wanted && mindsNewKey(config, change));
        });
  }

  private boolean wants(Readers.Reader reader, Change change, Predicate<FixIntent> isSibling) {
    return numbersOf(reader.client()).stream()
        .flatMap(number ->
            Stream.of(Optional.<Site>empty(), reader.entry())
                .map(entry -> new Wish(number, goal(change), entry)))
        .anyMatch(wish ->
            wishes.getOrDefault(wish, List.of()).stream()
                .anyMatch(intent -> intent.risk().isEmpty() || isSibling.test(intent)));
  }

  private static List<String> goal(Change change) {
    if (change instanceof Change.SetValue set) {
      return List.of(set.setting().key(), set.value());
    } else if (change instanceof Change.AddSetting add) {
      return List.of(add.key(), add.value());
    }
    return change instanceof Change.RenameKey rename ? List.of(rename.key()) : List.of();
  }

  /**
   * The value of one key can also be that of others, even of the client that asks for the change.
   */
  private List<Setting> otherReadings(ClientConfig config, Setting changed, boolean wanted) {
    return config.settings().stream()
        .filter(each -> !(wanted && each.spelling().equals(changed.spelling())))
        .filter(each -> knows(config, each.key()))
        .filter(each -> config.lastSetting(each.key()).equals(Optional.of(each)))
        .toList();
  }

  /** A client is indifferent to a key that it does not know, and to a value that it already has. */
  private boolean mindsNewKey(ClientConfig config, Change change) {
    if (change instanceof Change.AddSetting add) {
      Optional<String> own =
          config
              .lastSetting(add.key())
              .filter(it -> !it.conditional())
              .flatMap(it -> it.value().text());
      return knows(config, add.key()) && !own.equals(Optional.of(add.value()));
    }
    return change instanceof Change.RenameKey rename && knows(config, rename.key());
  }

  /** A key that Kafka does not define may be read by a serializer or an interceptor. */
  private boolean knows(ClientConfig config, String key) {
    Set<ClientRole> roles = application.keys().rolesKnowing(key);
    return config.role() == ClientRole.STREAMS || roles.isEmpty() || roles.contains(config.role());
  }
}
