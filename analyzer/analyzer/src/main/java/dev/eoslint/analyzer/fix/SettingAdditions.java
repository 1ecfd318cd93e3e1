package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses where a missing setting goes. */
record SettingAdditions(ParsedFiles files, Bystanders bystanders) {

  Optional<Patch> add(Change.AddSetting change) {
    Optional<KeyNaming> naming = change.config().naming();
    if (naming.flatMap(KeyNaming::anchor).isPresent()) {
      return afterAnchor(change, naming.get(), naming.get().anchor().orElseThrow());
    }
    return naming.isPresent() ? toFrameworkFile(change, naming.get()) : besideOwnSettings(change);
  }

  private Optional<Patch> afterAnchor(
      Change.AddSetting change, KeyNaming naming, KeyNaming.Anchor anchor) {
    return files
        .text(naming.file())
        .flatMap(text ->
            new AnchoredAddition(text, anchor.site())
                .add(anchor.style(), naming.propertyFor(change.key()), change.value()))
        .map(edit -> Patch.of(edit).withRisk(bystanders.readingProperty(naming, change.key())));
  }

  /** A problem of one profile is fixed in that profile, if it has a document of its own. */
  private Optional<Patch> toFrameworkFile(Change.AddSetting change, KeyNaming naming) {
    String property = naming.propertyFor(change.key());
    Stream<Place> ofProfile =
        change.config().profile().stream().flatMap(name -> ofProfile(naming.file(), name));
    return nearest(ofProfile, property)
        .or(() -> nearest(documents(naming.file(), List.of()), property))
        .flatMap(it -> it.file().add(it.document(), property, change.key(), change.value()))
        .map(patch -> patch.withRisk(bystanders.readingProperty(naming, change.key())));
  }

  private record Place(ConfigText file, DocumentKeys document) {}

  private static Optional<Place> nearest(Stream<Place> places, String property) {
    return places.max(Comparator.comparingInt(place -> place.document().commonNames(property)));
  }

  private Stream<Place> ofProfile(String mainFile, String profile) {
    String stem = mainFile.replaceFirst("(?:(?<=application|bootstrap)-[^/]*)?\\.\\w+$", "");
    return Stream.concat(
        documents(mainFile, List.of(profile)),
        Stream.of("properties", "yml", "yaml")
            .flatMap(type -> documents(stem + "-" + profile + "." + type, List.of())));
  }

  private Stream<Place> documents(String path, List<String> conditions) {
    return files.config(path).stream()
        .flatMap(file -> file.documents().stream().map(document -> new Place(file, document)))
        .filter(place -> place.document().conditions().equals(conditions));
  }

  /**
   * What stands beside a setting of the client reaches the client as that does. The last one that
   * no other client gets is best.
   */
  private Optional<Patch> besideOwnSettings(Change.AddSetting change) {
    List<Setting> settings = new ArrayList<>(change.config().settings());
    Collections.reverse(settings);
    Optional<Patch> unsafe = Optional.empty();
    for (Setting setting : settings) {
      Optional<Patch> patch = setting.conditional() ? Optional.empty() : beside(setting, change);
      if (patch.filter(found -> found.risk().isEmpty()).isPresent()) {
        return patch;
      }
      unsafe = unsafe.or(() -> patch);
    }
    return unsafe;
  }

  private Optional<Patch> beside(Setting setting, Change.AddSetting change) {
    Site site = SettingSites.entry(setting);
    if (site.isInCode()) {
      return files
          .java(site)
          .flatMap(code ->
              new JavaInsertion(files, code, code.text(), bystanders, change).beside(setting));
    }
    return files
        .config(site.file())
        .flatMap(file ->
            file.entryAt(site)
                .filter(entry -> ("." + entry.key()).endsWith("." + setting.key()))
                .filter(entry -> setting.spelling().equals(setting.key()))
                .flatMap(entry -> beside(file, entry, setting.key(), change)));
  }

  /** The entries under one prefix, which may be empty, are read as a map of Kafka's keys. */
  private Optional<Patch> beside(
      ConfigText file, ConfigEntry entry, String key, Change.AddSetting change) {
    String prefix = entry.key().substring(0, entry.key().length() - key.length());
    Optional<String> risk =
        bystanders.reading(
            entry.site().file(),
            site -> file.entryAt(site).filter(other -> other.key().startsWith(prefix)).isPresent());
    return file.add(file.documentOf(entry), prefix + change.key(), change.key(), change.value())
        .map(patch -> patch.withRisk(risk));
  }
}
