package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.RETURN;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Inlines the methods that the compiler adds to a class: those that fill in default arguments, and
 * those that give lambdas and companions access to private members.
 */
record Helpers(Function<String, Optional<ClassNode>> classes, InstructionLines origins) {
  private static final String MARKER = "Lkotlin/jvm/internal/DefaultConstructorMarker;)V";

  /** A default value can call a function with defaults, which can be the first one again. */
  private static final int MOST_ROUNDS = 4;

  static boolean isHelper(String name, String descriptor) {
    return name.endsWith("$default")
        || name.startsWith("access$")
        || (name.equals("<init>") && descriptor.endsWith(MARKER));
  }

  void inlineInto(MethodNode method) {
    for (int round = 0; round < MOST_ROUNDS; round++) {
      for (MethodInsnNode call : Code.calls(method)) {
        helperAt(call).ifPresent(helper -> inline(helper, call, method));
      }
    }
  }

  private Optional<MethodNode> helperAt(MethodInsnNode call) {
    if (!isHelper(call.name, call.desc) || call.owner.matches("kotlinx?/.*")) {
      return Optional.empty();
    }
    return classes.apply(call.owner).stream()
        .flatMap(owner -> owner.methods.stream())
        .filter(method -> method.name.equals(call.name) && method.desc.equals(call.desc))
        .findFirst();
  }

  /** The object under construction stays on the stack, where the decompiler expects it. */
  private void inline(MethodNode helper, MethodInsnNode call, MethodNode into) {
    boolean constructs = helper.name.equals("<init>");
    int base = into.maxLocals;
    into.maxLocals += helper.maxLocals;
    InsnList code = new InsnList();
    int slot = constructs ? base + 1 : base;
    for (Type parameter : Type.getArgumentTypes(helper.desc)) {
      code.insert(Code.store(parameter, slot));
      slot += parameter.getSize();
    }
    Map<LabelNode, LabelNode> labels = Code.newLabels(helper);
    LabelNode end = new LabelNode();
    Map<AbstractInsnNode, Frame<BasicValue>> frames = Constants.in(helper);
    for (AbstractInsnNode each : helper.instructions) {
      if (each instanceof LineNumberNode || (constructs && Code.loads(each, 0))) {
        continue;
      }
      if (Code.isReturn(each)
          && each.getOpcode() != RETURN
          && frames.containsKey(each)
          && frames.get(each).getStackSize() == 2) {
        // Kotlin before 1.5 leaves the receiver of a static property below its value.
        Type result = Type.getReturnType(helper.desc);
        int kept = Code.newSlot(into, result);
        code.add(Code.list(Code.store(result, kept), Code.pop(1), Code.load(result, kept)));
      }
      AbstractInsnNode copy =
          Code.isReturn(each) ? new JumpInsnNode(GOTO, end) : each.clone(labels);
      if (copy instanceof VarInsnNode variable) {
        variable.var += base;
      } else if (copy instanceof IincInsnNode increment) {
        increment.var += base;
      }
      code.add(origins.like(call, copy));
    }
    code.add(end);
    into.tryCatchBlocks.addAll(
        0,
        helper.tryCatchBlocks.stream()
            .map(block ->
                new TryCatchBlockNode(
                    labels.get(block.start),
                    labels.get(block.end),
                    labels.get(block.handler),
                    block.type))
            .toList());
    into.instructions.insert(call, code);
    Code.remove(into, call);
  }
}
