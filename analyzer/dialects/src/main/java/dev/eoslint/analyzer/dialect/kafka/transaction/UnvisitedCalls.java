package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.query.UncalledMethods;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.facts.ProtocolSite;
import dev.eoslint.analyzer.facts.ProtocolSite.Timing;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ProducerCall.Kind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the protocol calls that no execution has made, such as {@code
 * tasks.add(producer::commitTransaction)}. That the interpreter has not run them does not prove
 * that they never run.
 */
public final class UnvisitedCalls {
  private static final List<Kind> STEPS =
      List.of(Kind.INITIALISE, Kind.BEGIN, Kind.COMMIT, Kind.ABORT);

  private UnvisitedCalls() {}

  /** Notes them, after all executions. */
  public static void note(JavaProject project, FactCollector facts) {
    Set<Site> visited = new HashSet<>();
    for (ProducerCallFact call : facts.seen(ProducerCallFact.class)) {
      if (STEPS.contains(call.kind())) {
        visited.add(call.site());
        call.path().stream().map(CallStep::site).forEach(visited::add);
      }
    }
    if (visited.isEmpty() && facts.producers().stream().allMatch(it -> it.identities().isEmpty())) {
      return;
    }
    project.matteringContaining(STEPS.stream().map(Kind::method).toList()).stream()
        .flatMap(file -> project.typesIn(file).stream())
        .forEach(type -> note(type, visited, facts));
  }

  private static void note(TypeSymbol type, Set<Site> visited, FactCollector facts) {
    List<Expression> all = type.find(Expression.class).toList();
    for (Expression code : all) {
      for (Kind kind : STEPS) {
        if (names(code, kind.method()) && !visited.contains(code.site()) && !isDead(code, type)) {
          boolean deferred =
              all.stream().anyMatch(it -> isFunction(it) && it.site().contains(code.site()));
          facts.see(
              new ProtocolSite(
                  code.site(),
                  kind,
                  Optional.empty(),
                  deferred ? Timing.DEFERRED : Timing.ON_DEMAND,
                  type));
        }
      }
    }
  }

  private static boolean isDead(Expression code, TypeSymbol type) {
    return Syntax.declaredAround(code.site(), type)
        .filter(method -> method.declaration().isPrivateHelper() && UncalledMethods.isOne(method))
        .isPresent();
  }

  /** A string can name the method for reflection. */
  private static boolean names(Expression code, String method) {
    return code.methodName().equals(Optional.of(method))
        || (code instanceof Expression.Literal literal && literal.text().equals(method));
  }

  private static boolean isFunction(Expression code) {
    return code.isFunction()
        || (code instanceof Expression.Creation creation && creation.body().isPresent());
  }
}
