package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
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

  /** What is wrong with a file that is not text, as the predicate of a sentence. */
  public static final String NOT_TEXT = "is binary or in UTF-16 without a byte order mark";

  /** How many characters at the start of a file show by a NUL that it is not text. */
  static final int SIGNATURE_LENGTH = 4;

  private final String path;
  private final String content;
  private final @Nullable FileKind kind;
  private final @Nullable SourceText bytewise;
  private final @Nullable Charset multiByte;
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
    this(path, content, kind, null, null);
  }

  private SourceText(
      String path,
      String content,
      @Nullable FileKind kind,
      @Nullable SourceText bytewise,
      @Nullable Charset multiByte) {
    this.multiByte = multiByte;
    this.bytewise = bytewise;
    this.kind = kind;
    this.path = path;
    this.content = content;
  }

  /**
   * Reads a file outside a {@link SourceTree}, with the same encodings and size limit.
   *
   * @throws IOException also if it is not text
   */
  public static SourceText read(Path file) throws IOException {
    FileBytes bytes = new FileBuffer().read(file, Disk.size(file), SourceTree.MAXIMAL_SIZE);
    String path = FileNames.toString(file);
    FileKind kind = FileKind.of(path).orElse(FileKind.OTHER_TEXT);
    SourceText text = new SourceText(path, Encoding.of(bytes, kind).decode(bytes));
    if (text.isBinary()) {
      throw new FileSystemException(path, null, "it " + NOT_TEXT);
    }
    return text.withLegalJavaNames();
  }

  /** Returns whether it has a NUL among its first characters, as no text has. */
  public boolean isBinary() {
    return content.lastIndexOf('\0', SIGNATURE_LENGTH - 1) >= 0;
  }

  /**
   * Returns Java code with a currency sign in place of each U+FFFD. Java allows that sign in a
   * name, so an unreadable accent there does not keep the file from being parsed.
   */
  SourceText withLegalJavaNames() {
    return kind == FileKind.JAVA || FileKind.JAVA.isOf(path)
        ? new SourceText(path, content.replace(Encoding.REPLACEMENT, '\u00A4'), kind)
        : this;
  }

  /** Returns this text with the bytes that it was decoded from, for {@link #forChecksums}. */
  SourceText decodedFrom(FileBytes file, Encoding encoding) {
    if (file.length() != content.length()) {
      boolean isUnicode = encoding.markLength() > 0 || encoding.equals(Encoding.DEFAULT);
      return isUnicode ? this : new SourceText(path, content, kind, null, encoding.charset());
    }
    String bytes = file.bytewise();
    return bytes.equals(content)
        ? this
        : new SourceText(path, content, kind, new SourceText(path, bytes, kind), null);
  }

  /**
   * Returns the text from which baseline keys, fingerprints and the marks of places are computed,
   * which has the same positions. A file with one byte per character counts as ISO-8859-1 there.
   * Users store these checksums, so they must not depend on the encoding that a build declares.
   */
  public SourceText forChecksums() {
    return bytewise == null ? this : bytewise;
  }

  /**
   * Returns a piece of {@link #forChecksums} as it enters a checksum. In an encoding such as GBK,
   * each byte counts as a character of ISO-8859-1, which a text with the same positions cannot do.
   */
  public String inChecksum(String piece) {
    return multiByte == null
        ? piece
        : new String(piece.getBytes(multiByte), StandardCharsets.ISO_8859_1);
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
              .map(language ->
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
