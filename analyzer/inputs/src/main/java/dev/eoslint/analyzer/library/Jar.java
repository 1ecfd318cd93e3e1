package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * What the directory of a jar shows: its packages, and the classes and resources that can be read.
 */
public final class Jar implements AutoCloseable {
  private static final int MAX_CLASSES = 20_000;
  private static final int MAX_LISTED_CLASSES = 5 * MAX_CLASSES;
  private static final long MAX_BYTES = 256L << 20;
  private static final String CLASS = ".class";

  /** Copies for other runtimes, and what describes the jar and not the application. */
  private static final Pattern IGNORED =
      Pattern.compile("(BOOT-INF|WEB-INF|META-INF/(versions|maven|native-image|resources))/.*");

  /** The dependencies of a Spring Boot jar or a war file, and the war files of an ear file. */
  private static final Pattern PACKAGED =
      Pattern.compile("(BOOT-INF|WEB-INF)/(lib/.*\\.jar|classes/.*\\.class)|[^/]*\\.war");

  /** An entry's name becomes a path in reports, so that it must be a plain one. */
  private static final Pattern PLAIN_NAME =
      Pattern.compile("(?:[\\p{L}\\p{N}_$][\\p{L}\\p{N}_$.-]*+/?)++");

  private final Path location;
  private final Archive archive;
  private final Map<String, Boolean> readableFolders = new HashMap<>();
  private final Map<String, List<String>> classes = new TreeMap<>();
  private final List<String> resources = new ArrayList<>();
  private final Deferred<String> checksum = new Deferred<>(this::digest);
  private int classFiles;
  private long bytes;
  private boolean packagesAnApplication;

  /** Whether it is a JDBC driver, which is known by its interfaces and never read. */
  private boolean isDriver;

  private Jar(Path location) {
    this.location = location;
    this.archive = new Archive(location);
  }

  /** Reads the directory of a jar. */
  public static Jar open(Path location) throws UnreadableJarException {
    // A build tool lists the POM of a dependency whose own dependencies it could not find out.
    if (location.toString().endsWith(".pom")) {
      throw new UnreadableJarException(
          "could not be resolved by the build",
          "Make it available to the build, since the jars that it depends on are missing too.");
    } else if (!Disk.isRegularFile(location)) {
      throw new UnreadableJarException(
          Disk.isDirectory(location) ? "is a folder, and only jars are read" : "does not exist");
    }
    Jar jar = new Jar(location);
    try {
      for (Iterator<? extends ZipEntry> entries = jar.archive.entries().iterator();
          entries.hasNext(); ) {
        jar.add(entries.next());
      }
    } catch (IOException | IllegalArgumentException damaged) {
      jar.close();
      throw new UnreadableJarException("is damaged or is no jar", damaged);
    } catch (UnreadableJarException tooLarge) {
      jar.close();
      throw tooLarge;
    }
    if (jar.packagesAnApplication && jar.classes.isEmpty()) {
      jar.close();
      throw new UnreadableJarException(
          "is a packaged application with its dependencies inside",
          "Unpack it and name the jars in it, as in --classpath 'BOOT-INF/lib/*'.");
    }
    if (jar.isDriver) {
      jar.classes.clear();
    }
    // The files of a library that is not read belong to it, and not to the application.
    if (jar.classes.isEmpty() && !jar.readableFolders.isEmpty()) {
      jar.resources.clear();
    }
    Collections.sort(jar.resources);
    return jar;
  }

  private void add(ZipEntry entry) throws UnreadableJarException {
    String name = entry.getName();
    String folder = Folders.beforeName(name);
    isDriver |= name.equals("META-INF/services/java.sql.Driver");
    packagesAnApplication |=
        (name.contains("-INF/") || folder.isEmpty()) && PACKAGED.matcher(name).matches();
    if (name.endsWith(CLASS)) {
      if (!name.endsWith("-info" + CLASS)
          && readableFolders.computeIfAbsent(
              folder, first -> !NotRead.covers(first) && !IGNORED.matcher(first).matches())
          && PLAIN_NAME.matcher(name).matches()) {
        count(entry);
        int nested = name.indexOf('$', folder.length() + 1);
        classes
            .computeIfAbsent(
                name.substring(0, nested < 0 ? name.length() - CLASS.length() : nested),
                first -> new ArrayList<>())
            .add(name);
      }
    } else if (isConfiguration(name)
        && !IGNORED.matcher(name).matches()
        && PLAIN_NAME.matcher(name).matches()) {
      resources.add(name);
    }
  }

  private static boolean isConfiguration(String name) {
    return FileKind.of(name)
        .filter(kind ->
            kind == FileKind.PROPERTIES
                || kind == FileKind.YAML
                || (kind == FileKind.XML && name.toLowerCase(Locale.ROOT).contains("mapper")))
        .isPresent();
  }

  private void count(ZipEntry entry) throws UnreadableJarException {
    bytes += entry.getSize();
    classFiles++;
    if (entry.getSize() > Archive.MAX_ENTRY_SIZE) {
      throw pastLimit("a class of more than " + (Archive.MAX_ENTRY_SIZE >> 20) + " MiB");
    } else if (classFiles > MAX_LISTED_CLASSES) {
      throw pastLimit("more than " + MAX_CLASSES + " classes");
    } else if (bytes > MAX_BYTES) {
      throw pastLimit("more than " + (MAX_BYTES >> 20) + " MiB of classes");
    }
  }

  /**
   * Throws if it has too many classes to be read. It can still be opened and searched for Kafka,
   * which shows whether an application needs its code at all.
   */
  void requireReadable() throws UnreadableJarException {
    if (classFiles > MAX_CLASSES) {
      throw pastLimit("more than " + MAX_CLASSES + " classes");
    }
  }

  private static UnreadableJarException pastLimit(String limit) {
    return new UnreadableJarException("has " + limit);
  }

  public Path location() {
    return location;
  }

  Archive archive() {
    return archive;
  }

  /** Returns the entries of each top-level class that can be read, by its internal name. */
  Map<String, List<String>> classes() {
    return Collections.unmodifiableMap(classes);
  }

  List<String> resources() {
    return Collections.unmodifiableList(resources);
  }

  /** Returns the number of top-level classes that can be read. */
  public int size() {
    return classes.size();
  }

  /** Returns the packages that can be read. */
  public Stream<String> packages() {
    return readableFolders.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(folder -> packageOf(folder.getKey()))
        .sorted();
  }

  static String packageOf(String folder) {
    return folder.substring(0, Math.max(folder.length() - 1, 0)).replace('/', '.');
  }

  /** Returns whether it has classes in a package, be they read or not. */
  public boolean hasPackage(String name) {
    return readableFolders.containsKey(name.isEmpty() ? "" : name.replace('.', '/') + "/");
  }

  /** Returns a digest of the names, sizes and checksums of all entries. */
  String checksum() {
    return checksum.get();
  }

  private String digest() {
    try {
      return LibraryCache.key(
          archive
              .entries()
              .map(entry -> entry.getName() + " " + entry.getSize() + " " + entry.getCrc()));
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  @Override
  public void close() {
    archive.close();
  }
}
