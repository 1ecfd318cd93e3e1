package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.SWAP;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Models structured concurrency: a block such as that of {@code runBlocking} ends only when the
 * coroutines that it has started in its own scope have ended, and fails if one of them does.
 */
final class Children {

  private static final String JOB = "kotlinx/coroutines/Job";
  private static final String LIST = "java/util/ArrayList";

  private Children() {}

  /** Collects the children in a list, and waits for them before each return. */
  static void awaitIn(MethodNode body, int scopeSlot) {
    Map<AbstractInsnNode, Frame<SourceValue>> frames =
        Code.frames(body, new Analyzer<>(new SourceInterpreter()));
    Contexts contexts = new Contexts(body);
    List<MethodInsnNode> starts =
        Code.calls(body).stream()
            .filter(call ->
                call.owner.equals(Contexts.BUILDERS)
                    && call.name.matches("(launch|async)(\\$default)?"))
            .filter(call -> isOn(call, scopeSlot, Objects.requireNonNull(frames.get(call))))
            .filter(call -> !contexts.hasJob(call))
            .toList();
    if (starts.isEmpty()) {
      return;
    }
    Map<AbstractInsnNode, Frame<SourceValue>> creations = Code.creations(body);
    int children = Code.newSlot(body, Type.getObjectType(LIST));
    body.instructions.insert(
        Code.list(
            new TypeInsnNode(NEW, LIST),
            new InsnNode(DUP),
            new MethodInsnNode(INVOKESPECIAL, LIST, "<init>", "()V"),
            new VarInsnNode(ASTORE, children)));
    for (MethodInsnNode start : starts) {
      if (contexts.keepsThread(start)) {
        start.name = start.name.replace("$default", "") + "_sameThread";
      }
      body.instructions.insert(
          start,
          Code.list(
              new InsnNode(DUP),
              new VarInsnNode(ALOAD, children),
              new InsnNode(SWAP),
              new MethodInsnNode(INVOKEVIRTUAL, LIST, "add", "(Ljava/lang/Object;)Z"),
              Code.pop(1)));
    }
    for (AbstractInsnNode each : Code.of(body)) {
      if (Code.isReturn(each)) {
        body.instructions.insertBefore(
            each,
            Code.list(
                new VarInsnNode(ALOAD, children),
                new MethodInsnNode(INVOKESTATIC, JOB, "awaitChildren", "(Ljava/util/List;)V")));
      } else if (each instanceof MethodInsnNode call
          && call.owner.equals(JOB)
          && call.name.equals("join")
          && !joinsOther(Objects.requireNonNull(creations.get(call)), starts)) {
        // The failure of a child cancels its parent, so this join does not return after one.
        call.name = "joinChild";
      }
    }
  }

  private static boolean joinsOther(Frame<SourceValue> join, List<MethodInsnNode> children) {
    return Code.operand(join, 1).insns.stream()
        .anyMatch(source ->
            source instanceof MethodInsnNode start
                && start.owner.equals(Contexts.BUILDERS)
                && !children.contains(start));
  }

  private static boolean isOn(MethodInsnNode call, int scopeSlot, Frame<SourceValue> frame) {
    return Code.operand(frame, Type.getArgumentCount(call.desc) - 1).insns.stream()
        .allMatch(source -> Code.loads(source, scopeSlot));
  }
}
