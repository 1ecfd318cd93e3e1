package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.POP;

import dev.eoslint.analyzer.source.Reachable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Makes {@code runCatching} a {@code try} whose {@code catch} holds what happens to the failure.
 *
 * <p>The compiled code wraps the outcome in a {@code Result}, and the inlined {@code onFailure},
 * {@code getOrElse} or {@code fold} ask it later. The code up to the last question is copied into
 * the handler, so that each question has one answer in the copy and another in the original. A
 * {@code Result} that leaves the method is its value or its exception, and {@link LibraryCalls}
 * tests which.
 */
final class Results {
  private static final Set<String> QUESTIONS =
      Set.of("isFailure-impl", "isSuccess-impl", "exceptionOrNull-impl", "throwOnFailure");

  /** Each copy can hold further handlers, so the method could otherwise double again and again. */
  private static final int MOST_INSTRUCTIONS = 6000;

  private final MethodNode method;
  private final InstructionLines origins;
  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> successors = new HashMap<>();
  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> predecessors = new HashMap<>();

  private Results(MethodNode method, InstructionLines origins) {
    this.method = method;
    this.origins = origins;
  }

  /** Copies code into each handler. A later handler comes first, as an earlier one may copy it. */
  static void separate(MethodNode method, InstructionLines origins) {
    List<MethodInsnNode> calls = new ArrayList<>(Code.calls(method));
    Collections.reverse(calls);
    for (MethodInsnNode call : calls) {
      if (Code.isCall(call, "kotlin/ResultKt", "createFailure")
          && Code.isCall(Code.next(call), Constants.RESULT, "constructor-impl")
          && method.instructions.size() < MOST_INSTRUCTIONS) {
        new Results(method, origins).copyAfter(Code.next(call));
        Cleanup.decideBranches(method);
      }
    }
  }

  /** Replaces the questions whose answers are known. The branches on them are decided before. */
  static void answer(MethodNode method, InstructionLines origins) {
    if (Code.calls(method).stream().noneMatch(Results::isQuestion)) {
      return;
    }
    Map<AbstractInsnNode, Frame<BasicValue>> frames = Constants.in(method);
    for (MethodInsnNode call : Code.calls(method)) {
      Object result = Optional.ofNullable(frames.get(call)).flatMap(Constants::onTop).orElse(null);
      boolean failed = result == Constants.Reference.FAILURE;
      if (!isQuestion(call) || (!failed && result != Constants.Reference.SUCCESS)) {
        continue;
      }
      switch (call.name) {
        case "throwOnFailure" ->
            Code.replace(method, call, origins.like(call, new InsnNode(failed ? ATHROW : POP)));
        case "exceptionOrNull-impl" -> {
          if (!failed) {
            method.instructions.insert(call, Code.list(Code.pop(1), new InsnNode(ACONST_NULL)));
          }
          Code.remove(method, call);
        }
        default ->
            Code.replace(
                method,
                call,
                Code.pop(1),
                new InsnNode(failed == call.name.startsWith("isFailure") ? ICONST_1 : ICONST_0));
      }
    }
  }

  private static boolean isQuestion(AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call
        && call.owner.startsWith(Constants.RESULT)
        && QUESTIONS.contains(call.name);
  }

