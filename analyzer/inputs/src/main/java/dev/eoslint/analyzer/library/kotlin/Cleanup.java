package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DSTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IAND;
import static org.objectweb.asm.Opcodes.LSTORE;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Removes what inlining leaves behind, so that the decompiler finds the expressions and loops. */
final class Cleanup {
  /** Kotlin casts an argument to the type of its parameter, which hides the type that it has. */
  private static final Pattern WIDE_TYPE =
      Pattern.compile(
          "java/lang/(Iterable|CharSequence|Throwable|AutoCloseable)|java/util/(Collection|Map)|java/io/Closeable|kotlin/jvm/functions/.*|kotlin/coroutines/.*|kotlinx/coroutines/CoroutineScope");

  private final MethodNode method;

  private Cleanup(MethodNode method) {
    this.method = method;
  }

  static void decideBranches(MethodNode method) {
    boolean changed = true;
    while (changed) {
      changed = Branches.decide(method);
    }
  }

  static void simplify(MethodNode method) {
    decideBranches(method);
    Cleanup cleanup = new Cleanup(method);
    method.localVariables.removeIf(
        variable -> isGenerated(variable.name) || Branches.isEmpty(variable.start, variable.end));
    boolean changed = true;
    while (changed) {
      changed = cleanup.shorten() || cleanup.removeTemporaries();
    }
    method.tryCatchBlocks.removeIf(block -> Branches.isEmpty(block.start, block.end));
    method.localVariables.removeIf(variable -> Branches.isEmpty(variable.start, variable.end));
  }

  /**
   * The variables of inline functions end in {@code $iv}, and their receivers begin with {@code
   * $this}.
   */
  private static boolean isGenerated(String variable) {
    return variable.contains("$");
  }

  /** Simplifies single instructions and pairs. */
  private boolean shorten() {
    Set<AbstractInsnNode> entries = Code.entries(method);
    boolean changed = false;
    for (AbstractInsnNode each : Code.of(method)) {
      AbstractInsnNode before = Code.previous(each);
      boolean pops =
          (each.getOpcode() == POP || each.getOpcode() == POP2) && !entries.contains(each);
      if (isIdle(each)) {
        if (entries.contains(each)) {
          entries.add(Code.next(each));
        }
        Code.remove(method, each);
      } else if (pops && isPush(before)) {
        if (entries.contains(before)) {
          entries.add(Code.next(each));
        }
        Code.remove(method, before, each);
      } else if (pops
          && (before.getOpcode() == IAND || before.getOpcode() == CHECKCAST || isBoxing(before))) {
        Code.replace(method, before, new InsnNode(before.getOpcode() == IAND ? POP : NOP));
        return true;
      } else {
        continue;
      }
      changed = true;
    }
    return changed;
  }

  private static boolean isIdle(AbstractInsnNode instruction) {
    if (instruction instanceof JumpInsnNode jump) {
      return jump.getOpcode() == GOTO && Code.next(jump).equals(Code.next(jump.label));
    } else if (instruction instanceof TypeInsnNode cast && cast.getOpcode() == CHECKCAST) {
      boolean narrows =
          Code.previous(cast) instanceof MethodInsnNode call
              && call.desc.endsWith(")Ljava/lang/Object;");
      boolean ofNewObject =
          Code.previous(cast) instanceof MethodInsnNode call && call.name.equals("<init>");
      return ofNewObject || (!narrows && WIDE_TYPE.matcher(cast.desc).matches());
    }
    return instruction.getOpcode() == NOP;
  }

  private static boolean isBoxing(AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call
        && call.name.equals("valueOf")
        && call.desc.matches("\\([IZ]\\)Ljava/lang/(Integer|Boolean);");
  }

  private static boolean isPush(AbstractInsnNode instruction) {
    int opcode = instruction.getOpcode();
    return (opcode >= ACONST_NULL && opcode <= ALOAD)
        || opcode == DUP
        || opcode == DUP2
        || opcode == GETSTATIC;
  }

