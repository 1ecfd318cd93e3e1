package dev.eoslint.benchmarks.report;

import dev.eoslint.benchmarks.ChildProcess;
import dev.eoslint.benchmarks.ChildProcess.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A way to run command lines of eoslint. */
@FunctionalInterface
public interface Launcher {

  /** Runs one in {@code folder}, like {@link ChildProcess#run}. */
  Outcome run(List<String> arguments, Path folder, Duration patience)
      throws IOException, InterruptedException;

  /** Starts {@code command} anew for each command line. */
  static Launcher of(List<String> command) {
    return (arguments, folder, patience) ->
        ChildProcess.run(
            Stream.concat(command.stream(), arguments.stream()).toList(), folder, patience);
  }

  /** A reused result would falsify the time. Earlier releases do not know --no-cache. */
  static Launcher uncached(Path script) {
    return of(List.of("env", "EOSLINT_CACHE=off", script.toAbsolutePath().toString()));
  }
}
