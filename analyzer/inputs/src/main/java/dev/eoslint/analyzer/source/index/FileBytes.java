package dev.eoslint.analyzer.source.index;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** What a file holds, or the start of it. */
public final class FileBytes {

  /** No content. */
  public static final FileBytes EMPTY = of(new byte[0]);

  private final byte[] bytes;
  private final int length;

  /** Takes the first {@code length} of {@code bytes}, which nobody changes afterwards. */
  public FileBytes(byte[] bytes, int length) {
    this.bytes = bytes;
    this.length = length;
  }

  /** Takes all of {@code bytes}, which nobody changes afterwards. */
  public static FileBytes of(byte[] bytes) {
    return new FileBytes(bytes, bytes.length);
  }

  /** Returns a text in UTF-8. */
  static FileBytes of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns one character for each byte, to search the content without decoding it. */
  public String bytewise() {
    return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
  }

  /** Returns an array that starts with the content; it is not copied. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns how many bytes belong to the content. */
  public int length() {
    return length;
  }

  /** Returns a stream of the content. */
  public InputStream stream() {
    return new ByteArrayInputStream(bytes, 0, length);
  }

  /** Returns whether one of the first {@code count} bytes is zero. */
  public boolean hasNulWithin(int count) {
    for (int index = 0, end = Math.min(length, count); index < end; index++) {
      if (bytes[index] == 0) {
        return true;
      }
    }
    return false;
  }
}
