package dev.eoslint.oracle.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The work between two commits, of which steps may leave a part to the end. */
final class Unit {

  private final List<UnaryOperator<Code>> frames = new ArrayList<>();
  private Code endings = Code.NONE;

  /** Adds a declaration before the work. */
  void declare(Code declaration) {
    frames.add(declaration::then);
  }

  /** Adds a resource that is open during the work and the commit. */
  void open(Code resource) {
    frames.add(body -> Code.of("try ($) {\n$\n}", resource, body));
  }

  /** Adds what finishes a step. */
  void finish(Code ending) {
    if (!endings.text().contains(ending.text())) {
      endings = endings.then(ending);
    }
  }

  /** Puts the work, its endings and the commit together. */
  Code around(Code work, Code commit, Dice dice) {
    boolean late =
        !endings.text().isEmpty()
            && !commit.text().isEmpty()
            && dice.slips("finished-after-commit");
    Code code = late ? work.then(commit).then(endings) : work.then(endings).then(commit);
    for (int i = frames.size() - 1; i >= 0; i--) {
      code = frames.get(i).apply(code);
    }
    return code;
  }
}
