package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Static helpers for trees of {@link Op} nodes, the model checker's intermediate representation.
 * They list the children, descendants and reachable routines of a node, and build common nodes.
 */
final class OpTrees {
  private OpTrees() {}

  /** Returns the nodes directly inside of a node, without the bodies of routines. */
  static List<Op> of(Op op) {
    if (op instanceof Op.Unknown unknown) {
      return unknown.operands();
    } else if (op instanceof Op.Field field) {
      return List.of(field.owner());
    } else if (op instanceof Op.Assign assign) {
      return List.of(assign.target(), assign.value());
    } else if (op instanceof Op.Operator operator) {
      return List.of(operator.left(), operator.right());
    } else if (op instanceof Op.TypeTest test) {
      return List.of(test.operand());
    } else if (op instanceof Op.New creation) {
      return creation.arguments();
    } else if (op instanceof Op.Invoke invoke) {
      return with(invoke.receiver(), invoke.arguments());
    } else if (op instanceof Op.Call call) {
      return with(call.receiver(), call.arguments());
    }
    return ofStatement(op);
  }

  private static List<Op> ofStatement(Op op) {
    if (op instanceof Op.Block block) {
      return block.parts();
    } else if (op instanceof Op.If decision) {
      return List.of(decision.condition(), decision.then(), decision.otherwise());
    } else if (op instanceof Op.Loop loop) {
      return List.of(loop.condition(), loop.body(), loop.update());
    } else if (op instanceof Op.Each each) {
      return List.of(each.elements(), each.body());
    } else if (op instanceof Op.Labeled labeled) {
      return List.of(labeled.body());
    } else if (op instanceof Op.Exit exit) {
      return List.of(exit.value());
    } else if (op instanceof Op.Throw thrown) {
      return List.of(thrown.exception());
    } else if (op instanceof Op.Try attempt) {
      List<Op> parts = new ArrayList<>(List.of(attempt.body(), attempt.cleanup()));
      attempt.handlers().forEach(handler -> parts.add(handler.body()));
      return parts;
    }
    return List.of();
  }

  static List<Op> with(@Nullable Op first, List<Op> rest) {
    return Stream.concat(Stream.ofNullable(first), rest.stream()).toList();
  }

  /** Returns the routines that a node itself refers to. */
  static List<Routine> routines(Op op) {
    if (op instanceof Op.Function function) {
      return List.of(function.routine());
    } else if (op instanceof Op.New creation) {
      return List.of(creation.constructor());
    } else if (op instanceof Op.Invoke invoke) {
      return invoke.targets();
    } else if (op instanceof Op.Call call) {
      return Stream.concat(call.callbacks().stream(), recoveries(call.advice())).toList();
    }
    return List.of();
  }

  static Stream<Routine> recoveries(List<AroundAdvice> advice) {
    return advice.stream()
        .flatMap(each ->
            each instanceof AroundAdvice.Retry retry
                ? retry.recoveries().stream().map(AroundAdvice.Recovery::routine)
                : Stream.empty());
  }

  /** Returns a node and all nodes inside of it, without the bodies of routines. */
  static List<Op> within(Op op) {
    List<Op> all = new ArrayList<>(List.of(op));
    for (int index = 0; index < all.size(); index++) {
      all.addAll(of(all.get(index)));
    }
    return all;
  }

  static Stream<Step> stepOf(Op op) {
    return op instanceof Op.Call call ? Stream.ofNullable(call.step()) : Stream.empty();
  }

  /** Returns the nodes of each of the routines and of those that they lead to. */
  static Map<Routine, List<Op>> reachable(List<Routine> roots) {
    Map<Routine, List<Op>> nodes = new LinkedHashMap<>();
    Deque<Routine> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      Routine next = open.remove();
      if (!nodes.containsKey(next)) {
        List<Op> own = within(next.body());
        nodes.put(next, own);
        open.addAll(callees(next, own));
      }
    }
    return nodes;
  }

  static List<Routine> callees(Routine routine, List<Op> nodes) {
    return Stream.concat(
            recoveries(routine.advice()), nodes.stream().flatMap(op -> routines(op).stream()))
        .toList();
  }

  static Op block(List<Op> parts) {
    if (parts.isEmpty()) {
      return Op.NOTHING;
    }
    return parts.size() == 1 ? parts.get(0) : new Op.Block(List.copyOf(parts));
  }

  /** Returns the write that follows from the change of a managed entity. */
  static Op flush(Site site, String type, Op entity, Step write) {
    return new Op.Call(site, type, "flush", entity, List.of(), write, List.of(), false, List.of());
  }

  /** Returns a call of which nothing is known beyond what is written. */
  static Op.Call call(
      Site site, String type, String method, @Nullable Op receiver, List<Op> arguments) {
    return new Op.Call(site, type, method, receiver, arguments, null, List.of(), false, List.of());
  }
}
