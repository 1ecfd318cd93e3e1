package dev.eoslint.analyzer.source.path;

import dev.eoslint.analyzer.source.path.RunInput.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Reads the file system as {@link Files} does, and announces each read as a {@link RunInput}. So
 * the result cache learns what a run depends on from the run itself.
 */
@DirectFileAccess("It announces each read.")
public final class Disk {

  private Disk() {}

  public static boolean exists(Path path, LinkOption... options) {
    return Files.exists(announced(Kind.TYPE, path), options);
  }

  public static boolean isDirectory(Path path, LinkOption... options) {
    return Files.isDirectory(announced(Kind.TYPE, path), options);
  }

  public static boolean isRegularFile(Path path, LinkOption... options) {
    return Files.isRegularFile(announced(Kind.TYPE, path), options);
  }

  public static boolean isSymbolicLink(Path path) {
    return Files.isSymbolicLink(announced(Kind.TYPE, path));
  }

  public static long size(Path file) throws IOException {
    return readAttributes(file).size();
  }

  /** The times in the answer are no input: use them only to notice that a file has changed. */
  public static BasicFileAttributes readAttributes(Path path, LinkOption... options)
      throws IOException {
    return Files.readAttributes(
        announced(Kind.ATTRIBUTES, path), BasicFileAttributes.class, options);
  }

  public static Path realPath(Path path) throws IOException {
    return announced(Kind.REAL_PATH, path).toRealPath();
  }

  public static InputStream newInputStream(Path file) throws IOException {
    return Files.newInputStream(announced(Kind.CONTENT, file));
  }

  public static byte[] readAllBytes(Path file) throws IOException {
    return Files.readAllBytes(announced(Kind.CONTENT, file));
  }

  public static ZipFile openArchive(Path file) throws IOException {
    return new ZipFile(announced(Kind.ARCHIVE, file).toFile());
  }

  /** Returns the entries of a folder, in no particular order. */
  public static List<Path> list(Path folder) throws IOException {
    return entries(announced(Kind.ENTRIES, folder));
  }

  /** Returns the entries that are folders or links to folders, in no particular order. */
  public static List<Path> subfolders(Path folder) throws IOException {
    return entries(announced(Kind.SUBFOLDERS, folder)).stream().filter(Files::isDirectory).toList();
  }

  /** Prefer {@link #isOlder}, whose answer survives a rebuild. */
  public static FileTime getLastModifiedTime(Path file) throws IOException {
    return Files.getLastModifiedTime(announced(Kind.MODIFICATION_TIME, file));
  }

  /** Returns whether both exist, and {@code file} was written more than {@code margin} earlier. */
  public static boolean isOlder(Path file, Path other, Duration margin) {
    List<String> arguments = List.of(FileNames.toString(other), Long.toString(margin.toMillis()));
    new RunInput(Kind.OLDER, file, arguments).announce();
    try {
      Instant limit = Files.getLastModifiedTime(other).toInstant().minus(margin);
      return Files.getLastModifiedTime(file).toInstant().isBefore(limit);
    } catch (IOException missing) {
      return false;
    }
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }

  private static Path announced(Kind kind, Path path) {
    new RunInput(kind, path).announce();
    return path;
  }
}
