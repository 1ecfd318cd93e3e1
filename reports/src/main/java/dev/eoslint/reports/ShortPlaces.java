package dev.eoslint.reports;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names places as briefly as the reader of a message can resolve them.
 *
 * @param home the place that heads the message
 * @param all the places that it may name
 */
record ShortPlaces(Site home, List<Site> all) {

  /** Returns {@code line 31} in the file of the heading, and otherwise the place with its file. */
  String of(Site site) {
    return site.file().equals(home.file()) ? "line " + site.startLine() : withFile(site);
  }

  /**
   * Returns {@code File.java:31}, or the whole path where the name is not enough: every module has
   * an application.yml.
   */
  String withFile(Site site) {
    boolean byName =
        site.isInCode()
            && !JarPlaces.contains(site)
            && !areNamesakes(site, home)
            && all.stream().noneMatch(other -> areNamesakes(site, other));
    return byName ? site.briefly() : site.file() + ":" + site.startLine();
  }

  /** Returns {@code File.java:31, 35, Other.java:7} for places in their order. */
  String together(List<Site> sites) {
    return sites.stream()
        .collect(Collectors.groupingBy(Site::file, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(same ->
            Stream.concat(
                Stream.of(withFile(same.get(0))),
                same.stream().map(Site::startLine).distinct().skip(1).map(String::valueOf)))
        .collect(Collectors.joining(", "));
  }

  private static boolean areNamesakes(Site one, Site other) {
    return !one.file().equals(other.file())
        && Folders.name(one.file()).equals(Folders.name(other.file()));
  }
}
