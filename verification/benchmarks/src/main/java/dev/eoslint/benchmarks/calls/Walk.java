package dev.eoslint.benchmarks.calls;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.expr.Expression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows the calls of the listeners of one application to their writes and requests. */
final class Walk {
  private final Resolver resolver;
  private final Targets targets;
  private final Effects effects;
  private final IdentityHashMap<Node, List<Edge>> edges = new IdentityHashMap<>();

  /**
   * A write or request.
   *
   * @param path the methods that lead to it, from the listener on
   */
  record Reached(Call call, List<CallableDeclaration<?>> path) {}

  private record Edge(Call call, List<? extends CallableDeclaration<?>> targets) {}

  Walk(Hierarchy hierarchy) {
    this.resolver = new Resolver(hierarchy);
    this.targets = new Targets(hierarchy, resolver);
    this.effects = new Effects(hierarchy);
  }

  /**
   * Returns each effect once, with a shortest path.
   *
   * @param stops the methods that are not entered, and the calls that are not followed
   */
  List<Reached> from(List<CallableDeclaration<?>> listeners, Predicate<Node> stops) {
    List<Reached> reached = new ArrayList<>();
    Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<List<CallableDeclaration<?>>> paths = new ArrayDeque<>();
    listeners.forEach(listener -> paths.add(List.of(listener)));
    while (!paths.isEmpty()) {
      List<CallableDeclaration<?>> path = paths.remove();
      CallableDeclaration<?> method = path.get(path.size() - 1);
      if (!seen.add(method) || stops.test(method)) {
        continue;
      }
      for (Edge edge : edges.computeIfAbsent(method, this::edgesOf)) {
        if (stops.test(edge.call().syntax())) {
          continue;
        } else if (edge.targets().isEmpty()) {
          reached.add(new Reached(edge.call(), path));
        }
        for (CallableDeclaration<?> target : edge.targets()) {
          paths.add(
              Stream.<CallableDeclaration<?>>concat(path.stream(), Stream.of(target)).toList());
        }
      }
    }
    return reached;
  }

  private List<Edge> edgesOf(Node method) {
    return method.findAll(Expression.class).stream()
        .flatMap(each -> Call.of(each, resolver).stream())
        .map(call -> new Edge(call, targets.of(call).toList()))
        .filter(edge -> !edge.targets().isEmpty() || effects.include(edge.call()))
        .toList();
  }
}
