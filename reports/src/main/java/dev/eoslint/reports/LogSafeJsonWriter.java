package dev.eoslint.reports;

import java.io.IOException;
import java.io.Writer;
import java.util.HexFormat;

/**
 * Escapes what JSON allows in a string but a terminal or CI server would obey (see {@link
 * Printable}). A JSON parser reads the same values as before.
 */
final class LogSafeJsonWriter extends Writer {

  private final Writer out;
  private char previous;
  private boolean inCommandName;

  LogSafeJsonWriter(Writer out) {
    this.out = out;
  }

  @Override
  public void write(char[] json, int offset, int length) throws IOException {
    int unwritten = offset;
    for (int index = offset; index < offset + length; index++) {
      char character = json[index];
      if (needsEscape(character)) {
        out.write(json, unwritten, index - unwritten);
        out.write("\\u" + HexFormat.of().withUpperCase().toHexDigits(character));
        unwritten = index + 1;
      }
      inCommandName =
          character == '#' ? previous == '#' : inCommandName && Character.isLetter(character);
      previous = character;
    }
    out.write(json, unwritten, offset + length - unwritten);
  }

  /** A raw line feed is layout: the generator has escaped those inside strings. */
  private boolean needsEscape(char character) {
    return character == '[' ? inCommandName : character != '\n' && Printable.isObeyed(character);
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
