package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.source.Folders;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Follows {@code spring.config.import} to files that are at hand.
 *
 * <p>An imported file overrides the document that imports it, and its variant for an active profile
 * overrides the imported file.
 */
final class ConfigImports {

  private static final String IMPORT = "spring.config.import";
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
    for (String location : Layer.texts(document, IMPORT)) {
      Optional<String> path = path(location, document.path());
      if (path.isEmpty() && LOCAL_VARIABLES.matcher(location).matches()) {
        continue;
      } else if (path.isEmpty()) {
        return false;
      }
      boolean closed =
          !visited.add(path.get())
              || documents(path.get()).stream().allMatch(each -> allAtHand(each, visited));
      if (!closed) {
        return false;
      }
    }
    return true;
  }

  private List<Layer> withImported(Layer layer, ActiveProfiles active, Set<String> visited) {
    List<Layer> layers = new ArrayList<>(List.of(layer));
    for (String location : Layer.texts(layer.document(), IMPORT)) {
      path(location, layer.document().path())
          .filter(visited::add)
          .map(path -> layersOf(path, active))
          .orElseGet(List::of)
          .stream()
          .map(imported -> imported.importedBy(layer))
          .filter(imported -> imported.holds(active))
          .forEachOrdered(imported -> layers.addAll(withImported(imported, active, visited)));
    }
    return layers;
  }

  /** Returns the documents of a file, and then those of its variants for the active profiles. */
  private List<Layer> layersOf(String path, ActiveProfiles active) {
    List<Layer> layers = new ArrayList<>();
    documents(path).forEach(document -> layers.add(Layer.of(document, Optional.empty())));
    int dot = path.lastIndexOf('.');
    for (String profile : active.names()) {
      documents(path.substring(0, dot) + "-" + profile + path.substring(dot))
          .forEach(document -> layers.add(Layer.of(document, Optional.of(profile))));
    }
    return layers;
  }

  private List<ConfigDocument> documents(String path) {
    return documentsByPath.getOrDefault(path, List.of());
  }

  /** Returns the path of an imported file that is at hand. */
  private Optional<String> path(String location, String importer) {
    String place =
        location.startsWith("optional:") ? location.substring("optional:".length()) : location;
    if (place.startsWith("classpath:")) {
      String name = place.substring("classpath:".length()).replaceFirst("^/+", "");
      return documentsByPath.keySet().stream()
          .filter(
              path ->
                  path.equals(RESOURCES + name)
                      || path.endsWith("/" + RESOURCES + name)
                      || path.endsWith(IN_JAR + name))
          .findFirst();
    }
    boolean file = place.startsWith("file:");
    if (place.indexOf(':') >= 0 && !file) {
      return Optional.empty();
    }
    String name =
        (file ? place.substring("file:".length()) : place).replaceFirst("\\[\\.\\w+]$", "");
    // A file: location is relative to the working directory, which is some folder above.
    List<String> folders = Folders.upwardsFrom(Folders.parent(importer));
    return folders.stream()
        .limit(file ? folders.size() : 1)
        .flatMap(folder -> Folders.resolve(folder, name).stream())
        .filter(documentsByPath::containsKey)
        .findFirst();
  }
}
