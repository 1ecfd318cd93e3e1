package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.source.Workers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Opens each jar of a run once, and remembers why one cannot be read. */
public final class Jars implements AutoCloseable {
  private final LibraryCache cache;
  private final Map<Path, Opened> opened = new HashMap<>();
  private final Map<Path, String> problems = new ConcurrentHashMap<>();

  private record Opened(Optional<Jar> jar, boolean mentionsKafka) {}

  public Jars(LibraryCache cache) {
    this.cache = cache;
  }

  /** Opens the jars among {@code files}. */
  public ClassPath classPath(List<Path> files) {
    List<Path> jars = files.stream().filter(file -> !SourcesJars.isOne(file)).distinct().toList();
    Workers.map(
            jars.stream().filter(jar -> !opened.containsKey(jar)).toList(),
            1,
            jar -> Map.entry(jar, open(jar)))
        .forEach(each -> opened.put(each.getKey(), each.getValue()));
    return new ClassPath(
        jars.stream().map(opened::get).flatMap(each -> each.jar().stream()).toList(),
        files.stream().distinct().toList());
  }

  private Opened open(Path location) {
    try (Jar jar = Jar.open(location)) {
      return new Opened(Optional.of(jar), Library.mentionsKafka(jar, cache));
    } catch (UnreadableJarException unreadable) {
      problems.put(location, String.valueOf(unreadable.getMessage()));
      return new Opened(Optional.empty(), false);
    }
  }

  public boolean mentionsKafka(Jar jar) {
    return Objects.requireNonNull(opened.get(jar.location())).mentionsKafka();
  }

  /** Returns the files of a jar, unless it turns out to be damaged. */
  public Optional<Library> read(Jar jar, ClassPath classPath) {
    try {
      return Optional.of(Library.read(jar, classPath, cache));
    } catch (UnreadableJarException unreadable) {
      problems.put(jar.location(), String.valueOf(unreadable.getMessage()));
      return Optional.empty();
    }
  }

  /** Returns what completes the sentence "The library ...", if the file could not be read. */
  public Optional<String> problemOf(Path file) {
    return Optional.ofNullable(problems.get(file));
  }

  @Override
  public void close() {
    opened.values().forEach(each -> each.jar().ifPresent(Jar::close));
  }
}
