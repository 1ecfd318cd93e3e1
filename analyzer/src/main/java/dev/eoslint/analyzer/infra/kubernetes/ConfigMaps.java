package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.MountedFile;
import dev.eoslint.analyzer.source.Folders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The data of the ConfigMaps in the tree. */
final class ConfigMaps {

  private final Map<String, List<Data>> byName = new HashMap<>();
  private final Map<String, List<MountedFile>> generated = new HashMap<>();
  private final ConfigurationFiles files;
  private final Optional<String> values;

  /** Takes the values file that a chart is rendered with. */
  ConfigMaps(ConfigurationFiles files, Optional<String> values) {
    this.files = files;
    this.values = values;
  }

  /**
   * One value of a ConfigMap.
   *
   * @param key its key, usually the name of a variable
   * @param entry where it is written
   * @param view the manifest of the ConfigMap
   */
  record Data(String key, ConfigEntry entry, ManifestView view) {}

  /** Adds a manifest of the kind ConfigMap. */
  void add(ManifestView manifest) {
    String name = manifest.written("metadata.name").orElse("");
    ManifestView data = manifest.below("data");
    for (ConfigEntry entry : data.entries()) {
      byName
          .computeIfAbsent(name, unused -> new ArrayList<>())
          .add(new Data(entry.key(), entry, data));
    }
  }

  /** Returns the data of a ConfigMap; several values of a key when overlays differ. */
  List<Data> data(String name) {
    return byName.getOrDefault(name, List.of());
  }

  /** Adds the files of a Kustomize generator, each written as PATH or NAME=PATH. */
  void addGenerated(ManifestView generator) {
    List<MountedFile> own =
        generated.computeIfAbsent(generator.written("name").orElse(""), first -> new ArrayList<>());
    for (ConfigEntry item : generator.values("files").toList()) {
      String[] parts = item.value().split("=", 2);
      Folders.resolve(Folders.parent(item.site().file()), parts[parts.length - 1])
          .flatMap(files::file)
          .ifPresent(
              file ->
                  files
                      .read(file)
                      .ifPresent(
                          content ->
                              own.add(
                                  new MountedFile(Folders.name(parts[0]), file.path(), content))));
    }
  }

  /** Returns the configuration files of the volumes that a container of a pod mounts. */
  List<MountedFile> mountedBy(ManifestView container, ManifestView pod) {
    if (values.isPresent()
        && pod.items("spec.containers").stream()
            .allMatch(each -> each.items("volumeMounts").isEmpty())) {
      // A chart can write its mounts with a helper, which is not rendered.
      return pod.items("spec.volumes").stream()
          .flatMap(volume -> filesOf(volume.below("configMap")))
          .toList();
    }
    List<MountedFile> mounted = new ArrayList<>();
    for (ManifestView mount : container.items("volumeMounts")) {
      pod.items("spec.volumes").stream()
          .filter(volume -> volume.written("name").equals(mount.written("name")))
          .flatMap(
              volume ->
                  Stream.concat(Stream.of(volume), volume.items("projected.sources").stream()))
          .flatMap(volume -> filesOf(volume.below("configMap")))
          .flatMap(
              file ->
                  mount.text("subPath").isEmpty()
                      ? Stream.of(file)
                      : selected(file, mount, "subPath", "mountPath"))
          .forEach(mounted::add);
    }
    return mounted;
  }

  private Stream<MountedFile> filesOf(ManifestView reference) {
    String name = reference.written("name").orElse("");
    List<ManifestView> items = reference.items("items");
    return Stream.concat(
            generated.getOrDefault(name, List.of()).stream(),
            data(name).stream()
                .filter(data -> EmbeddedFile.isNamed(data.key()))
                .map(
                    data ->
                        new MountedFile(
                            data.key(),
                            values.orElse(data.entry().site().file()),
                            data.view().file(data.entry(), files))))
        .flatMap(
            file ->
                items.isEmpty()
                    ? Stream.of(file)
                    : items.stream().flatMap(item -> selected(file, item, "key", "path")));
  }

  /** An item of a volume, or a mount with a subpath, takes one file and can rename it. */
  private static Stream<MountedFile> selected(
      MountedFile file, ManifestView selector, String from, String to) {
    return selector
        .text(from)
        .filter(file.name()::equals)
        .map(
            name ->
                new MountedFile(
                    selector.text(to).map(Folders::name).orElse(name),
                    file.source(),
                    file.content()))
        .stream();
  }
}
