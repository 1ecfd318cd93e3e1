package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.IFNE;
import static org.objectweb.asm.Opcodes.IFNONNULL;
import static org.objectweb.asm.Opcodes.IFNULL;
import static org.objectweb.asm.Opcodes.NOP;

import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Decides the branches whose conditions are constant, and removes the code that is never reached.
 */
final class Branches {
  private Branches() {}

  /** Returns whether a branch was decided, which can make further conditions constant. */
  static boolean decide(MethodNode method) {
    Map<AbstractInsnNode, Frame<BasicValue>> frames = Constants.in(method);
    boolean changed = false;
    for (AbstractInsnNode each : Code.of(method)) {
      Frame<BasicValue> frame = frames.get(each);
      if (frame == null) {
        Code.remove(method, each);
      } else if (each instanceof JumpInsnNode test) {
        Optional<Boolean> taken = Constants.onTop(frame).flatMap(value -> isTaken(test, value));
        if (taken.isPresent()) {
          method.instructions.insertBefore(test, Code.pop(1));
          Code.replace(
              method, test, taken.get() ? new JumpInsnNode(GOTO, test.label) : new InsnNode(NOP));
          changed = true;
        }
      }
    }
    method.tryCatchBlocks.removeIf(block -> isEmpty(block.start, block.end));
    return changed;
  }

  static boolean isEmpty(LabelNode start, LabelNode end) {
    AbstractInsnNode each = start;
    while (each != null && !each.equals(end) && each.getOpcode() < 0) {
      each = each.getNext();
    }
    return each == null || each.equals(end);
  }

  private static Optional<Boolean> isTaken(JumpInsnNode test, Object value) {
    // A successful Result stands for its value, which can be null.
    if (value == Constants.Reference.SUCCESS) {
      return Optional.empty();
    }
    return switch (test.getOpcode()) {
      case IFEQ -> Optional.of(value.equals(0));
      case IFNE -> Optional.of(!value.equals(0));
      case IFNULL -> Optional.of(value == Constants.Reference.NULL);
      case IFNONNULL -> Optional.of(value != Constants.Reference.NULL);
      default -> Optional.empty();
    };
  }
}
