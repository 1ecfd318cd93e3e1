package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.POP;

import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Moves each {@code new} next to its constructor call if statements lie between them, as for an
 * argument with {@code ?:} or a default. Java has no such order, so the decompiler could not write
 * it.
 */
final class Allocations {
  private Allocations() {}

  static void moveToConstructors(MethodNode method) {
    SourceInterpreter throughCopies =
        new SourceInterpreter(ASM9) {
          @Override
          public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
            return value;
          }
        };
    Map<AbstractInsnNode, Frame<SourceValue>> frames =
        Code.frames(method, new Analyzer<>(throughCopies));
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

  private static boolean hasStatements(AbstractInsnNode from, AbstractInsnNode to) {
    return Stream.iterate(from, each -> !each.equals(to) && each.getOpcode() != NOP, Code::next)
        .anyMatch(
            each ->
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
