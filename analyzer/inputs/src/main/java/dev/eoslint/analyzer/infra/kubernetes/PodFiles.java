package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.MountedFile;
import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The configuration files that the containers of a pod get from ConfigMaps and Secrets. */
record PodFiles(ManifestView pod, ConfigMaps configMaps, ConfigurationFiles files) {

  /** An entry of a ConfigMap, and its path in a volume. */
  private record Item(String path, ConfigMap owner, ConfigEntry entry) {}

  Stream<MountedFile> mountedBy(ManifestView container) {
    return container.items("volumeMounts").stream()
        .flatMap(mount ->
            pod.items("spec.volumes").stream()
                .filter(volume -> volume.written("name").equals(mount.written("name")))
                .flatMap(this::itemsOf)
                .flatMap(item -> mounted(item, mount)));
  }

  /** Returns those of all volumes, for a pod whose mounts are not seen. */
  Stream<MountedFile> inVolumes() {
    return pod.items("spec.volumes").stream()
        .flatMap(this::itemsOf)
        .flatMap(item -> read(item, Folders.name(item.path()), "", MountedFile.Access.VOLUME));
  }

  /** Returns those that Spring Cloud Kubernetes can fetch for an application of this name. */
  Stream<MountedFile> fetchedFor(String name) {
    return configMaps.find(ConfigMap.KIND, Optional.of(name)).stream()
        .flatMap(PodFiles::allOf)
        .flatMap(item -> read(item, item.path(), name, MountedFile.Access.API));
  }

  /** A mount with a subpath takes one file, and can rename it. */
  private Stream<MountedFile> mounted(Item item, ManifestView mount) {
    Optional<String> subPath = mount.text("subPath");
    if (subPath.isPresent() && !subPath.get().equals(item.path())) {
      return Stream.empty();
    }
    String path =
        mount
            .text("mountPath")
            .map(target ->
                ("/" + (subPath.isPresent() ? target : target + "/" + item.path()))
                    .replaceAll("/+", "/"))
            .orElse(Folders.name(item.path()));
    return read(
        item,
        Folders.name(path),
        Folders.beforeName(path),
        subPath.isPresent() ? MountedFile.Access.SUBPATH : MountedFile.Access.VOLUME);
  }

  private Stream<MountedFile> read(
      Item item, String name, String folder, MountedFile.Access access) {
    return EmbeddedFile.isNamed(name)
        ? Stream.of(
            new MountedFile(name, folder, access, item.owner().file(name, item.entry(), files)))
        : Stream.empty();
  }

  private Stream<Item> itemsOf(ManifestView volume) {
    return Stream.concat(Stream.of(volume), volume.items("projected.sources").stream())
        .flatMap(source ->
            Stream.concat(
                selected(ConfigMap.KIND, source.below("configMap")),
                selected(ConfigMap.SECRET, source.below("secret"))));
  }

  private Stream<Item> selected(String kind, ManifestView source) {
    List<ManifestView> selectors = source.items("items");
    Stream<Item> all =
        configMaps
            .find(kind, source.written("name").or(() -> source.written("secretName")))
            .stream()
            .flatMap(PodFiles::allOf);
    return selectors.isEmpty()
        ? all
        : all.flatMap(item ->
            selectors.stream()
                .filter(selector -> selector.text("key").equals(Optional.of(item.path())))
                .map(selector ->
                    new Item(
                        selector.text("path").orElse(item.path()), item.owner(), item.entry())));
  }

  private static Stream<Item> allOf(ConfigMap map) {
    return map.data().entrySet().stream()
        .map(each -> new Item(each.getKey(), map, each.getValue()));
  }
}
