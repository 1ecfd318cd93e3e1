package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The class files that a build has made of one module. */
final class ClassFolders {
  /** Where Maven, Gradle and IntelliJ IDEA put main classes, from the module's folder. */
  private static final List<String> DEFAULTS =
      List.of(
          "target/classes",
          "build/classes/kotlin/main",
          "build/classes/kotlin/jvm/main",
          "out/production/classes");

  private static final String CLASS = ".class";
  private static final int MAX_SIZE = 4 << 20;

  private final List<Path> folders;
  private final Map<Path, Map<String, List<ClassFile>>> listings = new HashMap<>();

  /**
   * A class file in the state in which it was listed.
   *
   * @param path its path in its folder, as in {@code com/acme/Relay.class}
   */
  record ClassFile(String path, Path location, long size, FileTime modified) {
    byte[] read() throws IOException {
      if (size > MAX_SIZE) {
        throw new IOException("It is larger than " + (MAX_SIZE >> 20) + " MiB.");
      }
      return Disk.readAllBytes(location);
    }
  }

  ClassFolders(List<Path> folders) {
    this.folders = folders.stream().filter(Disk::isDirectory).distinct().toList();
  }

  /**
   * Returns the usual folders of a module. One whose build writes elsewhere has the same layout
   * there.
   */
  static List<Path> defaultsOf(Path module, Optional<Path> output) {
    return Stream.concat(
            output.stream()
                .flatMap(folder ->
                    DEFAULTS.stream()
                        .map(each -> folder.resolve(each.substring(each.indexOf('/') + 1)))),
            DEFAULTS.stream().map(module::resolve))
        .toList();
  }

  List<Path> folders() {
    return folders;
  }

  /**
   * Returns each top-level class of a package as its file and those of its nested classes, folder
   * by folder.
   */
  List<Collection<List<ClassFile>>> inPackage(String packageFolder) {
    return folders.stream()
        .map(folder ->
            listings
                .computeIfAbsent(
                    FileNames.resolve(folder, packageFolder),
                    absolute -> list(absolute, packageFolder))
                .values())
        .toList();
  }

  private static Map<String, List<ClassFile>> list(Path folder, String packageFolder) {
    Map<String, List<ClassFile>> classes = new TreeMap<>();
    try {
      List<Path> files = new ArrayList<>(Disk.isDirectory(folder) ? Disk.list(folder) : List.of());
      files.sort(
          Comparator.comparing((Path file) -> FileNames.name(file).length())
              .thenComparing(FileNames::name));
      for (Path file : files) {
        String name = FileNames.name(file);
        if (name.endsWith(CLASS)) {
          BasicFileAttributes state = Disk.readAttributes(file);
          classes
              .computeIfAbsent(name.replaceFirst("[$.].*", ""), any -> new ArrayList<>())
              .add(
                  new ClassFile(
                      packageFolder + name, file, state.size(), state.lastModifiedTime()));
        }
      }
    } catch (IOException buildIsRunning) {
      // The sources then count as not compiled, which is a gap.
      return Map.of();
    }
    return classes;
  }

  /** Returns the content of a class file by its path, if one of the folders has it. */
  static Optional<byte[]> find(List<Path> folders, String path) {
    for (Path folder : folders) {
      try {
        Path file = FileNames.resolve(folder, path).normalize();
        if (file.startsWith(folder) && Disk.isRegularFile(file) && Disk.size(file) <= MAX_SIZE) {
          return Optional.of(Disk.readAllBytes(file));
        }
      } catch (IOException | InvalidPathException unreadable) {
        // Such a class only helps to read another, which does without it.
      }
    }
    return Optional.empty();
  }
}
