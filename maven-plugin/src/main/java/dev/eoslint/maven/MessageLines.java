package dev.eoslint.maven;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Sends messages as marked lines through a pipe that others write to as well, such as a custom rule
 * that prints, or the JVM with {@code -Xlog:gc}.
 */
final class MessageLines {

  private static final String MARK = "@eoslint-message ";

  /** POSIX keeps a write of up to 512 bytes to a pipe in one piece. */
  private static final int BYTES_PER_LINE = 360;

  private MessageLines() {}

  /** Writes a message. A line without content ends it. */
  static void write(Object message, OutputStream out) throws IOException {
    byte[] bytes = ValueCodec.encode(message);
    for (int start = 0; start < bytes.length; start += BYTES_PER_LINE) {
      int end = Math.min(bytes.length, start + BYTES_PER_LINE);
      writeLine(Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, start, end)), out);
    }
    writeLine("", out);
  }

  private static void writeLine(String content, OutputStream out) throws IOException {
    out.write((MARK + content + "\n").getBytes(StandardCharsets.US_ASCII));
    out.flush();
  }

  /** Reads to the end of the stream, and hands on each message and each line of other text. */
  static void read(InputStream in, Consumer<Object> messages, Consumer<String> otherText)
      throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(in, Charset.defaultCharset()));
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      int mark = line.indexOf(MARK);
      if (mark != 0) {
        otherText.accept(mark < 0 ? line : line.substring(0, mark));
      }
      if (line.endsWith(MARK)) {
        messages.accept(ValueCodec.decode(message.toByteArray()));
        message.reset();
      } else if (mark >= 0) {
        message.writeBytes(Base64.getDecoder().decode(line.substring(mark + MARK.length())));
      }
    }
  }
}
