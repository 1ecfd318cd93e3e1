package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the clients that read a place, in a time that does not grow with the other clients. */
final class Readers {

  /**
   * A client in one profile, or one of the poll loops and listeners whose consumers the model holds
   * as one.
   *
   * @param entry the loop or listener, if one is seen
   */
  record Reader(Client client, Optional<Site> entry, ClientConfig config) {

    Site site() {
      return entry.orElse(client.creation());
    }
  }

  private record Property(String folder, Optional<KeyNaming.Anchor> anchor, String name) {

    static Property of(KeyNaming naming, String key) {
      return new Property(Readers.folder(naming), naming.anchor(), naming.propertyFor(key));
    }
  }

  private final List<Reader> all = new ArrayList<>();
  private final NavigableMap<Site, List<Reader>> byOrigin = new TreeMap<>();
  private final Map<String, List<Reader>> byFile = new HashMap<>();
  private final Map<String, Map<Property, List<Reader>>> byKey = new HashMap<>();

  Readers(KafkaApplication application) {
    Stream.concat(application.producers().stream(), application.streams().applications().stream())
        .forEach(client -> add(client, Optional.empty()));
    Map<List<Object>, List<Site>> entries = new HashMap<>();
    Stream.concat(
            application.pipelines().stream().map(it -> Map.entry(it.consumer(), it.entry())),
            application.plainConsuming().loops().stream()
                .filter(loop -> !loop.transactional())
                .map(loop -> Map.entry(loop.consumer(), loop.poll())))
        .forEach(seen ->
            entries
                .computeIfAbsent(identity(seen.getKey()), any -> new ArrayList<>())
                .add(seen.getValue()));
    for (Consumer consumer : application.consumers()) {
      List<Site> own = entries.getOrDefault(identity(consumer), List.of());
      own.forEach(entry -> add(consumer, Optional.of(entry)));
      if (own.isEmpty()) {
        add(consumer, Optional.empty());
      }
    }
  }

  /** Returns what is equal for two views of one client. */
  static List<Object> identity(Client client) {
    return List.of(client.creation(), client.configs());
  }

  private void add(Client client, Optional<Site> entry) {
    for (ClientConfig config : client.configs()) {
      Reader reader = new Reader(client, entry, config);
      all.add(reader);
      config.settings().stream()
          .flatMap(SettingSites::all)
          .distinct()
          .forEach(site -> byOrigin.computeIfAbsent(site, any -> new ArrayList<>()).add(reader));
      filesOf(config)
          .forEach(file -> byFile.computeIfAbsent(file, any -> new ArrayList<>()).add(reader));
    }
  }

  private static Stream<String> filesOf(ClientConfig config) {
    return config.settings().stream().flatMap(SettingSites::all).map(Site::file).distinct();
  }

  /** The folder of a framework's file stands for the files of all its profiles. */
  private static String folder(KeyNaming naming) {
    return Folders.beforeName(naming.file());
  }

  /** Returns those with a setting that has an origin which starts in {@code place}. */
  Stream<Reader> at(Site place) {
    Site first = point(place.file(), place.startLine(), place.startColumn());
    Site past = point(place.file(), place.endLine(), place.endColumn() + 1);
    return byOrigin.subMap(first, past).values().stream().flatMap(List::stream);
  }

  private static Site point(String file, int line, int column) {
    return new Site(file, line, column, line, column);
  }

  /** Returns those with a setting that has an origin in {@code file}. */
  Stream<Reader> ofFile(String file) {
    return byFile.getOrDefault(file, List.of()).stream();
  }

  /** Returns those who would get {@code key} from the property that {@code naming} has for it. */
  Stream<Reader> ofProperty(KeyNaming naming, String key) {
    return byKey
        .computeIfAbsent(key, this::byProperty)
        .getOrDefault(Property.of(naming, key), List.of())
        .stream();
  }

  private Map<Property, List<Reader>> byProperty(String key) {
    return all.stream()
        .filter(reader -> reader.config().naming().isPresent())
        .collect(
            Collectors.groupingBy(
                reader -> Property.of(reader.config().naming().orElseThrow(), key)));
  }
}
