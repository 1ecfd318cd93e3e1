package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Code;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.engine.record.Recording;
import java.util.List;

/** Makes the checker's program of the code that an execution ran. */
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
  public static Code lower(Recording recording, List<Recording.Root> roots, Marks marks) {
    Session session = new Session(recording, marks);
    List<Routine> lowered = roots.stream().map(session.routines::of).toList();
    List<Op> all = Parts.reachable(lowered);
    if (all.size() > MOST_NODES) {
      throw new TooLarge();
    }
    LongLived longLived = new LongLived(session, roots, all);
    return new Code(lowered, new Memories(session, longLived, all).bySlot());
  }
}
