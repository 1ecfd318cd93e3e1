package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.NEW;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Keeps the origin of each instruction while methods are rewritten.
 *
 * <p>The decompiler reports one line of Java for each line number of the class file. One line of
 * Kotlin often becomes several of Java, so each instruction gets a number of its own.
 */
final class InstructionLines {
  private static final int MOST_LINES = 0xFFFF;
  private static final int MOST_STEPS = 32;

  private final Map<AbstractInsnNode, Origin> origins = new HashMap<>();
  private final List<AbstractInsnNode> numbered = new ArrayList<>();
  private final Set<AbstractInsnNode> handlers = new HashSet<>();

  /** Takes the line numbers out of a class. */
  void takeFrom(ClassNode type, String ownFile) {
    SourceMap map = new SourceMap(type.sourceDebug);
    for (MethodNode method : type.methods) {
      Optional<Origin> current = Optional.empty();
      for (AbstractInsnNode each : method.instructions.toArray()) {
        if (each instanceof LineNumberNode number) {
          Optional<Origin> before = current;
          current = map.originOf(number.line, ownFile).or(() -> before);
          method.instructions.remove(each);
        } else if (each.getOpcode() >= 0) {
          current.ifPresent(origin -> origins.put(each, origin));
        }
      }
    }
  }

  /** Gives an instruction the origin of another, and returns it. */
  @CanIgnoreReturnValue
  <T extends AbstractInsnNode> T like(AbstractInsnNode original, T instruction) {
    Optional.ofNullable(origins.get(original))
        .ifPresent(origin -> origins.put(instruction, origin));
    return instruction;
  }

  void number(MethodNode method) {
    method.tryCatchBlocks.stream()
        .filter(block -> block.type != null)
        .forEach(block -> handlers.add(Code.next(block.handler)));
    AbstractInsnNode previous = null;
    for (AbstractInsnNode each : Code.of(method)) {
      if (previous != null && !origins.containsKey(each)) {
        like(previous, each);
      }
      previous = each;
      if (numbered.size() < MOST_LINES) {
        numbered.add(each);
        LabelNode start = new LabelNode();
        method.instructions.insertBefore(
            each, Code.list(start, new LineNumberNode(numbered.size(), start)));
      }
    }
  }

  /**
   * Returns the anchors in the order of the instructions.
   *
   * @param lines pairs of a line number of the class file and a line of the Java text
   */
  List<Anchor> anchors(int[] lines, LibraryCalls library) {
    Map<AbstractInsnNode, Integer> javaLines = new HashMap<>();
    for (int index = 0; index + 1 < lines.length; index += 2) {
      javaLines.put(numbered.get(lines[index] - 1), lines[index + 1]);
    }
    Set<Anchor> anchors = new LinkedHashSet<>();
    for (AbstractInsnNode instruction : numbered) {
      // The decompiler need not report a line for these, which stand with what runs next.
      boolean looksAhead = instruction.getOpcode() == NEW || handlers.contains(instruction);
      Optional<Integer> javaLine =
          Stream.iterate(instruction, InstructionLines::successor)
              .limit(looksAhead ? MOST_STEPS : 1)
              .flatMap(each -> Stream.ofNullable(javaLines.get(each)))
              .findFirst();
      Origin origin = origins.get(instruction);
      if (origin != null && javaLine.isPresent()) {
        wordsOf(instruction, library)
            .forEach(
                (java, kotlin) -> anchors.add(new Anchor(javaLine.get(), java, kotlin, origin)));
      }
    }
    return List.copyOf(anchors);
  }

  private static AbstractInsnNode successor(AbstractInsnNode instruction) {
    return Code.next(
        instruction instanceof JumpInsnNode jump && jump.getOpcode() == GOTO
            ? jump.label
            : instruction);
  }

  Optional<Origin> of(AbstractInsnNode instruction) {
    return Optional.ofNullable(origins.get(instruction));
  }

  /** Returns the words of Java that an instruction becomes, each with its word of Kotlin. */
  private static Map<String, String> wordsOf(AbstractInsnNode instruction, LibraryCalls library) {
    String word = "";
    if (instruction instanceof MethodInsnNode call) {
      if (call.owner.equals(LibraryCalls.OWNER)) {
        return library.wordsOf(call.name);
      }
      word = call.name.equals("<init>") ? "" : call.name;
    } else if (instruction instanceof TypeInsnNode created && created.getOpcode() == NEW) {
      word = created.desc.replaceFirst(".*[/$]", "");
    } else if (instruction instanceof FieldInsnNode field) {
      word = field.name;
    } else if (instruction instanceof LdcInsnNode constant
        && constant.cst instanceof String text
        && text.matches("[\\w.-]++")) {
      word = '"' + text + '"';
    }
    return Map.of(word, word);
  }
}