  private void copyAfter(AbstractInsnNode failure) {
    Set<AbstractInsnNode> region = regionAfter(failure);
    if (region.isEmpty()) {
      return;
    }
    Map<LabelNode, LabelNode> labels = Code.newLabels(method);
    labels.replaceAll((label, copy) -> region.contains(label) ? copy : label);
    InsnList copies = new InsnList();
    Map<AbstractInsnNode, AbstractInsnNode> copyOf = new HashMap<>();
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (region.contains(each)) {
        AbstractInsnNode copy = origins.like(each, each.clone(labels));
        copyOf.put(each, copy);
        copies.add(copy);
        AbstractInsnNode next = each.getNext();
        if (!region.contains(next) && successors.getOrDefault(each, Set.of()).contains(next)) {
          LabelNode back = new LabelNode();
          method.instructions.insert(each, back);
          copies.add(new JumpInsnNode(GOTO, back));
        }
      }
    }
    // At the end of the method, the copy is in no range of a handler or a variable by accident.
    method.instructions.add(copies);
    LabelNode start = new LabelNode();
    method.instructions.insertBefore(copyOf.get(failure.getNext()), start);
    copyRanges(copyOf, labels);
    method.instructions.insert(failure, new JumpInsnNode(GOTO, start));
  }

  /** Gives the copies the handlers and the names of variables that their originals have. */
  private void copyRanges(
      Map<AbstractInsnNode, AbstractInsnNode> copyOf, Map<LabelNode, LabelNode> labels) {
    for (TryCatchBlockNode block : List.copyOf(method.tryCatchBlocks)) {
      copyOfRange(block.start, block.end, copyOf)
          .ifPresent(range ->
              method.tryCatchBlocks.add(
                  new TryCatchBlockNode(
                      range.get(0), range.get(1), labels.get(block.handler), block.type)));
    }
    for (LocalVariableNode name : List.copyOf(method.localVariables)) {
      copyOfRange(name.start, name.end, copyOf)
          .ifPresent(range ->
              method.localVariables.add(
                  new LocalVariableNode(
                      name.name,
                      name.desc,
                      name.signature,
                      range.get(0),
                      range.get(1),
                      name.index)));
    }
  }

  private Optional<List<LabelNode>> copyOfRange(
      LabelNode from, LabelNode to, Map<AbstractInsnNode, AbstractInsnNode> copyOf) {
    List<AbstractInsnNode> inside =
        Stream.<AbstractInsnNode>iterate(
                from, each -> each != null && !each.equals(to), AbstractInsnNode::getNext)
            .flatMap(each -> Stream.ofNullable(copyOf.get(each)))
            .toList();
    if (inside.isEmpty()) {
      return Optional.empty();
    }
    List<LabelNode> range = List.of(new LabelNode(), new LabelNode());
    method.instructions.insertBefore(inside.get(0), range.get(0));
    method.instructions.insert(inside.get(inside.size() - 1), range.get(1));
    return Optional.of(range);
  }

  /** Returns the instructions between a failure and the last use of an answer about it. */
  private Set<AbstractInsnNode> regionAfter(AbstractInsnNode failure) {
    Map<AbstractInsnNode, Frame<SourceValue>> frames = Code.frames(method, flowAnalyzer());
    Set<AbstractInsnNode> uses = new HashSet<>();
    Set<AbstractInsnNode> results = new HashSet<>();
    frames.forEach((each, frame) -> {
      boolean tests = each instanceof JumpInsnNode && each.getOpcode() != GOTO;
      if ((tests || isQuestion(each)) && Code.operand(frame, 0).insns.contains(failure)) {
        uses.add(each);
        results.addAll(Code.operand(frame, 0).insns);
      }
    });
    Set<AbstractInsnNode> region = reachable(Set.of(failure.getNext()), successors, results);
    region.retainAll(reachable(uses, predecessors, results));
    return region;
  }

  private static Set<AbstractInsnNode> reachable(
      Set<AbstractInsnNode> starts,
      Map<AbstractInsnNode, Set<AbstractInsnNode>> edges,
      Set<AbstractInsnNode> ends) {
    Set<AbstractInsnNode> found =
        Reachable.from(
            starts, each -> ends.contains(each) ? Set.of() : edges.getOrDefault(each, Set.of()));
    found.removeAll(ends);
    return found;
  }

  /** Records the edges, and takes a copy of a result and an answer about it for the result. */
  private Analyzer<SourceValue> flowAnalyzer() {
    SourceInterpreter sources =
        new SourceInterpreter(ASM9) {
          @Override
          public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
            return value;
          }

          @Override
          public SourceValue naryOperation(
              AbstractInsnNode instruction, List<? extends SourceValue> values) {
            return isQuestion(instruction)
                ? values.get(0)
                : super.naryOperation(instruction, values);
          }
        };
    return new Analyzer<>(sources) {
      @Override
      protected void newControlFlowEdge(int from, int to) {
        AbstractInsnNode first = method.instructions.get(from);
        AbstractInsnNode second = method.instructions.get(to);
        successors.computeIfAbsent(first, any -> new HashSet<>()).add(second);
        predecessors.computeIfAbsent(second, any -> new HashSet<>()).add(first);
      }

      @Override
      protected boolean newControlFlowExceptionEdge(int from, int to) {
        newControlFlowEdge(from, to);
        return true;
      }
    };
  }
}
