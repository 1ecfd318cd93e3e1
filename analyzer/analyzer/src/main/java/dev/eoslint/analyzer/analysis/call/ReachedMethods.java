package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.analysis.call.MethodSteps.Step;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The calls between the methods of one pipeline, as far as they lead to certain places. */
final class ReachedMethods {
  private final List<MethodSymbol> all;
  private final Map<Site, List<MethodSymbol>> callees = new HashMap<>();
  private final Map<MethodSymbol, List<MethodSymbol>> callers = new HashMap<>();
  private final Set<MethodSymbol> leading = new HashSet<>();

  ReachedMethods(List<Site> reached, MethodSteps steps, Set<Site> places) {
    this.all = reached.stream().flatMap(code -> steps.around(code).stream()).distinct().toList();
    Map<String, List<MethodSymbol>> byName =
        all.stream().collect(Collectors.groupingBy(ReachedMethods::nameOf));
    Deque<MethodSymbol> open = new ArrayDeque<>();
    for (MethodSymbol method : all) {
      for (Step step : steps.in(method)) {
        if (places.contains(step.site())) {
          open.add(method);
        }
        byName.getOrDefault(calledAt(step), List.of()).stream()
            .filter(callee -> !callee.equals(method) && step.code().mayCall(callee))
            .forEach(callee -> {
              callees.computeIfAbsent(step.site(), _ -> new ArrayList<>()).add(callee);
              callers.computeIfAbsent(callee, _ -> new ArrayList<>()).add(method);
            });
      }
    }
    while (!open.isEmpty()) {
      MethodSymbol next = open.remove();
      if (leading.add(next)) {
        open.addAll(callers.getOrDefault(next, List.of()));
      }
    }
  }

  private static String nameOf(MethodSymbol method) {
    return method.declaration().isConstructor() ? Method.CONSTRUCTOR : method.declaration().name();
  }

  private static String calledAt(Step step) {
    Expression code = step.code().expression();
    return code instanceof Expression.Creation ? Method.CONSTRUCTOR : code.methodName().orElse("");
  }

  /** Returns the methods that none of the others calls: the entry, and what a framework runs. */
  List<MethodSymbol> roots() {
    return all.stream().filter(it -> leading.contains(it) && !callers.containsKey(it)).toList();
  }

  /** Returns the methods that a step may enter on its way to a place. */
  List<MethodSymbol> enteredAt(Step step) {
    List<MethodSymbol> entered = callees.get(step.site());
    return entered == null ? List.of() : entered.stream().filter(leading::contains).toList();
  }
}
