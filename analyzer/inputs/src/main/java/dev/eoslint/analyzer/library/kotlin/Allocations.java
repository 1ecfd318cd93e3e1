package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.POP;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Rewrites the creation of objects. */
final class Allocations {
  private Allocations() {}

  /**
   * Removes the {@code new} of some classes, and has their constructor calls replaced by what makes
   * a value of the same arguments.
   */
  static void replaceConstructors(
      MethodNode method, Predicate<String> classes, Consumer<MethodInsnNode> replace) {
    Deque<AbstractInsnNode> allocations = new ArrayDeque<>();
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof TypeInsnNode created
          && created.getOpcode() == NEW
          && classes.test(created.desc)) {
        allocations.push(created);
      } else if (each instanceof MethodInsnNode call
          && call.name.equals("<init>")
          && classes.test(call.owner)) {
        AbstractInsnNode allocation = allocations.pop();
        Code.remove(method, Code.next(allocation), allocation);
        replace.accept(call);
      }
    }
  }

  /**
   * Moves each {@code new} next to its constructor call if statements lie between them, as for an
   * argument with {@code ?:} or a default. Java has no such order, so the decompiler could not
   * write it.
   */
  static void moveToConstructors(MethodNode method) {
    Map<AbstractInsnNode, Frame<SourceValue>> frames = Code.creations(method);
    for (MethodInsnNode call : Code.calls(method)) {
      Frame<SourceValue> frame = frames.get(call);
      if (frame == null || !call.name.equals("<init>")) {
        continue;
      }
      for (AbstractInsnNode source : Code.operand(frame, Type.getArgumentCount(call.desc)).insns) {
        if (source.getOpcode() == NEW
            && Code.next(source).getOpcode() == DUP
            && hasStatements(source, call)) {
          move(source, call, method);
        }
      }
    }
  }

  static boolean hasStatements(AbstractInsnNode from, AbstractInsnNode to) {
    return Stream.iterate(from, each -> !each.equals(to) && each.getOpcode() != NOP, Code::next)
        .anyMatch(each ->
            Code.isStore(each)
                || each.getOpcode() == POP
                || !Code.targetsOf(each).isEmpty()
                || (each instanceof MethodInsnNode call
                    && call.desc.endsWith("V")
                    && !call.name.equals("<init>")));
  }

  private static void move(AbstractInsnNode allocation, MethodInsnNode call, MethodNode method) {
    Code.remove(method, Code.next(allocation), allocation);
    InsnList code = Code.list(allocation, new InsnNode(DUP));
    for (Type parameter : Type.getArgumentTypes(call.desc)) {
      int slot = Code.newSlot(method, parameter);
      code.insert(Code.store(parameter, slot));
      code.add(Code.load(parameter, slot));
    }
    method.instructions.insertBefore(call, code);
  }
}
