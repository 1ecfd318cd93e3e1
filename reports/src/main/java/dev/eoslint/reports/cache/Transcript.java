package dev.eoslint.reports.cache;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a check prints and writes, in order. Its user names the channels, such as a log level or a
 * report file.
 */
public final class Transcript {

  private final List<Part> parts = new ArrayList<>();

  /** Bytes for one channel. */
  public static final class Part {

    private final String channel;
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();

    private Part(String channel) {
      this.channel = channel;
    }

    public String channel() {
      return channel;
    }

    public String text() {
      return content.toString(StandardCharsets.UTF_8);
    }

    public void writeTo(OutputStream out) throws IOException {
      content.writeTo(out);
    }
  }

  public List<Part> parts() {
    return List.copyOf(parts);
  }

  /** Returns the text of the first part of a channel. */
  public Optional<String> text(String channel) {
    return parts.stream().filter(part -> part.channel.equals(channel)).findFirst().map(Part::text);
  }

  /** Adds a part with this text. */
  public void add(String channel, String text) {
    newPart(channel).writeBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds an empty part, and returns the stream that fills it. */
  public ByteArrayOutputStream newPart(String channel) {
    Part part = new Part(channel);
    parts.add(part);
    return part.content;
  }

  /** Returns a stream whose writes keep their order among those to other channels. */
  public OutputStream stream(String channel) {
    return new OutputStream() {
      @Override
      public void write(int value) {
        end(channel).write(value);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        end(channel).write(bytes, offset, length);
      }
    };
  }

  private ByteArrayOutputStream end(String channel) {
    int last = parts.size() - 1;
    return last >= 0 && parts.get(last).channel.equals(channel)
        ? parts.get(last).content
        : newPart(channel);
  }

  /** Returns the bytes that {@link #decode} reads. */
  public byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Part part : parts) {
      out.writeUTF(part.channel);
      out.writeInt(part.content.size());
      part.writeTo(out);
    }
    return bytes.toByteArray();
  }

  /** Reads what {@link #encode} has written. */
  public static Transcript decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    Transcript transcript = new Transcript();
    while (in.available() > 0) {
      transcript.newPart(in.readUTF()).writeBytes(in.readNBytes(in.readInt()));
    }
    return transcript;
  }
}
