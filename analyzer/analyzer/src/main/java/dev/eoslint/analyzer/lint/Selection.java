package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.EnclosingProject;
import dev.eoslint.analyzer.source.ignore.TreePath;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that a run reports on: those in and below its inputs. */
final class Selection {
  private final LintRequest request;
  private final Set<String> paths;

  Selection(LintRequest request) {
    this.request = request;
    this.paths =
        request.inputs().stream()
            .map(input -> TreePath.of(request.root().normalize(), input.normalize()).toString())
            .collect(Collectors.toSet());
  }

  /** Returns the projects around the inputs, and the inputs, which their project may ignore. */
  List<Path> toRead() {
    return request.inputs().stream()
        .flatMap(input ->
            Stream.of(
                EnclosingProject.within(request.root().normalize(), input.normalize()), input))
        .toList();
  }

  /** Returns the path of the request's home; empty for the root. */
  String home() {
    return TreePath.of(request.root().normalize(), request.home().normalize()).toString();
  }

  /** Returns whether the run knows every pipeline that a setting at {@code site} can mean. */
  boolean coversAllOf(Site site) {
    return isEverything() || (contains(home()) && site.file().startsWith(home() + "/"));
  }

  private boolean isEverything() {
    return paths.contains("");
  }

  boolean contains(String file) {
    return isEverything() || Folders.upwardsFrom(file).stream().anyMatch(paths::contains);
  }
}