  /** Drops the unnamed variables that are never read, only copy another, or are read at once. */
  private boolean removeTemporaries() {
    Map<AbstractInsnNode, Frame<SourceValue>> frames =
        Code.frames(method, new Analyzer<>(new SourceInterpreter()));
    Set<AbstractInsnNode> entries = Code.entries(method);
    Map<AbstractInsnNode, List<AbstractInsnNode>> readers = new HashMap<>();
    List<VarInsnNode> stores = new ArrayList<>();
    for (AbstractInsnNode each : Code.of(method)) {
      if (Code.isStore(each) && !isNamed((VarInsnNode) each) && frames.containsKey(each)) {
        stores.add((VarInsnNode) each);
      }
      int slot =
          each instanceof IincInsnNode step
              ? step.var
              : Code.isLoad(each) ? ((VarInsnNode) each).var : -1;
      if (slot >= 0) {
        writers(slot, each, frames)
            .forEach(store -> readers.computeIfAbsent(store, any -> new ArrayList<>()).add(each));
      }
    }
    // Each kind of edit outdates what the others go by.
    return drop(stores, readers)
        || forwardCopies(stores, readers, frames)
        || keepOnStack(stores, readers, frames, entries);
  }

  private boolean drop(
      List<VarInsnNode> stores, Map<AbstractInsnNode, List<AbstractInsnNode>> readers) {
    List<VarInsnNode> unread =
        stores.stream().filter(store -> !readers.containsKey(store) && !catches(store)).toList();
    unread.forEach(store ->
        Code.replace(
            method,
            store,
            Code.pop(store.getOpcode() == LSTORE || store.getOpcode() == DSTORE ? 2 : 1)));
    return !unread.isEmpty();
  }

  private boolean forwardCopies(
      List<VarInsnNode> stores,
      Map<AbstractInsnNode, List<AbstractInsnNode>> readers,
      Map<AbstractInsnNode, Frame<SourceValue>> frames) {
    Set<AbstractInsnNode> edited = new HashSet<>();
    for (VarInsnNode store : stores) {
      Set<AbstractInsnNode> sources =
          Code.operand(Objects.requireNonNull(frames.get(store)), 0).insns;
      if (sources.size() != 1
          || !(sources.iterator().next() instanceof VarInsnNode source)
          || edited.contains(source)) {
        continue;
      }
      for (AbstractInsnNode reader : readers.getOrDefault(store, List.of())) {
        if (reader instanceof VarInsnNode load
            && load.var != source.var
            && !edited.contains(load)
            && writers(load.var, load, frames).equals(Set.of(store))
            && writers(source.var, source, frames).size() <= 1
            && writers(source.var, load, frames).equals(writers(source.var, source, frames))) {
          load.var = source.var;
          edited.add(load);
        }
      }
    }
    return !edited.isEmpty();
  }

  private boolean keepOnStack(
      List<VarInsnNode> stores,
      Map<AbstractInsnNode, List<AbstractInsnNode>> readers,
      Map<AbstractInsnNode, Frame<SourceValue>> frames,
      Set<AbstractInsnNode> entries) {
    // A value on the stack would be lost where a range of a handler begins or ends.
    method.tryCatchBlocks.forEach(
        block -> entries.addAll(List.of(Code.next(block.start), Code.next(block.end))));
    List<VarInsnNode> readAtOnce =
        stores.stream()
            .filter(store -> List.of(Code.next(store)).equals(readers.get(store)))
            .filter(store ->
                Code.isLoad(Code.next(store))
                    && !entries.contains(Code.next(store))
                    && !catches(store))
            .filter(store -> writers(store.var, Code.next(store), frames).size() == 1)
            .toList();
    readAtOnce.forEach(store -> Code.remove(method, Code.next(store), store));
    return !readAtOnce.isEmpty();
  }

  private static Set<AbstractInsnNode> writers(
      int slot, AbstractInsnNode at, Map<AbstractInsnNode, Frame<SourceValue>> frames) {
    Frame<SourceValue> frame = frames.get(at);
    return frame == null ? Set.of() : frame.getLocal(slot).insns;
  }

  private boolean catches(VarInsnNode store) {
    return method.tryCatchBlocks.stream().anyMatch(block -> Code.next(block.handler).equals(store));
  }

  private boolean isNamed(VarInsnNode store) {
    InsnList code = method.instructions;
    AbstractInsnNode next = Code.next(store);
    int position = next.getOpcode() == NOP ? code.size() : code.indexOf(next);
    return method.localVariables.stream()
        .anyMatch(variable ->
            variable.index == store.var
                && code.indexOf(variable.start) <= position
                && code.indexOf(store) < code.indexOf(variable.end));
  }
}
