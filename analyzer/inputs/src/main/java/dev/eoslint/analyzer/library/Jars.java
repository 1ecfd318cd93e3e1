package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.source.Workers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Opens each jar of a run once, and remembers why one cannot be read. */
public final class Jars implements AutoCloseable {
  private final LibraryCache cache;
  private final Kept kept;
  private final Map<Path, Optional<OpenedJar>> opened = new HashMap<>();
  private final Map<Path, UnreadableJarException> problems = new ConcurrentHashMap<>();
  private final Set<ClassPath> classPaths = new HashSet<>();

  /** The jars that one run leaves for the next, so that an edit does not have them read again. */
  public static final class Kept {
    private final Map<Path, OpenedJar> jars = new ConcurrentHashMap<>();
  }

  public Jars(LibraryCache cache, Kept kept) {
    this.cache = cache;
    this.kept = kept;
  }

  /** Opens the jars among {@code files}. */
  public ClassPath classPath(List<Path> files) {
    List<Path> jars = files.stream().filter(file -> !SourcesJars.isOne(file)).distinct().toList();
    Workers.map(
            jars.stream().filter(jar -> !opened.containsKey(jar)).toList(),
            1,
            jar -> Map.entry(jar, open(jar)))
        .forEach(each -> opened.put(each.getKey(), each.getValue()));
    ClassPath classPath =
        new ClassPath(
            jars.stream().map(opened::get).flatMap(Optional::stream).map(OpenedJar::jar).toList(),
            files.stream().distinct().toList());
    classPaths.add(classPath);
    return classPath;
  }

  private Optional<OpenedJar> open(Path location) {
    OpenedJar known = kept.jars.get(location);
    try {
      return Optional.of(
          known != null && known.isUnchanged() ? known : new OpenedJar(location, cache));
    } catch (UnreadableJarException unreadable) {
      problems.put(location, unreadable);
      return Optional.empty();
    }
  }

  public boolean mentionsKafka(Jar jar) {
    return stateOf(jar).mentionsKafka();
  }

  /** Returns the files of a jar, unless it turns out to be damaged. */
  public Optional<Library> read(Jar jar, ClassPath classPath) {
    try {
      return Optional.of(stateOf(jar).read(classPath, cache));
    } catch (UnreadableJarException unreadable) {
      problems.put(jar.location(), unreadable);
      return Optional.empty();
    }
  }

  private OpenedJar stateOf(Jar jar) {
    return Objects.requireNonNull(opened.get(jar.location())).orElseThrow();
  }

  /** Returns why a file could not be read. */
  public Optional<UnreadableJarException> problemOf(Path file) {
    return Optional.ofNullable(problems.get(file));
  }

  @Override
  public void close() {
    kept.jars.clear();
    opened.forEach((location, jar) -> jar.ifPresent(each -> kept.jars.put(location, each)));
    kept.jars.values().forEach(jar -> jar.release(classPaths));
  }
}
