package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.source.LibraryFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The readable part of a jar as source files. Thread-safe. */
public final class Library {

  private final Jar jar;
  private final ClassPath classPath;
  private final LibraryCache cache;
  private final Map<String, LibraryFile> files = new TreeMap<>();
  private final Set<String> usedPackages = new TreeSet<>();

  private Library(Jar jar, ClassPath classPath, LibraryCache cache) {
    this.jar = jar;
    this.classPath = classPath;
    this.cache = cache;
  }

  /** Returns whether a class or a configuration file of the jar speaks of Kafka. */
  public static boolean mentionsKafka(Jar jar, LibraryCache cache) throws UnreadableJarException {
    List<String> entries =
        Stream.concat(
                jar.classes().values().stream().flatMap(List::stream), jar.resources().stream())
            .toList();
    try {
      return !entries.isEmpty()
          && Boolean.parseBoolean(
              cache.get(
                  () -> Stream.of("mentions Kafka", jar.checksum(), String.valueOf(entries.size())),
                  () -> String.valueOf(search(jar, entries))));
    } catch (IOException | UncheckedIOException damaged) {
      throw damaged(damaged);
    }
  }

  private static boolean search(Jar jar, List<String> entries) throws IOException {
    for (String entry : entries) {
      if (jar.archive().read(entry).filter(KafkaWords::areIn).isPresent()) {
        return true;
      }
    }
    return false;
  }

  private static UnreadableJarException damaged(Exception cause) {
    return new UnreadableJarException(
        "has an entry that is damaged or larger than " + (Archive.MAX_ENTRY_SIZE >> 20) + " MiB",
        cause);
  }

  /** Lists the files of a jar. A class is decompiled only when its text is asked for. */
  public static Library read(Jar jar, ClassPath classPath, LibraryCache cache)
      throws UnreadableJarException {
    jar.requireReadable();
    Library library = new Library(jar, classPath, cache);
    Optional<Archive> sources =
        SourcesJars.of(jar.location(), classPath.listed()).map(Archive::new);
    try {
      for (Map.Entry<String, List<String>> type : jar.classes().entrySet()) {
        library.addClass(type.getKey(), type.getValue(), sources);
      }
      for (String resource : jar.resources()) {
        jar.archive()
            .read(resource)
            .ifPresent(bytes -> library.files.put(resource, LibraryFile.of(jar.location(), bytes)));
      }
    } catch (IOException damaged) {
      throw damaged(damaged);
    } finally {
      sources.ifPresent(Archive::close);
    }
    return library;
  }

  /** A class that is declared in the file of another one comes with that file. */
  private void addClass(String name, List<String> entries, Optional<Archive> sources)
      throws IOException {
    Map<String, byte[]> compiled = classFiles(entries);
    ClassWords words = ClassWords.of(compiled);
    LibraryFile.Bytecode bytecode =
        new LibraryFile.Bytecode(
            Decompilation.costOf(compiled), compiled.values().stream().anyMatch(KafkaWords::areIn));
    usedPackages.addAll(words.packages());
    String own = name + ".java";
    String compiledFrom =
        words
            .sourceFile()
            .filter(file -> file.endsWith(".java"))
            .map(file -> Folders.beforeName(name) + file)
            .orElse(own);
    Optional<byte[]> written = sources.flatMap(archive -> entryOf(archive, compiledFrom));
    if (written.isEmpty()) {
      files.put(
          own,
          LibraryFile.compiled(
              jar.location(),
              words.text(),
              words.inherited(),
              bytecode,
              () -> decompiled(name, entries, words)));
    } else if (compiledFrom.equals(own)) {
      files.put(own, LibraryFile.of(jar.location(), written.get(), bytecode));
    }
  }

  /**
   * A class can be read without its source and without the classes that it uses, so damage there is
   * no error.
   */
  private static Optional<byte[]> entryOf(Archive sources, String name) {
    try {
      return sources.read(name);
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  private String decompiled(String name, List<String> entries, ClassWords words) {
    List<Jar> context =
        Stream.concat(Stream.of(jar), words.packages().stream().flatMap(classPath::withPackage))
            .distinct()
            .toList();
    try {
      return cache.get(
          () ->
              Stream.concat(
                  Stream.of(name, "Java " + Runtime.version().feature()),
                  context.stream().map(Jar::checksum)),
          () ->
              words.isKotlin()
                  ? Decompilation.ofKotlin(classFiles(entries), path -> find(path, context)).java()
                  : Decompilation.ofJava(classFiles(entries), path -> find(path, context)));
    } catch (IOException | RuntimeException failed) {
      // Without a source the class is unknown, and a call on it is a gap.
      return "";
    }
  }

  private Map<String, byte[]> classFiles(List<String> entries) throws IOException {
    Map<String, byte[]> content =
        new TreeMap<>(
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    for (String entry : entries) {
      content.put(
          entry, jar.archive().read(entry).orElseThrow(() -> new NoSuchFileException(entry)));
    }
    return content;
  }

  private static Optional<byte[]> find(String entry, List<Jar> jars) {
    return jars.stream().flatMap(each -> entryOf(each.archive(), entry).stream()).findFirst();
  }

  /** Returns the files by their paths in the jar, in order. */
  public Map<String, LibraryFile> files() {
    return Collections.unmodifiableMap(files);
  }

  /** Returns the packages that its classes refer to, in order. */
  public Set<String> usedPackages() {
    return Collections.unmodifiableSet(usedPackages);
  }
}
