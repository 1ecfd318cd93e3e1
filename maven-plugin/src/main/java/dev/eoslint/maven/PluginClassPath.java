package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.Disk;
import java.io.File;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.plugin.MojoExecutionException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Tells which jars the plugin runs from. Each list is empty if the class loader does not tell. */
final class PluginClassPath {

  private PluginClassPath() {}

  /** Returns the plugin with the dependencies that it has in this build, custom rules included. */
  static List<Path> ownJars() {
    return jarsOf(PluginClassPath.class);
  }

  /**
   * Returns the class path on which another JVM reads POMs as this one does. Maven replaces some of
   * a plugin's classes with its own, so these come first. Its other jars come last: the model of
   * Maven 4 needs them, but their libraries must not hide the plugin's.
   */
  static List<Path> forAnotherJvm() {
    List<Path> own = ownJars();
    // Java writes no class-data archive with a folder on the class path, such as that of Maven's
    // logging.
    List<Path> maven =
        jarsOf(Model.class).stream().filter(Predicate.not(Disk::isDirectory)).toList();
    if (own.isEmpty() || maven.isEmpty()) {
      return List.of();
    }
    List<Path> replacing =
        files(
            Stream.of(Model.class, Xpp3Dom.class, MojoExecutionException.class)
                .flatMap(type -> Stream.ofNullable(type.getProtectionDomain().getCodeSource()))
                .map(CodeSource::getLocation)
                .toList());
    return Stream.of(replacing, own, maven).flatMap(List::stream).distinct().toList();
  }

  private static List<Path> jarsOf(Class<?> type) {
    return type.getClassLoader() instanceof URLClassLoader loader
        ? files(List.of(loader.getURLs()))
        : List.of();
  }

  private static List<Path> files(List<URL> locations) {
    List<Path> files = new ArrayList<>();
    for (URL location : locations) {
      try {
        files.add(new File(location.toURI()).toPath());
      } catch (URISyntaxException | IllegalArgumentException noFile) {
        return List.of();
      }
    }
    return files;
  }
}
