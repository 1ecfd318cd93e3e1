package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows {@code spring.config.import} to files that are at hand.
 *
 * <p>An imported file overrides the document that imports it, and its variant for an active profile
 * overrides the imported file.
 */
final class ConfigImports {

  static final String OPTIONAL = "optional:";
  static final String CLASS_PATH = "classpath:";

  /** The folder that stands for the root of a container's file system. */
  static final String CONTAINER = "<container>";

  private static final String RESOURCES = "resources/";
  private static final String IN_JAR = ".jar!/";

  /** A developer's uncommitted file, which stands in for the variables of a deployment. */
  private static final Pattern LOCAL_VARIABLES =
      Pattern.compile("optional:file:[./]*\\.env(?:\\[\\.properties])?");

  private final Map<String, List<ConfigDocument>> documentsByPath;

  private ConfigImports(Map<String, List<ConfigDocument>> documentsByPath) {
    this.documentsByPath = documentsByPath;
  }

  static ConfigImports of(List<ConfigFile> files) {
    return new ConfigImports(
        files.stream()
            .flatMap(file -> file.documents().stream())
            .collect(
                Collectors.groupingBy(
                    ConfigDocument::path, LinkedHashMap::new, Collectors.toList())));
  }

  /** Returns whether every file that a document imports, and what it imports, is at hand. */
  boolean allAtHand(ConfigDocument document) {
    return allAtHand(document, new HashSet<>());
  }

  /** Returns the layer and what it imports, from the lowest to the highest precedence. */
  List<Layer> withImported(Layer layer, ActiveProfiles active) {
    return withImported(layer, active, new HashSet<>());
  }

  private boolean allAtHand(ConfigDocument document, Set<String> visited) {
    for (String location : Layer.texts(document, RemoteSources.IMPORT)) {
      List<Layer> found = layersAt(location, document.path());
      boolean closed =
          found.isEmpty()
              ? LOCAL_VARIABLES.matcher(location).matches()
              : !visited.add(found.get(0).document().path())
                  || found.stream().allMatch(each -> allAtHand(each.document(), visited));
      if (!closed) {
        return false;
      }
    }
    return true;
  }

  private List<Layer> withImported(Layer layer, ActiveProfiles active, Set<String> visited) {
    List<Layer> layers = new ArrayList<>(List.of(layer));
    for (String location : Layer.texts(layer.document(), RemoteSources.IMPORT)) {
      List<Layer> found = layersAt(location, layer.document().path());
      if (!found.isEmpty() && visited.add(found.get(0).document().path())) {
        found.stream()
            .sorted(Comparator.comparingInt(imported -> active.rank(imported.fileProfile())))
            .map(imported -> imported.importedBy(layer))
            .filter(imported -> imported.holds(active))
            .forEachOrdered(imported -> layers.addAll(withImported(imported, active, visited)));
      }
    }
    return layers;
  }

  /**
   * Returns the documents of the file or folder at a location, with their variants for all
   * profiles.
   *
   * @param importer the file that names it; empty for a variable
   */
  List<Layer> layersAt(String location, String importer) {
    String place = location.replaceFirst("^" + OPTIONAL, "").replaceFirst("\\[\\.\\w+]$", "");
    return (place.endsWith("/") ? filesCalled(place + "application") : Stream.of(place))
        .flatMap(file ->
            pathsFor(file, importer)
                .map(path -> expanded(path).flatMap(each -> withVariants(each).stream()).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .stream())
        .flatMap(List::stream)
        .toList();
  }

  /** Returns a name with each ending that Boot tries, the one that wins last. */
  static Stream<String> filesCalled(String name) {
    return Stream.of(".yaml", ".yml", ".properties").map(name::concat);
  }

  /**
   * Returns the files that a path means. Boot allows a wildcard only for the innermost folder, and
   * loads the folders in alphabetical order.
   */
  private Stream<String> expanded(String path) {
    String folder = Folders.parent(path);
    if (!Folders.name(folder).equals("*")) {
      return Stream.of(path);
    }
    return foldersAtHand()
        .filter(each -> !each.isEmpty() && Folders.parent(each).equals(Folders.parent(folder)))
        .map(each -> Folders.child(each, Folders.name(path)))
        .sorted();
  }

  private List<Layer> withVariants(String path) {
    List<Layer> layers = new ArrayList<>();
    documentsByPath
        .getOrDefault(path, List.of())
        .forEach(document -> layers.add(Layer.of(document, Optional.empty())));
    int dot = path.lastIndexOf('.');
    documentsByPath.forEach((other, documents) -> {
      if (!Folders.extension(path).isEmpty()
          && other.startsWith(path.substring(0, dot) + "-")
          && other.endsWith(path.substring(dot))) {
        String profile = other.substring(dot + 1, other.lastIndexOf('.'));
        documents.forEach(document -> layers.add(Layer.of(document, Optional.of(profile))));
      }
    });
    return layers;
  }

  /** Returns where a file can be, the likeliest place first. */
  private Stream<String> pathsFor(String place, String importer) {
    if (place.startsWith(CLASS_PATH)) {
      String name = place.substring(CLASS_PATH.length()).replaceFirst("^/+", "");
      return foldersAtHand()
          .map(folder -> folder + "/")
          .filter(folder -> ("/" + folder).endsWith("/" + RESOURCES) || folder.endsWith(IN_JAR))
          .map(folder -> folder + name);
    }
    String name = place.replaceFirst("^file:", "");
    if (name.startsWith("/")) {
      return Stream.of(CONTAINER + name.replaceFirst("^/+", "/"));
    }
    // A file: location is relative to the working directory, which is some folder above.
    Stream<String> folders =
        name.equals(place) && !importer.isEmpty()
            ? Stream.of(Folders.parent(importer))
            : Stream.concat(
                foldersAtHand().filter(folder -> folder.startsWith(CONTAINER)),
                Folders.upwardsFrom(Folders.parent(importer)).stream());
    return folders.flatMap(folder -> Folders.resolve(folder, name).stream());
  }

  private Stream<String> foldersAtHand() {
    return documentsByPath.keySet().stream()
        .flatMap(path -> Folders.upwardsFrom(Folders.parent(path)).stream())
        .distinct();
  }
}
