package dev.eoslint.analyzer.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
    String entry = entryOf(qualifiedName);
    try {
      for (Jar jar : withPackage(packageOf(qualifiedName)).toList()) {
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

  /** Returns what a class declares, from the first jar that has it, be its code read or not. */
  public Optional<ClassOutline> outlineOf(String qualifiedName) {
    return jars.isEmpty()
        ? Optional.empty()
        : withPackage(packageOf(qualifiedName))
            .flatMap(jar -> ClassOutlineReader.read(jar.archive(), entryOf(qualifiedName)).stream())
            .findFirst();
  }

  /** Returns a class and all that it extends or implements, as far as the jars show. */
  public Set<String> lineageOf(String qualifiedName) {
    Set<String> lineage = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(qualifiedName));
    while (!open.isEmpty()) {
      String type = open.pop();
      if (lineage.add(type)) {
        outlineOf(type)
            .ifPresent(found -> found.parents().forEach(parent -> open.add(parent.name())));
      }
    }
    return lineage;
  }

  private static String entryOf(String qualifiedName) {
    int dot = packageOf(qualifiedName).length();
    return qualifiedName.substring(0, dot).replace('.', '/')
        + (dot == 0 ? "" : "/")
        + qualifiedName.substring(dot == 0 ? 0 : dot + 1).replace('.', '$')
        + ".class";
  }

  /** Returns what stands before the first part of a name that begins with a capital. */
  public static String packageOf(String qualifiedName) {
    return qualifiedName.replaceFirst("(^|\\.)[A-Z*].*", "");
  }
}
