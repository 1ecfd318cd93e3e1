package dev.eoslint.analyzer.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.eoslint.analyzer.source.index.FileBytes;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.XmlStreamReader;

/**
 * How a file stores its text: as its byte order mark says, or else its format, or else its build,
 * or else in UTF-8.
 *
 * @param markLength the length of the byte order mark in bytes, 0 without one
 */
public record Encoding(Charset charset, int markLength) {

  /** UTF-8 without a byte order mark. */
  static final Encoding DEFAULT = new Encoding(UTF_8, 0);

  /** What a decoder puts in place of invalid bytes. */
  static final char REPLACEMENT = '\uFFFD';

  /** Returns the encoding of a file for which no build declares one. */
  public static Encoding of(FileBytes file, FileKind kind) throws IOException {
    return of(file, kind, UTF_8);
  }

  /**
   * Returns the encoding of a file.
   *
   * @param declared the encoding that the build declares for Java sources
   */
  @SuppressWarnings("deprecation") // A custom rule can bring a commons-io without the builders.
  static Encoding of(FileBytes file, FileKind kind, Charset declared) throws IOException {
    try (BOMInputStream in =
        new BOMInputStream(
            file.stream(),
            ByteOrderMark.UTF_8,
            ByteOrderMark.UTF_16BE,
            ByteOrderMark.UTF_16LE,
            ByteOrderMark.UTF_32BE,
            ByteOrderMark.UTF_32LE)) {
      return in.hasBOM()
          ? new Encoding(Charset.forName(in.getBOMCharsetName()), in.getBOM().length())
          : new Encoding(ofUnmarked(file, kind, declared), 0);
    }
  }

  private static Charset ofUnmarked(FileBytes file, FileKind kind, Charset declared)
      throws IOException {
    return switch (kind) {
      case JAVA -> declared;
      // The rule of the JDK's PropertyResourceBundle. The format has two encodings in use: Spring
      // Boot reads ISO-8859-1, and Quarkus UTF-8.
      case PROPERTIES -> DEFAULT.roundTrips(file) ? UTF_8 : ISO_8859_1;
      case XML -> ofXml(file);
      default -> UTF_8;
    };
  }

  @SuppressWarnings("deprecation") // As above.
  private static Charset ofXml(FileBytes file) throws IOException {
    try (XmlStreamReader reader = new XmlStreamReader(file.stream())) {
      return named(reader.getEncoding()).orElse(UTF_8);
    } catch (UnsupportedEncodingException unknown) {
      return UTF_8;
    }
  }

  /** Returns the charset of a name, if this JVM can both read and write it. */
  public static Optional<Charset> named(String name) {
    try {
      return Optional.of(Charset.forName(name)).filter(Charset::canEncode);
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }

  /** Returns the text without byte order mark, and with U+FFFD in place of invalid bytes. */
  public String decode(FileBytes file) {
    return new String(file.bytes(), markLength, file.length() - markLength, charset);
  }

  /** Returns the bytes of a file with this text, including the byte order mark. */
  public byte[] encode(String text) {
    return (markLength > 0 ? ByteOrderMark.UTF_BOM + text : text).getBytes(charset);
  }

  /** Returns whether encoding the text of a file gives its bytes again. */
  boolean roundTrips(FileBytes file) {
    byte[] again = encode(decode(file));
    return Arrays.equals(again, 0, again.length, file.bytes(), 0, file.length());
  }

  /** Throws if an edit of the text would change other bytes of the file too. */
  public void requireRoundTrip(FileBytes file) throws IOException {
    if (!roundTrips(file)) {
      throw new IOException("it is not valid " + charset);
    }
  }

  /** Returns the text in UTF-8 without byte order mark, which is what searches read. */
  FileBytes inUtf8(FileBytes file) {
    return equals(DEFAULT) ? file : FileBytes.of(decode(file).getBytes(UTF_8));
  }
}
