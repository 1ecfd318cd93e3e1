package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.fix.Readers.Reader;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The settings that a change is not meant for. An edit that reaches one of them is unsafe.
 *
 * @param minded the settings of a reader that have to stay; empty if the change may reach it
 */
record Bystanders(Readers readers, Function<Reader, Optional<List<Setting>>> minded) {

  /** Returns the risk of editing {@code place}, if a setting gets its value from there. */
  Optional<String> readingAt(Site place) {
    return first(readers.at(place).filter(reader -> minds(reader, place::contains)));
  }

  /** Returns the risk of editing the places of {@code file} that pass the test. */
  Optional<String> reading(String file, Predicate<Site> places) {
    return first(readers.ofFile(file).filter(reader -> minds(reader, places)));
  }

  /** Returns the risk of adding a framework's property to the file of {@code naming}. */
  Optional<String> readingProperty(KeyNaming naming, String key) {
    return first(readers.ofProperty(naming, key).filter(it -> minded.apply(it).isPresent()));
  }

  /** Returns the settings of {@code key} that any client gets by way of {@code place}. */
  Stream<Setting> settingsAt(Site place, String key) {
    return readers
        .at(place)
        .flatMap(reader -> reader.config().lastSetting(key).stream())
        .filter(setting -> SettingSites.all(setting).anyMatch(place::contains));
  }

  /** Returns whether a client gets another setting than {@code key} by way of {@code place}. */
  boolean feedsOtherKey(Site place, String key) {
    return readers
        .at(place)
        .flatMap(reader -> reader.config().settings().stream())
        .filter(setting -> !setting.key().equals(key))
        .flatMap(SettingSites::all)
        .anyMatch(place::contains);
  }

  private boolean minds(Reader reader, Predicate<Site> places) {
    return minded.apply(reader).orElse(List.of()).stream()
        .flatMap(SettingSites::all)
        .anyMatch(places);
  }

  private static Optional<String> first(Stream<Reader> reached) {
    return reached
        .min(Comparator.comparing(Reader::site))
        .map(reader ->
            "The change also reaches the %s at %s:%s."
                .formatted(
                    noun(reader.config().role()), reader.site().file(), reader.site().startLine()));
  }

  private static String noun(ClientRole role) {
    return role == ClientRole.STREAMS
        ? "Streams application"
        : role.name().toLowerCase(Locale.ROOT);
  }
}
