package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Folders;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The modules whose clients are set up by a Dockerfile or by Spring's XML. The application can also
 * run without these, and its suppressions may be meant for that case.
 */
record OutsideSetups(Set<String> folders) {
  static OutsideSetups of(ReadApplication read) {
    Stream<String> withImages =
        FlowPlaces.clientsOf(read.application()).stream()
            .filter(OutsideSetups::isSetByImage)
            .map(client -> client.module().root());
    Stream<String> withXml =
        read.gaps().stream()
            .filter(gap -> gap.kind() == CoverageGap.Kind.UNRESOLVED_FACTORY)
            .map(gap -> gap.site().file())
            .filter(FileKind.XML::isOf)
            .map(file -> Folders.parent(file).replaceFirst("(?:^|/)src(?:/.*)?$", ""));
    return new OutsideSetups(
        Stream.concat(withImages, withXml).collect(Collectors.toUnmodifiableSet()));
  }

  /** Returns whether such a setup can be why a suppression in {@code file} has no finding. */
  boolean mayHideFindingsIn(String file) {
    return !FileKind.isDockerfile(file)
        && Folders.upwardsFrom(file).stream().anyMatch(folders::contains);
  }

  private static boolean isSetByImage(Client client) {
    return client.configs().stream()
        .flatMap(config -> config.settings().stream())
        .filter(setting -> !setting.key().equals("bootstrap.servers"))
        .flatMap(setting -> setting.value().origins().stream())
        .anyMatch(origin -> FileKind.isDockerfile(origin.file()));
  }
}
