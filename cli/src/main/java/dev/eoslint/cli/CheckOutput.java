package dev.eoslint.cli;

import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;

/**
 * All that a check prints and writes, and its exit code. Fresh and reused results leave the command
 * through it alike.
 */
final class CheckOutput {

  /** Where a part of the transcript goes. */
  private enum Channel {
    OUT,
    ERR,
    /** The file of the next format that has one. */
    FILE,
    EXIT_CODE
  }

  private final Transcript transcript;
  private final Surroundings surroundings;
  private final Iterator<FormatChoice<ReportFormat>> files;
  private int delivered;
  private ExitCode exitCode = ExitCode.FAULT;
  private boolean allWritten = true;

  CheckOutput(
      Transcript transcript, List<FormatChoice<ReportFormat>> choices, Surroundings surroundings) {
    this.transcript = transcript;
    this.surroundings = surroundings;
    this.files = choices.stream().filter(choice -> choice.file().isPresent()).iterator();
  }

  /** Returns surroundings whose output waits for {@link #deliver}. */
  Surroundings buffered() {
    return surroundings.writingTo(
        transcript.stream(Channel.OUT.name()), transcript.stream(Channel.ERR.name()));
  }

  /** Returns the buffer for the next report file. */
  OutputStream nextFile() {
    return transcript.newPart(Channel.FILE.name());
  }

  /** Returns the complete transcript. */
  Transcript endWith(ExitCode result) {
    transcript.add(Channel.EXIT_CODE.name(), result.name());
    return transcript;
  }

  /**
   * Prints and writes what has been added since the last call.
   *
   * @throws IOException when standard output or standard error cannot be written
   */
  void deliver() throws IOException {
    List<Transcript.Part> parts = transcript.parts();
    for (Transcript.Part part : parts.subList(delivered, parts.size())) {
      switch (Channel.valueOf(part.channel())) {
        case OUT -> print(part, surroundings.out());
        case ERR -> print(part, surroundings.err());
        case FILE -> allWritten &= files.next().write(part::writeTo, surroundings).isEmpty();
        case EXIT_CODE -> exitCode = ExitCode.valueOf(part.text());
      }
    }
    delivered = parts.size();
    // Later text must not be appended to a part that is delivered already.
    transcript.add(Channel.ERR.name(), "");
  }

  /** Returns the exit code once all is delivered. */
  ExitCode exitCode() {
    return allWritten ? exitCode : ExitCode.FAULT;
  }

  private static void print(Transcript.Part part, OutputStream stream) throws IOException {
    part.writeTo(stream);
    stream.flush();
  }
}
