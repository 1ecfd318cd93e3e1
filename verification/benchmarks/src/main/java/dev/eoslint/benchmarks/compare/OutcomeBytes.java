package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** The form in which an outcome is kept, or passed between processes. */
final class OutcomeBytes {
  private OutcomeBytes() {}

  static void write(Outcome outcome, DataOutputStream out) throws IOException {
    out.writeInt(outcome.exitCode());
    for (String text : List.of(outcome.output(), outcome.errors())) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      out.writeInt(bytes.length);
      out.write(bytes);
    }
    out.writeLong(outcome.wall().toNanos());
    out.writeLong(outcome.cpu().toNanos());
    out.flush();
  }

  static Outcome read(DataInputStream in) throws IOException {
    return new Outcome(
        in.readInt(),
        text(in),
        text(in),
        Duration.ofNanos(in.readLong()),
        Duration.ofNanos(in.readLong()),
        OptionalLong.empty());
  }

  private static String text(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0) {
      throw new IOException("This is not an outcome.");
    }
    return new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }
}
