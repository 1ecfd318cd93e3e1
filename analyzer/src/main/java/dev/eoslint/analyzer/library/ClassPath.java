package dev.eoslint.analyzer.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The jars that an application runs with.
 *
 * @param jars those that could be opened, in order
 * @param listed all files that were named, among them sources jars; none if it is not known
 */
public record ClassPath(List<Jar> jars, List<Path> listed) {
  public static final ClassPath UNKNOWN = new ClassPath(List.of(), List.of());

  public ClassPath {
    jars = List.copyOf(jars);
    listed = List.copyOf(listed);
  }

  public boolean isKnown() {
    return !listed.isEmpty();
  }

  /** Returns the jars with classes in a package. */
  public Stream<Jar> withPackage(String name) {
    return jars.stream().filter(jar -> jar.hasPackage(name));
  }

  /** Returns whether a jar or the JDK has a class; nothing if a jar cannot be asked. */
  public Optional<Boolean> hasClass(String qualifiedName) {
    String packageName = packageOf(qualifiedName);
    String simple = qualifiedName.substring(packageName.isEmpty() ? 0 : packageName.length() + 1);
    String entry =
        (packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/")
            + simple.replace('.', '$')
            + ".class";
    try {
      for (Jar jar : withPackage(packageName).toList()) {
        if (jar.archive().has(entry)) {
          return Optional.of(true);
        }
      }
    } catch (IOException gone) {
      return Optional.empty();
    }
    boolean complete =
        listed.stream().filter(file -> !SourcesJars.isOne(file)).count() == jars.size();
    return ClassLoader.getPlatformClassLoader().getResource(entry) != null
        ? Optional.of(true)
        : Optional.of(false).filter(absent -> complete);
  }

  /** Returns what stands before the first part of a name that begins with a capital. */
  public static String packageOf(String qualifiedName) {
    return qualifiedName.replaceFirst("(^|\\.)[A-Z*].*", "");
  }
}
