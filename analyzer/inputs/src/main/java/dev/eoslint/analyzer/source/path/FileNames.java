package dev.eoslint.analyzer.source.path;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Converts between paths and strings in any locale.
 *
 * <p>On Unix the JVM converts file names with the locale's charset. Under {@code LC_ALL=C}, {@link
 * Path#toString} and {@link Path#toFile} lose every non-ASCII character and {@link
 * Path#resolve(String)} throws. A {@code Path} still holds the original bytes, and its URI exposes
 * them, so such names are converted through the URI, as UTF-8.
 */
public final class FileNames {

  private static final char REPLACEMENT = '\uFFFD';

  private FileNames() {}

  /** Returns the last name of a path; empty for a root. */
  public static String name(Path path) {
    Path name = path.getFileName();
    return name == null ? "" : toString(name);
  }

  /** Replaces {@link Path#toString}. */
  public static String toString(Path path) {
    String text = path.toString();
    if (text.indexOf(REPLACEMENT) < 0 || !isUnix(path)) {
      return text;
    }
    String decoded = path.getFileSystem().getPath("/").resolve(path).toUri().getPath();
    return decoded.substring(
        path.isAbsolute() ? 0 : 1, decoded.length() - (decoded.endsWith("/") ? 1 : 0));
  }

  /**
   * Replaces {@link Path#resolve(String)}.
   *
   * @throws InvalidPathException if {@code path} is invalid in every locale
   */
  public static Path resolve(Path folder, String path) {
    try {
      return folder.resolve(path);
    } catch (InvalidPathException unmappable) {
      if (!isUnix(folder) || path.indexOf('\0') >= 0) {
        throw unmappable;
      }
      Path resolved = path.startsWith("/") ? folder.resolve("/") : folder;
      for (String name : path.split("/", -1)) {
        if (!name.isEmpty()) {
          resolved = resolved.resolve(encode(name));
        }
      }
      return resolved;
    }
  }

  private static Path encode(String name) {
    String escaped =
        HexFormat.of().withPrefix("%").formatHex(name.getBytes(StandardCharsets.UTF_8));
    return Path.of(URI.create("file:///" + escaped)).getName(0);
  }

  private static boolean isUnix(Path path) {
    return path.getFileSystem().getSeparator().equals("/");
  }
}
