package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Step;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes writes and flushes on the JDK's buffering writers and streams, such as {@code
 * BufferedWriter}. The model checker needs them because a crash loses what is written and not yet
 * flushed.
 */
final class BufferedFiles {

  private static final Set<String> TYPES =
      Set.of("java.io.BufferedWriter", "java.io.FileWriter", "java.io.BufferedOutputStream");
  private static final Set<String> WRITES = Set.of("write", "append");
  private static final Set<String> FLUSHES = Set.of("flush", "close");

  private BufferedFiles() {}

  static Optional<Step.Marker> markerOf(String type, String method) {
    if (!TYPES.contains(type)) {
      return Optional.empty();
    } else if (WRITES.contains(method)) {
      return Optional.of(Step.Marker.BUFFERED_WRITE);
    }
    return FLUSHES.contains(method) ? Optional.of(Step.Marker.FLUSH_FILE) : Optional.empty();
  }
}
