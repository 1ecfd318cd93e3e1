package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;
import static org.objectweb.asm.Opcodes.RETURN;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;
import org.objectweb.asm.tree.analysis.Value;

/** Small questions and edits that the rewrites of a method's instructions share. */
final class Code {
  private Code() {}

  /** Returns the instructions without labels, in a list that later edits do not change. */
  static List<AbstractInsnNode> of(MethodNode method) {
    return Stream.of(method.instructions.toArray()).filter(each -> each.getOpcode() >= 0).toList();
  }

  static List<MethodInsnNode> calls(MethodNode method) {
    return of(method).stream()
        .filter(MethodInsnNode.class::isInstance)
        .map(MethodInsnNode.class::cast)
        .toList();
  }

  /**
   * Returns the instruction after one; past the end, or for one that was removed, a {@code nop}.
   */
  static AbstractInsnNode next(AbstractInsnNode instruction) {
    AbstractInsnNode next = instruction.getNext();
    while (next != null && next.getOpcode() < 0) {
      next = next.getNext();
    }
    return next == null ? new InsnNode(NOP) : next;
  }

  /** Returns the instruction before one; before the start, a {@code nop}. */
  static AbstractInsnNode previous(AbstractInsnNode instruction) {
    AbstractInsnNode previous = instruction.getPrevious();
    while (previous != null && previous.getOpcode() < 0) {
      previous = previous.getPrevious();
    }
    return previous == null ? new InsnNode(NOP) : previous;
  }

  static boolean isCall(AbstractInsnNode instruction, String owner, String name) {
    return instruction instanceof MethodInsnNode call
        && call.owner.equals(owner)
        && call.name.equals(name);
  }

  static boolean isLoad(AbstractInsnNode instruction) {
    return instruction.getOpcode() >= ILOAD && instruction.getOpcode() <= ALOAD;
  }

  static boolean isStore(AbstractInsnNode instruction) {
    return instruction.getOpcode() >= ISTORE && instruction.getOpcode() <= ASTORE;
  }

  static boolean isReturn(AbstractInsnNode instruction) {
    return instruction.getOpcode() >= IRETURN && instruction.getOpcode() <= RETURN;
  }

  static boolean loads(AbstractInsnNode instruction, int slot) {
    return isLoad(instruction) && ((VarInsnNode) instruction).var == slot;
  }

  static VarInsnNode load(Type type, int slot) {
    return new VarInsnNode(type.getOpcode(ILOAD), slot);
  }

  static VarInsnNode store(Type type, int slot) {
    return new VarInsnNode(type.getOpcode(ISTORE), slot);
  }

  static InsnNode pop(int size) {
    return new InsnNode(size == 2 ? POP2 : POP);
  }

  /** Returns a slot that no other variable of the method uses. */
  static int newSlot(MethodNode method, Type type) {
    method.maxLocals += type.getSize();
    return method.maxLocals - type.getSize();
  }

  static InsnList list(AbstractInsnNode... instructions) {
    InsnList list = new InsnList();
    Stream.of(instructions).forEach(list::add);
    return list;
  }

  static void replace(MethodNode method, AbstractInsnNode old, AbstractInsnNode... others) {
    method.instructions.insert(old, list(others));
    method.instructions.remove(old);
  }

  static void remove(MethodNode method, AbstractInsnNode... instructions) {
    Stream.of(instructions).forEach(method.instructions::remove);
  }

  /** Returns where an instruction can jump. */
  static List<LabelNode> targetsOf(AbstractInsnNode instruction) {
    if (instruction instanceof JumpInsnNode jump) {
      return List.of(jump.label);
    } else if (instruction instanceof TableSwitchInsnNode table) {
      return Stream.concat(table.labels.stream(), Stream.of(table.dflt)).toList();
    }
    return instruction instanceof LookupSwitchInsnNode lookup
        ? Stream.concat(lookup.labels.stream(), Stream.of(lookup.dflt)).toList()
        : List.of();
  }

  /** Returns the instructions at which a jump arrives or an exception handler begins. */
  static Set<AbstractInsnNode> entries(MethodNode method) {
    return Stream.concat(
            of(method).stream().flatMap(each -> targetsOf(each).stream()),
            method.tryCatchBlocks.stream().map(block -> block.handler))
        .map(Code::next)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns a new label for each label of a method, for copies of its instructions. */
  static Map<LabelNode, LabelNode> newLabels(MethodNode method) {
    Map<LabelNode, LabelNode> labels = new HashMap<>();
    for (AbstractInsnNode each : method.instructions) {
      if (each instanceof LabelNode label) {
        labels.put(label, new LabelNode());
      }
    }
    return labels;
  }

  /** Returns the state before each instruction; {@code null} for one that is never reached. */
  static <V extends Value> Map<AbstractInsnNode, Frame<V>> frames(
      MethodNode method, Analyzer<V> analyzer) {
    try {
      Frame<V>[] frames = analyzer.analyzeAndComputeMaxs("java/lang/Object", method);
      Map<AbstractInsnNode, Frame<V>> reached = new HashMap<>();
      for (int index = 0; index < frames.length; index++) {
        if (frames[index] != null) {
          reached.put(method.instructions.get(index), frames[index]);
        }
      }
      return reached;
    } catch (AnalyzerException malformed) {
      throw new IllegalArgumentException(method.name + " is malformed", malformed);
    }
  }

  /** Returns the value that lies {@code depth} places below the top of the stack. */
  static <V extends Value> V operand(Frame<V> frame, int depth) {
    return frame.getStack(frame.getStackSize() - 1 - depth);
  }

  /**
   * Refuses a method that reads a variable before it has a value, as a rewrite has then misread it.
   */
  static void requireAssignedVariables(MethodNode method) {
    frames(method, new Analyzer<>(new BasicInterpreter()))
        .forEach((each, frame) -> {
          if (isLoad(each)
              && frame.getLocal(((VarInsnNode) each).var).equals(BasicValue.UNINITIALIZED_VALUE)) {
            throw new IllegalArgumentException(method.name + " reads a variable without a value");
          }
        });
  }

  /**
   * Like {@link #frames}, with the instructions that have made each value, however it was copied
   * since.
   */
  static Map<AbstractInsnNode, Frame<SourceValue>> creations(MethodNode method) {
    return frames(
        method,
        new Analyzer<>(
            new SourceInterpreter(ASM9) {
              @Override
              public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
                return value;
              }
            }));
  }
}
