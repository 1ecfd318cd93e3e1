package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A jar and what has been read of it, which holds for as long as the file is unchanged. */
final class OpenedJar {
  private final Jar jar;
  private final Stamp stamp;
  private final boolean mentionsKafka;
  private final Map<ClassPath, Contents> contents = new HashMap<>();

  private record Stamp(Path file, long size, FileTime modified) {
    static Stamp of(Path file) {
      try {
        BasicFileAttributes state = Disk.readAttributes(file);
        return new Stamp(file, state.size(), state.lastModifiedTime());
      } catch (IOException gone) {
        return new Stamp(file, -1, FileTime.fromMillis(0));
      }
    }
  }

  private record Contents(Library library, Optional<Stamp> sourcesJar) {}

  OpenedJar(Path location, LibraryCache cache) throws UnreadableJarException {
    this.stamp = Stamp.of(location);
    try (Jar opened = Jar.open(location)) {
      this.jar = opened;
      this.mentionsKafka = Library.mentionsKafka(opened, cache);
    }
  }

  Jar jar() {
    return jar;
  }

  boolean isUnchanged() {
    return stamp.equals(Stamp.of(jar.location()));
  }

  boolean mentionsKafka() {
    return mentionsKafka;
  }

  /** Returns the same files as before, and with them the classes that are decompiled already. */
  Library read(ClassPath classPath, LibraryCache cache) throws UnreadableJarException {
    Optional<Stamp> sourcesJar = SourcesJars.of(jar.location(), classPath.listed()).map(Stamp::of);
    Contents known = contents.get(classPath);
    if (known == null || !known.sourcesJar().equals(sourcesJar)) {
      known = new Contents(Library.read(jar, classPath, cache), sourcesJar);
      contents.put(classPath, known);
    }
    return known.library();
  }

  /** Closes the file, and forgets what was read with other class paths than these. */
  void release(Set<ClassPath> inUse) {
    jar.close();
    contents.keySet().retainAll(inUse);
  }
}
