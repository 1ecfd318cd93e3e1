package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A range of text in a file of the analysed tree.
 *
 * @param file path relative to the root of the analysed tree, with forward slashes, without {@code
 *     ./} in front
 * @param startLine 1-based line of the first character
 * @param startColumn 1-based column of the first character, in UTF-16 code units
 * @param endLine 1-based line of the position after the last character
 * @param endColumn 1-based column of the position after the last character
 */
@Api
public record Site(
    @Api String file,
    @Api int startLine,
    @Api int startColumn,
    @Api int endLine,
    @Api int endColumn)
    implements Comparable<Site> {

  private static final Comparator<Site> ORDER =
      Comparator.comparing(Site::file)
          .thenComparingInt(Site::startLine)
          .thenComparingInt(Site::startColumn)
          .thenComparingInt(Site::endLine)
          .thenComparingInt(Site::endColumn);

  /** Rejects lines and columns below 1 and ranges that end before they start. */
  public Site {
    if (startLine < 1 || startColumn < 1) {
      throw new IllegalArgumentException(
          "Lines and columns count from 1: %d:%d".formatted(startLine, startColumn));
    }
    if (endLine < startLine || (endLine == startLine && endColumn < startColumn)) {
      throw new IllegalArgumentException("The range ends before it starts.");
    }
  }

  // Sites are the keys of most tables, and the generated methods are slow until they are optimized.
  @Override
  public int hashCode() {
    return (((file.hashCode() * 31 + startLine) * 31 + startColumn) * 31 + endLine) * 31
        + endColumn;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Site site
        && startColumn == site.startColumn
        && startLine == site.startLine
        && endColumn == site.endColumn
        && endLine == site.endLine
        && file.equals(site.file);
  }

  /** Returns a site that stands for a whole file: the empty range at its first character. */
  public static Site startOf(String file) {
    return new Site(file, 1, 1, 1, 1);
  }

  /** Returns whether this range contains {@code other} of the same file. */
  public boolean contains(Site other) {
    return (startLine < other.startLine
            || (startLine == other.startLine && startColumn <= other.startColumn))
        && (endLine > other.endLine || (endLine == other.endLine && endColumn >= other.endColumn))
        && file.equals(other.file);
  }

  /** Returns the range from the start of this one to the end of {@code last}. */
  public Site through(Site last) {
    return new Site(file, startLine, startColumn, last.endLine, last.endColumn);
  }

  /** Returns the file name of the jar that this is in, if it is in a library. */
  @Api
  public Optional<String> library() {
    return libraryOf(file);
  }

  /**
   * Returns the file name of the jar that a path leads into. A file in a library has the path
   * {@code module/name.jar!/entry}, with the folder of the module that depends on it.
   */
  public static Optional<String> libraryOf(String path) {
    int end = path.indexOf(".jar!/");
    return end < 0
        ? Optional.empty()
        : Optional.of(Folders.name(path.substring(0, end + ".jar".length())));
  }

  /** Returns whether this is in source code, as opposed to a configuration or build file. */
  public boolean isInCode() {
    return hasExtension(".java") || hasExtension(".kt");
  }

  /** Returns whether the name of the file ends in {@code extension}, in any letter case. */
  public boolean hasExtension(String extension) {
    return file.regionMatches(
        true, file.length() - extension.length(), extension, 0, extension.length());
  }

  /** Orders by path, then by position. */
  @Override
  public int compareTo(Site other) {
    return ORDER.compare(this, other);
  }

  /** Returns the name of the file and the line, such as {@code Billing.java:12}, for a sentence. */
  public String briefly() {
    return Folders.name(file) + ":" + startLine;
  }

  /** Returns {@code file:line:column}. */
  @Override
  public String toString() {
    return file + ":" + startLine + ":" + startColumn;
  }
}
