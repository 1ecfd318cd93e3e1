package dev.eoslint.maven;

import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What Maven and the JVM of the analysis say to each other. Maven sends an {@link Order}, which has
 * no answer. It may then send a {@link Collect}, and any number of {@link GoalOutput}s. One that
 * cannot be made is answered with a {@link RemoteFailure}. Between its answers, the JVM tells its
 * {@link Status} and any {@link Afterword}.
 */
final class Messages {

  private Messages() {}

  /**
   * Starts the analysis.
   *
   * @param early whether the build goes on meanwhile, and so may change what is read
   */
  record Order(CheckJob job, CacheLocation cache, boolean early) implements Serializable {}

  /** The progress of the analysis, as text for Maven's log. */
  record Status(String text) implements Serializable {}

  /** A line for Maven's debug log, on where the time of a long analysis has gone. */
  record Afterword(String line) implements Serializable {}

  /** Waits for an early analysis, and asks whether its result still holds. */
  record Collect() implements Serializable {}

  /**
   * Answers {@link Collect}.
   *
   * @param analyzed false if there was no need, since the cache had the result
   * @param changed a file or folder that has changed since it was read
   */
  record Collected(boolean analyzed, Optional<Path> changed) implements Serializable {}

  /** Answers a {@link GoalOutput}. */
  @SuppressWarnings("ArrayRecordComponent") // It is only sent, and never compared.
  record Rendered(byte[] transcript) implements Serializable {

    Transcript decode() throws IOException {
      return Transcript.decode(transcript);
    }
  }
}
