package dev.eoslint.reports;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The places that are no files of the project: {@code module/name.jar!/entry}, and {@code
 * module/name.jar} for a jar as a whole. Reports name them, and never link to them.
 */
public final class JarPlaces {

  private static final Pattern VERSION = Pattern.compile("-\\d[^/]*(?=\\.jar(!/|$))");

  private JarPlaces() {}

  static boolean contains(Site site) {
    return site.library().isPresent() || site.hasExtension(".jar");
  }

  /** Returns the folder of the module that has the jar of a place: empty, or ending in a slash. */
  public static Optional<String> folderOf(Site site) {
    String path = site.file();
    int inJar = site.library().isPresent() ? path.indexOf(".jar!/") : path.length();
    return contains(site)
        ? Optional.of(Folders.beforeName(path.substring(0, inJar)))
        : Optional.empty();
  }

  /**
   * Returns a place that is a file of the project. For a jar, that is the build file of its module,
   * for the formats that have nothing but files.
   */
  static Site inProject(Site site, SourceTree sources) {
    return folderOf(site).stream()
        .flatMap(
            folder -> Stream.of("pom.xml", "build.gradle", "build.gradle.kts").map(folder::concat))
        .filter(file -> sources.file(file).isPresent())
        .findFirst()
        .map(Site::startOf)
        .orElse(site);
  }

  /** Returns the label of a place with its position, for a format that has only links. */
  static String inWords(RelatedSite place) {
    return place.label() + " (" + place.site().file() + ":" + place.site().startLine() + ")";
  }

  /** Returns a path that stays the same when its jar is upgraded, for a file that is committed. */
  static String withoutVersion(String path) {
    return VERSION.matcher(path).replaceFirst("");
  }
}
