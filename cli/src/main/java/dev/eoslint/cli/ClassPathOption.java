package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.source.Encoding;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.Printable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;

/** Reads {@code --classpath}: the jars that the application runs with. */
record ClassPathOption(Arguments arguments, Surroundings surroundings) {

  static final Option CLASSPATH =
      Usage.option(
          "classpath",
          "JARS",
          "The application's dependencies, to read those that configure Kafka or get records:"
              + " jars and 'FOLDER/*', separated as for java, or @FILE with such a list or one"
              + " path per line. Nothing is downloaded. Repeatable. Default: the jars that the last build with an eoslint plugin has recorded.");

  private static final int LARGEST_LIST = 8 << 20;

  /** A build lists its output folders even before it has created them. */
  private static final Pattern OUTPUT_FOLDER =
      Pattern.compile(".*[/\\\\](target|build|out|bin)([/\\\\][\\w-]+)+");

  /** Returns {@code settings} with the class path of the project in {@code root}, and a cache. */
  LibrarySettings over(LibrarySettings settings, Path root) throws UsageException, IOException {
    LibrarySettings named =
        arguments.has(CLASSPATH) ? settings.withClassPath(jars(settings, root)) : settings;
    return surroundings
        .cacheFolder()
        .map(folder -> named.withCache(folder.resolve("libraries")))
        .orElse(named);
  }

  private List<Path> jars(LibrarySettings settings, Path root) throws UsageException, IOException {
    refuseExpandedWildcard();
    Set<Path> files = new LinkedHashSet<>();
    for (String value : arguments.values(CLASSPATH)) {
      List<Path> listed = value.startsWith("@") ? listedIn(value.substring(1)) : typed(value);
      List<Path> libraries = listed.stream().filter(file -> isLibrary(file, root)).toList();
      if (libraries.isEmpty()) {
        print("warning: --classpath %s names no jar, so nothing is read from it.".formatted(value));
      }
      files.addAll(libraries);
    }
    if (!settings.read()) {
      print("warning: --classpath has no effect, since the settings have 'readLibraries: false'.");
    }
    return List.copyOf(files);
  }

  private void print(String line) throws IOException {
    surroundings.err().write((Printable.lines(line) + "\n").getBytes(StandardCharsets.UTF_8));
    surroundings.err().flush();
  }

  private void refuseExpandedWildcard() throws UsageException {
    for (String path : arguments.parameters()) {
      if (isJar(path)) {
        throw new UsageException(
            "'%s' is given as a path to lint. Quote a wildcard, as in --classpath 'lib/*'."
                .formatted(path));
      }
    }
  }

  /** A slip in what a user types is an error; a jar that a tool lists in vain is only a gap. */
  private List<Path> typed(String list) throws UsageException {
    List<String> entries = entries(list);
    if (entries.isEmpty()) {
      throw new UsageException("--classpath is empty. Name jars, 'FOLDER/*' or @FILE.");
    }
    List<Path> files = new ArrayList<>();
    for (String entry : entries) {
      if (!isWildcard(entry)) {
        refuseSlip(entry, path(entry));
      }
      files.addAll(expanded(entry));
    }
    return files;
  }

  private static void refuseSlip(String entry, Path file) throws UsageException {
    if (!Disk.exists(file)) {
      throw new UsageException(
          "There is no file '%s', which --classpath names.%s".formatted(entry, hint(entry)));
    } else if (Disk.isDirectory(file) && !jarsIn(file, entry).isEmpty()) {
      throw new UsageException(
          "'%s' is a folder. For the jars in it, write --classpath '%s/*'."
              .formatted(entry, entry.replaceFirst("[/\\\\]$", "")));
    } else if (Disk.isRegularFile(file) && !entry.matches("(?is).*\\.([a-z]ar|zip|pom)")) {
      throw new UsageException(
          "'%s' is not a jar. If it lists jars, write --classpath @%s.".formatted(entry, entry));
    }
  }

  private static String hint(String entry) {
    if (entry.contains("*")) {
      return " The only wildcard is 'FOLDER/*'.";
    }
    return entry.matches("(?is).*\\.jar[,;: ].*")
        ? " Separate jars with '%s'.".formatted(File.pathSeparator)
        : "";
  }

  private List<Path> listedIn(String name) throws UsageException {
    List<Path> files = new ArrayList<>();
    for (String entry : entries(text(name))) {
      files.addAll(expanded(entry));
    }
    return files;
  }

  private String text(String name) throws UsageException {
    Path file = path(name);
    if (!Disk.exists(file) || Disk.isDirectory(file)) {
      throw new UsageException("There is no file '%s', which --classpath names.".formatted(name));
    }
    FileBytes bytes;
    String text;
    try (InputStream in = Disk.newInputStream(file)) {
      bytes = FileBytes.of(in.readNBytes(LARGEST_LIST + 1));
      text = Encoding.of(bytes, FileKind.OTHER_TEXT).decode(bytes);
    } catch (IOException unreadable) {
      throw new UsageException("The class path file '%s' cannot be read.".formatted(name));
    }
    if (bytes.length() > LARGEST_LIST || text.indexOf('\0') >= 0) {
      throw new UsageException(
          "'%s' is not a list of jars. Name a jar itself without '@'.".formatted(name));
    }
    return text;
  }

  private static List<String> entries(String list) {
    return list.lines()
        .flatMap(line -> Stream.of(line.split(File.pathSeparator, -1)))
        .map(String::strip)
        .filter(entry -> !entry.isEmpty())
        .toList();
  }

  private List<Path> expanded(String entry) throws UsageException {
    return isWildcard(entry)
        ? jarsIn(path(entry.substring(0, entry.length() - 1)), entry)
        : List.of(path(entry));
  }

  private static boolean isWildcard(String entry) {
    return entry.equals("*") || entry.endsWith("/*") || entry.endsWith(File.separator + "*");
  }

  /** Java leaves their order open; results must not depend on the file system. */
  private static List<Path> jarsIn(Path folder, String entry) throws UsageException {
    try {
      return Disk.list(folder).stream()
          .filter(file -> isJar(FileNames.name(file)))
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      throw new UsageException(
          "The folder of '%s', which --classpath names, %s."
              .formatted(entry, Disk.isDirectory(folder) ? "cannot be read" : "does not exist"));
    }
  }

  /** Build tools also list POMs, and the output folders of the sources that are read anyway. */
  private static boolean isLibrary(Path file, Path root) {
    String name = FileNames.name(file);
    boolean ownOutput =
        real(file).startsWith(root)
            && (Disk.isDirectory(file)
                || (!Disk.exists(file) && OUTPUT_FOLDER.matcher(file.toString()).matches()));
    return !ownOutput && !name.endsWith(".pom");
  }

  private static Path real(Path file) {
    try {
      return Disk.realPath(file);
    } catch (IOException absent) {
      return file;
    }
  }

  private static boolean isJar(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".jar");
  }

  private Path path(String name) throws UsageException {
    try {
      return surroundings.workingFolder().resolve(name).normalize();
    } catch (InvalidPathException unusable) {
      throw new UsageException("'%s', which --classpath names, is not a path.".formatted(name));
    }
  }
}
