package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ClientFileRoles;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.jdk.ResourceFiles;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Environments;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads the property files that the code of a unit loads by name, and remembers them. */
final class LoadedProperties {
  private final NamedProperties names;
  private final List<AttachedFile> attached;
  private final ConfigurationFiles reader;
  private final Set<String> paths = new HashSet<>();
  private final Set<String> asProperties = new HashSet<>();
  private final Set<CandidateFiles> candidates = new LinkedHashSet<>();

  LoadedProperties(NamedProperties names, List<AttachedFile> attached, ConfigurationFiles reader) {
    this.names = names;
    this.attached = attached;
    this.reader = reader;
  }

  boolean contains(String path) {
    return paths.contains(path);
  }

  boolean isLoadedAsProperties(String path) {
    return asProperties.contains(path);
  }

  Set<String> paths() {
    return Set.copyOf(paths);
  }

  List<CandidateFiles> candidates() {
    return List.copyOf(candidates);
  }

  void add(CandidateFiles files) {
    candidates.add(files);
    paths.addAll(files.byPath().keySet());
  }

  Optional<ConfigMap> load(String name, String fromFile) {
    Map<String, ConfigFile> contents = filesNamed(name, fromFile);
    // The files of a producer and of a consumer do not stand in for each other.
    if (contents.values().stream()
            .map(file -> file.documents().stream().map(ClientFileRoles::rolesByKeys).toList())
            .distinct()
            .count()
        != 1) {
      return Optional.empty();
    }
    contents
        .values()
        .forEach(file -> file.entries().forEach(entry -> asProperties.add(entry.site().file())));
    paths.addAll(asProperties);
    Map<String, ConfigMap> maps = new TreeMap<>();
    contents.forEach((path, content) -> maps.put(path, asMap(content)));
    CandidateFiles files = new CandidateFiles(maps);
    if (maps.size() > 1) {
      candidates.add(files);
    }
    return Optional.of(files.joined());
  }

  /** A mounted file takes the place of the repository's file of that name, but of no resource. */
  private Map<String, ConfigFile> filesNamed(String name, String fromFile) {
    Map<String, ConfigFile> contents = new TreeMap<>();
    attached.stream()
        .filter(file ->
            !name.startsWith(ResourceFiles.CLASS_PATH) && file.name().equals(Folders.name(name)))
        .forEach(file -> contents.put(file.name(), file.content()));
    if (contents.isEmpty()) {
      names.meantBy(name, fromFile).stream()
          .filter(file -> !name.contains("*") || !Environments.isDevelopmentFile(file.path()))
          .forEach(file ->
              contents.put(
                  file.path(),
                  reader
                      .read(file)
                      .orElseGet(() -> ConfigReaders.properties().read(reader.text(file)))));
    }
    return contents;
  }

  private static ConfigMap asMap(ConfigFile file) {
    ConfigMap map =
        ConfigMap.empty()
            .withEach(
                file.entries()
                    .map(entry ->
                        new ConfigMap.Entry(
                            AbstractValue.of(Placeholders.parse(entry.value(), entry.valueSite())),
                            entry.site(),
                            entry.key(),
                            false))
                    .toList());
    return file.complete() ? map : map.incomplete();
  }
}
