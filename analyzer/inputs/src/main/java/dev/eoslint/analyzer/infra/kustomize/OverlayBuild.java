package dev.eoslint.analyzer.infra.kustomize;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.infra.workload.ManifestScan;
import dev.eoslint.analyzer.infra.workload.Rendering;
import dev.eoslint.analyzer.infra.workload.Unrendered;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Does for one overlay what {@code kustomize build} does, as far as it bears on a pod's settings.
 *
 * <p>Source: the reference of the kustomization file.
 */
final class OverlayBuild {
  /** Bounds bases that include each other many times over. */
  private static final int MOST_KUSTOMIZATIONS = 500;

  private static final List<String> UNRENDERED =
      List.of("replacements", "transformers", "generators", "helmCharts");

  private final ConfigurationFiles files;
  private final Map<String, SourceFile> byFolder;
  private final Set<String> inProgress = new HashSet<>();
  private final Set<String> read = new HashSet<>();
  private final Set<Site> unrendered = new TreeSet<>();
  private final Set<Site> cycles = new HashSet<>();
  private int visited;

  /** Takes the kustomizations of the tree by their folders. */
  OverlayBuild(ConfigurationFiles files, Map<String, SourceFile> byFolder) {
    this.files = files;
    this.byFolder = byFolder;
  }

  Overlay of(SourceFile kustomization) {
    List<Resource> resources = new ArrayList<>();
    apply(kustomization, resources);
    read.remove(kustomization.path());
    return new Overlay(
        new Rendering(
            kustomization.path(),
            read,
            unrendered.stream().map(site -> new Unrendered(site, cycles.contains(site))).toList()),
        resources.stream()
            .map(each -> new ConfigDocument(kustomization.path(), 0, each.manifest().entries()))
            .toList());
  }

  /** A component works on the resources of the overlay that names it. A base starts with none. */
  private void apply(SourceFile file, List<Resource> resources) {
    if (++visited > MOST_KUSTOMIZATIONS) {
      unrendered.add(Site.startOf(file.path()));
      return;
    }
    inProgress.add(file.path());
    for (Node kustomization : nodesOf(file)) {
      // Kustomize refuses a resource that is listed twice, and each copy would double the work.
      Set<String> listed = new HashSet<>();
      Stream.of("resources", "bases")
          .flatMap(key -> kustomization.scalars(key).stream())
          .filter(path -> listed.add(resolved(path).orElse(path.value())))
          .forEach(path -> resources.addAll(resourcesAt(path)));
      new Generators(files, file.folder(), unrendered::add).apply(kustomization, resources);
      for (ConfigEntry path : kustomization.scalars("components")) {
        kustomizationAt(path)
            .ifPresentOrElse(
                component -> include(component, path, resources),
                () -> unrendered.add(path.site()));
      }
      Stream.of("patchesStrategicMerge", "patches", "patchesJson6902")
          .flatMap(key -> kustomization.list(key).stream())
          .forEach(item -> patch(item, resources));
      resources.forEach(resource -> transform(kustomization, resource));
      UNRENDERED.forEach(key ->
          kustomization.moved(key, "").entries().stream()
              .limit(1)
              .forEach(entry -> unrendered.add(entry.site())));
    }
    inProgress.remove(file.path());
  }

  private void include(SourceFile kustomization, ConfigEntry path, List<Resource> resources) {
    if (inProgress.contains(kustomization.path())) {
      unrendered.add(path.site());
      cycles.add(path.site());
    } else {
      apply(kustomization, resources);
    }
  }

  private List<Resource> resourcesAt(ConfigEntry path) {
    List<Resource> resources = new ArrayList<>();
    kustomizationAt(path)
        .ifPresentOrElse(
            base -> include(base, path, resources),
            () ->
                manifestsAt(path)
                    .filter(file -> ManifestScan.mayMatter(files.text(file)))
                    .forEach(
                        file -> nodesOf(file).forEach(node -> resources.add(new Resource(node)))));
    return resources;
  }

