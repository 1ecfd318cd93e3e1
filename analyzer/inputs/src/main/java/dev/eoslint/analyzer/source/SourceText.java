package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The decoded text of a file, which knows positions. CR LF, LF and CR each end a line.
 *
 * <p>Offsets are 0-based UTF-16 code units, lines and columns are 1-based.
 */
public final class SourceText {

  private final String path;
  private final String content;
  private final @Nullable FileKind kind;
  private volatile @Nullable SourceText code;

  /** Many texts are only searched, and never asked for a position. */
  private volatile int @Nullable [] knownLineStarts;

  /**
   * Creates a text.
   *
   * @param path path relative to the root of the tree, with forward slashes
   * @param content the text without byte order mark
   */
  public SourceText(String path, String content) {
    this(path, content, null);
  }

  /** Takes the kind of a file whose name may not tell it. */
  SourceText(String path, String content, @Nullable FileKind kind) {
    this.kind = kind;
    this.path = path;
    this.content = content;
  }

  /** Reads a file outside a {@link SourceTree}, with the same encodings and size limit. */
  public static SourceText read(Path file) throws IOException {
    FileBytes bytes = new FileBuffer().read(file, Disk.size(file), SourceTree.MAXIMAL_SIZE);
    return new SourceText(FileNames.toString(file), DecodedText.of(bytes).content());
  }

  /** Returns the path relative to the root of the tree. */
  public String path() {
    return path;
  }

  /** Returns the whole text. */
  public String content() {
    return content;
  }

  /** Returns the text with spaces in place of its comments. Searches read this, parsers do not. */
  public SourceText withoutComments() {
    SourceText known = code;
    if (known == null) {
      known =
          Optional.ofNullable(kind)
              .or(() -> FileKind.of(path))
              .map(
                  language ->
                      new SourceText(path, Comments.blanked(content, language, path), language))
              .orElse(this);
      code = known;
    }
    return known;
  }

  /** Returns whether {@code part} occurs outside of comments. */
  public boolean mentions(String part) {
    return content.contains(part) && withoutComments().content.contains(part);
  }

  /** Returns whether {@code word} is found outside of comments. */
  public boolean mentions(Pattern word) {
    return word.matcher(content).find() && word.matcher(withoutComments().content).find();
  }

  /** Returns the number of lines; a final line end opens an empty last line. */
  public int lineCount() {
    return lineStarts().length;
  }

  /**
   * Returns the text of a line without its end.
   *
   * @param line 1-based; a line that does not exist is the empty text
   */
  public String line(int line) {
    if (line < 1 || line > lineStarts().length) {
      return "";
    }
    int start = lineStarts()[line - 1];
    int end = line < lineStarts().length ? lineStarts()[line] : content.length();
    while (end > start && Lines.isEnd(content.charAt(end - 1))) {
      end--;
    }
    return content.substring(start, end);
  }

  /** Returns the 1-based line of the character at {@code offset}. */
  public int lineOf(int offset) {
    int found = Arrays.binarySearch(lineStarts(), offset);
    return found >= 0 ? found + 1 : -found - 1;
  }

  /** Returns the 1-based column of the character at {@code offset}. */
  public int columnOf(int offset) {
    return offset - lineStarts()[lineOf(offset) - 1] + 1;
  }

  /**
   * Returns the offset of a position; a line or column beyond the text is brought back into it.
   *
   * @param line 1-based line
   * @param column 1-based column
   */
  public int offset(int line, int column) {
    int start = lineStarts()[Math.min(Math.max(line, 1), lineStarts().length) - 1];
    return Math.min(start + Math.max(column, 1) - 1, content.length());
  }

  /** Returns the site of the characters from {@code start} to before {@code end}. */
  public Site site(int start, int end) {
    int first = lineOf(start);
    int last =
        end >= start && first < lineStarts().length && end < lineStarts()[first]
            ? first
            : lineOf(end);
    return new Site(
        path, first, start - lineStarts()[first - 1] + 1, last, end - lineStarts()[last - 1] + 1);
  }

  private int[] lineStarts() {
    int[] starts = knownLineStarts;
    if (starts == null) {
      starts = lineStarts(content.toCharArray());
      knownLineStarts = starts;
    }
    return starts;
  }

  private static int[] lineStarts(char[] content) {
    int[] starts = new int[64];
    int count = 1;
    for (int index = 0; index < content.length; index++) {
      char character = content[index];
      if (!Lines.isEnd(character)) {
        continue;
      }
      boolean crLf = character == '\r' && index + 1 < content.length && content[index + 1] == '\n';
      if (crLf) {
        index++;
      }
      if (count == starts.length) {
        starts = Arrays.copyOf(starts, count * 2);
      }
      starts[count++] = index + 1;
    }
    return Arrays.copyOf(starts, count);
  }
}
