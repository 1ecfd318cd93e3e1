package dev.eoslint.reports;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Breaks the long lines of UTF-8 prose between words, where a terminal would break them inside one.
 * Code and tables stay as they are. A line is passed on when it ends.
 */
public final class WrappingStream extends OutputStream {

  private static final Pattern COLOR = Pattern.compile("\\e\\[[\\d;]*m");

  /** A row of a code frame, indented code other than a numbered step, or a row of a table. */
  private static final Pattern PREFORMATTED =
      Pattern.compile("^ +(?:\\S*\\d)? \\| |^ {4,}+(?!\\d+\\. )|\\S {2}");

  /** What continuation lines are indented by: blanks, a label, and a number or a bullet. */
  private static final Pattern LEAD =
      Pattern.compile("^(?: ++(?:[a-z]+(?: \\d+)?: )?)?(?:\\d+\\. |- )?");

  private final OutputStream out;
  private final int columns;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  /** Creates a stream that never closes {@code out}. */
  public WrappingStream(OutputStream out, int columns) {
    this.out = out;
    this.columns = columns;
  }

  @Override
  public void write(int octet) throws IOException {
    if (octet == '\n') {
      out.write(
          (wrapped(line.toString(StandardCharsets.UTF_8), columns) + "\n")
              .getBytes(StandardCharsets.UTF_8));
      line.reset();
    } else {
      line.write(octet);
    }
  }

  @Override
  public void write(byte[] octets, int offset, int length) throws IOException {
    for (int index = offset; index < offset + length; index++) {
      write(octets[index]);
    }
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  /**
   * A word that is wider than the terminal, such as a path, stays whole so that it can be clicked.
   */
  static String wrapped(String text, int columns) {
    String plain = withoutColors(text);
    if (DisplayWidth.of(plain) <= columns || PREFORMATTED.matcher(plain).find()) {
      return text;
    }
    Matcher lead = LEAD.matcher(plain);
    int indent = lead.find() ? lead.end() : 0;
    StringBuilder lines = new StringBuilder();
    int used = -1;
    for (String word : text.split(" ", -1)) {
      int width = DisplayWidth.of(withoutColors(word));
      if (used > indent && used + 1 + width > columns) {
        lines.append('\n').append(" ".repeat(indent));
        used = indent;
      } else {
        lines.append(used < 0 ? "" : " ");
        used++;
      }
      lines.append(word);
      used += width;
    }
    // A break can move a CI server's command from inside the text to the start of a line.
    return lines
        .toString()
        .lines()
        .map(Printable::withoutLeadingCommand)
        .collect(Collectors.joining("\n"));
  }

  private static String withoutColors(String text) {
    return COLOR.matcher(text).replaceAll("");
  }
}
