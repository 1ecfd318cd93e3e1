package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.source.Workers;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.RunInput;
import dev.eoslint.analyzer.source.path.RunInput.Kind;
import dev.eoslint.analyzer.source.path.RunThread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Collects the inputs of a run, each with the answer that it had just before the run read it. */
@DirectFileAccess("It resolves the links among the inputs.")
final class InputRecorder {

  private static final Comparator<RunInput> ORDER =
      Comparator.comparing(RunInput::path)
          .thenComparing(RunInput::kind)
          .thenComparing(input -> input.arguments().toString());

  private final Map<RunInput, Observation> observations = new ConcurrentHashMap<>();
  private final Set<Path> scratchFolders = ConcurrentHashMap.newKeySet();
  private boolean interrupted;
  private Optional<RunInput> changedMidway = Optional.empty();

  /** The state of an input; only the content of a file has a write stamp. */
  private record Observation(Optional<Map<String, Object>> writeStamp, Optional<String> answer) {

    static Observation of(RunInput input) {

      return new Observation(
          isContent(input) ? Optional.of(Answers.writeStamp(input.path())) : Optional.empty(),
          Answers.to(input));
    }

    boolean stillHolds(RunInput input) {
      return answer.isPresent()
          && (writeStamp.isPresent()
              ? writeStamp.get().equals(Answers.writeStamp(input.path()))
              : answer.equals(Answers.to(input)));
    }
  }

  /** Does a part of the run; see {@link CachedRun#record}. */
  <T> T record(Callable<T> work) throws ExecutionException {
    Set<RunInput> asked = ConcurrentHashMap.newKeySet();
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread =
        new RunThread(
            task,
            "eoslint-run",
            Workers.STACK_BYTES,
            input -> note(AskedProperties.storable(input), asked));
    thread.start();
    try {
      return task.get();
    } catch (InterruptedException stopped) {
      interrupted = true;
      thread.interrupt();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The run was interrupted.", stopped);
    } finally {
      // After an edit during the run, nobody knows which version the result belongs to.
      if (isRepeatable()) {
        changedMidway = asked.stream().filter(input -> !isUnchanged(input)).min(ORDER);
      }
    }
  }

  /** Returns whether the answers are those that the run got, and can be asked for again. */
  boolean isRepeatable() {
    return !interrupted && changedMidway.isEmpty();
  }

  /** A file that was written again with the same content after the run is no change. */
  Optional<RunInput> changedInput() {
    return changedMidway.or(() ->
        observations.keySet().stream()
            .filter(input -> !isUnchanged(input) && !answerTo(input).equals(Answers.to(input)))
            .min(ORDER));
  }

  int count() {
    return observations.size();
  }

  /** Returns the inputs in an order that does not depend on threads. */
  List<RunInput> inputs() {
    return observations.keySet().stream().sorted(ORDER).toList();
  }

  Optional<String> answerTo(RunInput input) {
    return Optional.ofNullable(observations.get(input)).flatMap(Observation::answer);
  }

  private boolean isUnchanged(RunInput input) {
    Observation first = observations.get(input);
    return first != null && first.stillHolds(input);
  }

  private void note(RunInput input, Set<RunInput> asked) {
    if (input.kind() == Kind.SCRATCH_FOLDER) {
      scratchFolders.add(input.path());
    } else if (isScratch(input.path())) {
      linkTarget(input.path())
          .ifPresent(target -> note(new RunInput(input.kind(), target, input.arguments()), asked));
    } else if ((asked.add(input) || isContent(input)) && !observations.containsKey(input)) {
      // No thread may read a file before it has a stamp. Other answers come from Disk, which
      // announces their input again.
      observations.putIfAbsent(input, Observation.of(input));
    }
  }

  private static boolean isContent(RunInput input) {
    return input.kind() == Kind.CONTENT || input.kind() == Kind.ARCHIVE;
  }

  private boolean isScratch(Path path) {
    return !scratchFolders.isEmpty()
        && scratchFolders.stream().anyMatch(path.normalize()::startsWith);
  }

  /** A link in the copy of a merge base can lead out of it. */
  private Optional<Path> linkTarget(Path scratch) {
    try {
      return Optional.of(scratch.toRealPath()).filter(target -> !isScratch(target));
    } catch (IOException missing) {
      return Optional.empty();
    }
  }
}