  /** A pipeline can generate the kustomization of a folder, which then lists all its files. */
  private Stream<SourceFile> manifestsAt(ConfigEntry path) {
    List<SourceFile> inFolder =
        resolved(path).filter(folder -> files.file(folder).isEmpty()).stream()
            .flatMap(folder ->
                files.ofKind(FileKind.YAML).stream().filter(file -> file.folder().equals(folder)))
            .toList();
    return inFolder.isEmpty() ? fileAt(path).stream() : inFolder.stream();
  }

  private void patch(Node item, List<Resource> resources) {
    Node target = item.moved("target", "");
    boolean hasTarget = !target.entries().isEmpty();
    if (!Resource.understands(target)) {
      unrendered.add(target.entries().get(0).site());
      return;
    }
    for (Node patch : patchesOf(item)) {
      List<Resource> selected =
          resources.stream()
              .filter(each ->
                  hasTarget
                      ? each.isSelectedBy(target)
                      : each.is(patch.text("kind"), patch.text(Resource.NAME)))
              .toList();
      if (patch.isDeletion()) {
        resources.removeAll(selected);
      } else if (selected.isEmpty() && !hasTarget) {
        // Its base is in another repository, so the patch is all that is known of the resource.
        resources.add(new Resource(patch));
      } else {
        selected.forEach(resource -> change(resource, patch));
      }
    }
  }

  private void change(Resource resource, Node patch) {
    List<Node> operations = patch.list("");
    if (operations.isEmpty()) {
      resource.merge(patch);
    }
    for (Node operation : operations) {
      if (!JsonPatch.apply(operation, resource.manifest())) {
        operation.entry("op").ifPresent(entry -> unrendered.add(entry.site()));
      }
    }
  }

  private List<Node> patchesOf(Node item) {
    Optional<ConfigEntry> inline =
        item.entry("patch").or(() -> item.entry("").filter(text -> text.value().contains("\n")));
    if (inline.isPresent()) {
      ConfigFile content = files.embedded("patch.yaml", inline.get());
      content.notices().forEach(notice -> unrendered.add(notice.site()));
      return content.documents().stream().map(each -> new Node(each.entries())).toList();
    }
    return item.entry("path")
        .or(() -> item.entry(""))
        .flatMap(this::fileAt)
        .map(this::nodesOf)
        .orElse(List.of());
  }

  private static void transform(Node kustomization, Resource resource) {
    Node manifest = resource.manifest();
    resource.rename(kustomization.text("namePrefix"), kustomization.text("nameSuffix"));
    kustomization
        .entry("namespace")
        .ifPresent(entry -> manifest.put(entry.withKey("metadata.namespace")));
    manifest.merge(kustomization.moved("commonLabels", "metadata.labels"));
    kustomization
        .list("labels")
        .forEach(labels -> manifest.merge(labels.moved("pairs", "metadata.labels")));
    kustomization.list("replicas").stream()
        .filter(item -> resource.isCalled(item.text("name")))
        .forEach(item -> manifest.merge(item.moved("count", "spec.replicas")));
    // Several services can share a base, and each puts its own image into it.
    for (Node container : manifest.list("spec.template.spec.containers")) {
      String[] image = container.text("image").split("(?=[:@][^/]*$)", 2);
      kustomization.list("images").stream()
          .filter(item -> item.text("name").equals(image[0]))
          .flatMap(item -> item.entry("newName").stream())
          .forEach(name ->
              container.put(
                  name.withKey("image")
                      .withValue(name.value() + (image.length > 1 ? image[1] : ""))));
    }
  }

  private Optional<SourceFile> kustomizationAt(ConfigEntry path) {
    return resolved(path).map(byFolder::get);
  }

  private Optional<SourceFile> fileAt(ConfigEntry path) {
    Optional<SourceFile> file = resolved(path).flatMap(files::file);
    if (file.isEmpty()) {
      unrendered.add(path.site());
    }
    return file;
  }

  private static Optional<String> resolved(ConfigEntry path) {
    return Folders.resolve(Folders.parent(path.site().file()), path.value());
  }

  private List<Node> nodesOf(SourceFile file) {
    read.add(file.path());
    files
        .read(file)
        .filter(content -> !content.complete())
        .ifPresent(any -> unrendered.add(Site.startOf(file.path())));
    return files.documents(file).map(each -> new Node(each.entries())).toList();
  }
}
