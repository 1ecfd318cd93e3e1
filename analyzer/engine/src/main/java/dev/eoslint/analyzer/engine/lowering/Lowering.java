package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Code;
import dev.eoslint.analyzer.checker.program.Memory;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.engine.record.Recording;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entry to this package: translates the code that the interpreter ran for one pipeline into the
 * program that the model checker executes. It also finds the program's long-lived fields, and
 * slices away irrelevant methods.
 */
public final class Lowering {
  private static final int MOST_NODES = 20_000;

  private Lowering() {}

  /** The code is more than the checker can search. */
  public static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLarge() {
      super("The code of the pipeline is too large", null, false, false);
    }
  }

  /**
   * Lowers {@code roots} and all that they call.
   *
   * @throws TooLarge beyond the bound on the size of a program
   */
  public static Code lower(Recording recording, List<Recording.Root> roots, StepClassifier marks) {
    Session session = new Session(recording, marks);
    List<Routine> lowered = roots.stream().map(session.routines::of).toList();
    List<Op> all = OpTrees.reachable(lowered).values().stream().flatMap(List::stream).toList();
    Map<Slot, Memory> memory =
        new LongLivedFields(session, new LongLivedTypes(session, roots, all), all).bySlot();
    if (Slice.apply(lowered, session.summaries, memory.keySet()) > MOST_NODES) {
      throw new TooLarge();
    }
    return new Code(
        lowered,
        memory,
        all.stream().anyMatch(op -> op instanceof Op.Call call && LibraryHints.usesOffsets(call)),
        all.stream()
            .flatMap(
                op -> op instanceof Op.Try attempt ? attempt.handlers().stream() : Stream.empty())
            .filter(handler -> !handler.types().contains("ProducerFencedException"))
            .flatMap(handler -> handler.types().stream())
            .collect(Collectors.toUnmodifiableSet()));
  }
}
