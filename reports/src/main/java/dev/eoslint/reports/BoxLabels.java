package dev.eoslint.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The texts that tell the boxes of the HTML map apart. They hold line numbers, so the Markdown map,
 * which is committed, must not use them.
 */
final class BoxLabels {

  /**
   * The lines of a box.
   *
   * @param place where its code is; empty for a topic
   */
  record Label(String title, String detail, String place) {}

  private final Map<String, Set<String>> pathsByName;
  private final Map<String, String> placesById = new HashMap<>();

  BoxLabels(List<PipelineVerdict> pipelines) {
    List<EffectVerdict> effects = pipelines.stream().flatMap(it -> it.effects().stream()).toList();
    pathsByName =
        Stream.concat(
                pipelines.stream().map(PipelineVerdict::site),
                effects.stream().flatMap(it -> it.sites().stream()))
            .map(Site::file)
            .collect(groupingBy(Folders::name, toSet()));
    effects.forEach(effect -> placesById.put(effect.id(), places(effect.sites())));
    pipelines.stream().collect(groupingBy(MapRow::nameOf)).values().forEach(this::tellApart);
  }

  Label of(Diagram.Node node) {
    String place = placesById.getOrDefault(node.id(), "");
    return switch (node.kind()) {
      case TOPIC -> new Label(node.title(), node.detail(), "");
      case PIPELINE -> new Label(node.title(), node.detail(), place);
      // The call names the repository or client, whereas many boxes share a kind of system.
      case EFFECT -> new Label(node.detail(), node.title(), place);
    };
  }

  /** Consumers that share one poll loop also share its line, so they are numbered. */
  private void tellApart(List<PipelineVerdict> sameName) {
    sameName.stream()
        .collect(groupingBy(pipeline -> places(List.of(pipeline.site()))))
        .forEach((place, here) -> {
          for (int index = 0; index < here.size(); index++) {
            placesById.put(
                here.get(index).id(), here.size() == 1 ? place : place + " #" + (index + 1));
          }
        });
  }

  private String places(List<Site> sites) {
    return sites.stream()
        .map(Site::file)
        .distinct()
        .map(file ->
            sites.stream()
                .filter(site -> site.file().equals(file))
                .map(site -> String.valueOf(site.startLine()))
                .distinct()
                .collect(joining(", ", shortPath(file) + ":", "")))
        .collect(joining("; "));
  }

  /** Returns the shortest end of a path that no other file on the map has. */
  private String shortPath(String path) {
    Set<String> sameName = pathsByName.getOrDefault(Folders.name(path), Set.of());
    for (String folder : Folders.upwardsFrom(Folders.parent(path))) {
      String end = "/" + Folders.inside(folder, path);
      if (sameName.stream().filter(other -> ("/" + other).endsWith(end)).count() == 1) {
        return end.substring(1);
      }
    }
    return path;
  }
}
