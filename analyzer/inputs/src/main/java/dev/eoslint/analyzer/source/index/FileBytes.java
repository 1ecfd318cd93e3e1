package dev.eoslint.analyzer.source.index;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** What a file holds, or the start of it. */
public final class FileBytes {

  /** No content. */
  public static final FileBytes EMPTY = new FileBytes(new byte[0], 0);

  /** How many bytes to search for a zero byte, which shows that a file is not text. */
  private static final int BINARY_PROBE = 1024;

  private final byte[] bytes;
  private final int length;

  /** Takes the first {@code length} of {@code bytes}, which nobody changes afterwards. */
  public FileBytes(byte[] bytes, int length) {
    this.bytes = bytes;
    this.length = length;
  }

  /** Returns an array that starts with the content; it is not copied. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns how many bytes belong to the content. */
  public int length() {
    return length;
  }

  /** Returns whether this is not text; UTF-16 is. */
  public boolean binary() {
    if (utf16().isPresent()) {
      return length >= 4 && bytes[2] == 0 && bytes[3] == 0;
    }
    byte[] content = bytes;
    int probed = Math.min(length, BINARY_PROBE);
    for (int index = 0; index < probed; index++) {
      if (content[index] == 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns the same text without byte order mark and with one byte for each ASCII character. */
  public FileBytes withAsciiBytes() {
    int mark = mark();
    Optional<Charset> utf16 = utf16();
    if (utf16.isPresent()) {
      String text = new String(bytes, mark, length - mark, utf16.get());
      byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
      return new FileBytes(encoded, encoded.length);
    }

    return mark == 0 ? this : new FileBytes(Arrays.copyOfRange(bytes, mark, length), length - mark);
  }

  /** Returns the length of the byte order mark at the start, 0 without. */
  public int mark() {
    if (startsWith(0xFE, 0xFF) || startsWith(0xFF, 0xFE)) {
      return 2;
    }
    return startsWith(0xEF, 0xBB, 0xBF) ? 3 : 0;
  }

  /**
   * Returns the encoding if it is UTF-16. Without a byte order mark, the zero byte of the first
   * character tells: every format that is read starts with ASCII.
   */
  public Optional<Charset> utf16() {
    if (startsWith(0xFE, 0xFF) || startsAsUtf16(0, 1)) {
      return Optional.of(StandardCharsets.UTF_16BE);
    }
    return startsWith(0xFF, 0xFE) || startsAsUtf16(1, 0)
        ? Optional.of(StandardCharsets.UTF_16LE)
        : Optional.empty();
  }

  /**
   * Takes the positions of the high and the low byte within a character. Only in a comment is the
   * second character beyond Latin-1.
   */
  private boolean startsAsUtf16(int high, int low) {
    return length >= 4
        && bytes[high] == 0
        && isAsciiText(bytes[low])
        && (bytes[2 + high] == 0
            ? isAsciiText(bytes[2 + low]) || bytes[2 + low] < 0
            : bytes[low] == '#' || bytes[low] == '!');
  }

  private static boolean isAsciiText(byte character) {
    return character >= ' ' || character == '\t' || character == '\n' || character == '\r';
  }

  private boolean startsWith(int... expected) {
    if (length < expected.length) {
      return false;
    }
    for (int index = 0; index < expected.length; index++) {
      if ((bytes[index] & 0xFF) != expected[index]) {
        return false;
      }
    }
    return true;
  }
}
