package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.path.RunInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All that the runs over a project have read. No single run shows it, since a session reads a file
 * only once.
 */
final class ReadInputs {

  private final Set<RunInput> inputs = ConcurrentHashMap.newKeySet();

  /** Returns what {@code work} returns and throws what it throws. */
  <T> T noting(Supplier<T> work) {
    return DeepStack.call(work, inputs::add);
  }

  /** Returns them with the files whose texts came from the editor. */
  List<RunInput> with(Set<Path> open) {
    return Stream.concat(
            inputs.stream(), open.stream().map(file -> new RunInput(RunInput.Kind.CONTENT, file)))
        .toList();
  }
}
