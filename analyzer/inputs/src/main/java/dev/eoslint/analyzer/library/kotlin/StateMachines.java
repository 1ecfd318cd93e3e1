package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IF_ACMPEQ;
import static org.objectweb.asm.Opcodes.IF_ACMPNE;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Turns a suspending body back into straight code.
 *
 * <p>The compiler makes it a state machine: a switch jumps to the place after the last suspension,
 * and each suspending call saves the variables and returns if the callee has suspended. A run in
 * which nothing suspends does the same in the same order, so only that run is kept.
 */
final class StateMachines {
  private static final String INTRINSICS = "kotlin/coroutines/intrinsics/IntrinsicsKt";
  private static final String SUSPENDED = "getCOROUTINE_SUSPENDED";
  private static final Pattern STATE_FIELD = Pattern.compile("label|[LIJFDZBCS]\\$\\d+");

  private final MethodNode method;

  private StateMachines(MethodNode method) {
    this.method = method;
  }

  /**
   * Rewrites a method, if it suspends.
   *
   * @throws IllegalArgumentException if the state machine has another shape than the known one
   */
  static void straighten(MethodNode method) {
    StateMachines machine = new StateMachines(method);
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof TableSwitchInsnNode states
          && Code.previous(states) instanceof FieldInsnNode label
          && label.name.equals("label")
          && Code.isCall(
              Code.previous(Code.previous(Code.previous(label))), INTRINSICS, SUSPENDED)) {
        machine.startAtFirstState(states, label);
        break;
      }
    }
    for (MethodInsnNode call : Code.calls(method)) {
      if (Code.isCall(call, INTRINSICS, SUSPENDED)) {
        machine.neverSuspend(call);
      }
    }
    if (Code.calls(method).stream().anyMatch(call -> Code.isCall(call, INTRINSICS, SUSPENDED))) {
      throw new IllegalArgumentException(method.name + " suspends in an unknown way");
    }
  }

  private void startAtFirstState(TableSwitchInsnNode states, FieldInsnNode label) {
    AbstractInsnNode holder = Code.previous(label);
    // A body without a suspending call does not keep the marker.
    int marker = Code.previous(holder) instanceof VarInsnNode store ? store.var : -1;
    if (!(holder instanceof VarInsnNode continuation)) {
      throw new IllegalArgumentException(method.name + " starts in an unknown way");
    }
    LabelNode first = states.labels.get(0);
    AbstractInsnNode check = Code.next(Code.next(first));
    if (Code.isCall(check, "kotlin/ResultKt", "throwOnFailure")) {
      Code.replace(method, check, Code.pop(1));
      Code.replace(method, Code.next(first), new InsnNode(ACONST_NULL));
    }
    // A lambda reads its parameters first, while a function only sets up its continuation.
    Code.of(method).stream()
        .dropWhile(each -> continuation.var == 0 && !Code.isCall(each, INTRINSICS, SUSPENDED))
        .takeWhile(each -> !each.equals(states))
        .forEach(method.instructions::remove);
    Code.replace(method, states, new JumpInsnNode(GOTO, first));
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof FieldInsnNode field
          && field.getOpcode() == PUTFIELD
          && field.owner.equals(label.owner)
          && STATE_FIELD.matcher(field.name).matches()) {
        Code.replace(method, field, Code.pop(Type.getType(field.desc).getSize()), Code.pop(1));
      } else if (each instanceof MethodInsnNode call
          && call.name.equals("nullOutSpilledVariable")) {
        Code.remove(method, call);
      } else if (Code.loads(each, marker)) {
        neverSuspend(each);
      } else if (Code.loads(each, continuation.var) && Code.next(each).getOpcode() != GETFIELD) {
        Code.replace(method, each, new InsnNode(ACONST_NULL));
      }
    }
  }

  /**
   * Decides the comparison of a result with the marker of suspension, which {@code marker} loads.
   */
  private void neverSuspend(AbstractInsnNode marker) {
    if (Code.next(marker) instanceof JumpInsnNode test && test.getOpcode() == IF_ACMPNE) {
      Code.replace(method, test, new JumpInsnNode(GOTO, test.label));
      Code.replace(method, marker, Code.pop(1));
    } else if (Code.next(marker).getOpcode() == IF_ACMPEQ) {
      Code.remove(method, Code.next(marker));
      Code.replace(method, marker, Code.pop(1));
    } else if (Code.next(marker).getOpcode() == ARETURN) {
      Code.replace(method, marker, new InsnNode(ACONST_NULL));
    }
  }
}
