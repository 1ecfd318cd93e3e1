package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IFNONNULL;
import static org.objectweb.asm.Opcodes.IFNULL;
import static org.objectweb.asm.Opcodes.POP;

import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Removes the checks for {@code null} that the compiler adds to parameters, casts, results of Java
 * calls and {@code lateinit} properties.
 */
final class NullChecks {
  private static final String INTRINSICS = "kotlin/jvm/internal/Intrinsics";

  private NullChecks() {}

  static void removeFrom(MethodNode method) {
    for (MethodInsnNode call : Code.calls(method)) {
      if (call.name.equals("<init>")
          && Code.previous(call) instanceof LdcInsnNode message
          && message.cst.toString().startsWith("null cannot be cast to non-null type")) {
        skipBranch(method, Code.previous(Code.previous(message)));
      }
      if (!call.owner.equals(INTRINSICS)) {
        continue;
      }
      if (call.name.equals("throwUninitializedPropertyAccessException")) {
        skipBranch(method, Code.previous(call));
      } else if (call.name.startsWith("check") && call.desc.endsWith(")V")) {
        Stream.of(Type.getArgumentTypes(call.desc))
            .forEach(argument -> method.instructions.insert(call, Code.pop(1)));
        Code.remove(method, call);
      }
    }
  }

  /** Makes the test that leads to the branch which begins with {@code first} take the other one. */
  private static void skipBranch(MethodNode method, AbstractInsnNode first) {
    AbstractInsnNode start = Code.previous(first).getOpcode() == POP ? Code.previous(first) : first;
    if (Code.previous(start) instanceof JumpInsnNode test && test.getOpcode() == IFNONNULL) {
      Code.replace(method, test, Code.pop(1), new JumpInsnNode(GOTO, test.label));
      return;
    }
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof JumpInsnNode test
          && test.getOpcode() == IFNULL
          && Code.next(test.label).equals(start)) {
        Code.replace(method, test, Code.pop(1));
      }
    }
  }
}
