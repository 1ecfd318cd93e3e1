package dev.eoslint.lsp;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known of one project. Each pass replaces only the findings that it decides, so the others
 * stay in the editor until the full pass has ended.
 *
 * @param restored the diagnostics from the result cache, which refer to the files on disk
 * @param passes the last full pass, if there was one, and then the partial ones since
 */
record Findings(ProjectScope scope, List<Marker> restored, List<Analysis> passes) {

  Findings with(Analysis next) {
    if (next.isFull()) {
      return new Findings(next.scope(), List.of(), List.of(next));
    }
    Stream<Analysis> kept =
        passes.stream()
            .filter(earlier ->
                earlier.isFull()
                    || (next.pass().isFocused() && !earlier.pass().equals(next.pass())));
    return new Findings(next.scope(), restored, Stream.concat(kept, Stream.of(next)).toList());
  }

  Optional<Analysis> newest() {
    return passes.isEmpty() ? Optional.empty() : Optional.of(passes.get(passes.size() - 1));
  }

  /** Returns the findings and coverage gaps, in an order that does not depend on their passes. */
  List<Marker> ofSources(Documents documents) {
    Places onDisk = new Places(Map.of(), documents);
    List<Marker> markers = new ArrayList<>();
    restored.forEach(marker -> markers.add(Diagnostics.moved(marker, onDisk, documents)));
    for (Analysis analysis : passes) {
      List<Marker> newer =
          new Diagnostics(analysis, documents)
              .ofSources().stream().filter(marker -> marker.isDecidedBy(analysis.pass())).toList();
      markers.removeIf(
          old -> old.isDecidedBy(analysis.pass()) || newer.stream().anyMatch(old::isVersionOf));
      markers.addAll(newer);
    }
    markers.sort(Diagnostics.ORDER);
    return markers;
  }

  /** Returns what there is to say about the settings file, the peers and the baseline. */
  List<Marker> ofSetup(Documents documents) {
    return Stream.concat(
            newest().stream().map(each -> new Diagnostics(each, documents).ofSetupErrors()),
            passes.stream()
                .filter(Analysis::isFull)
                .map(each -> new Diagnostics(each, documents).ofStaleEntries()))
        .flatMap(List::stream)
        .toList();
  }

  List<Marker> in(Path file, Documents documents) {
    return ofSources(documents).stream().filter(marker -> marker.file().equals(file)).toList();
  }

  /** Returns whether a path is a file that the last pass read, or a folder with one. */
  boolean wasRead(Path path) {
    return newest().stream()
        .map(analysis -> analysis.result().sources())
        .flatMap(tree -> Stream.concat(tree.files().stream(), tree.otherTexts().stream()))
        .anyMatch(file -> file.location().startsWith(path));
  }
}
