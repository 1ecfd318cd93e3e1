package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.LateWork;
import dev.eoslint.analyzer.dialect.aop.Advices;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Foresees from the syntax whether a listener's code will give it a {@link FlowTrait} that is in
 * demand. Such a listener should skip no call, since its whole unit would then be analyzed again. A
 * wrong forecast costs time, and changes no finding.
 */
final class TraitForecast {

  private final Demand demand;
  private final List<Adviser> advisers;
  private final Map<MethodSymbol, Body> bodies = new HashMap<>();
  private final Map<MethodSymbol, List<MethodSymbol>> overrides = new HashMap<>();
  private final Deferred<Boolean> hasTransactions;
  private final Map<MethodSymbol, Boolean> gaveTrait = new HashMap<>();

  /** How many of the executions that have ended are in {@link #gaveTrait}. */
  private int tracesRead;

  /** Whether a method has a call that can give a trait in demand, and what it may call. */
  private record Body(boolean suspicious, List<MethodSymbol> callees) {}

  TraitForecast(Demand demand, List<Adviser> advisers, JavaProject project) {
    this.demand = demand;
    this.advisers = advisers;
    this.hasTransactions =
        new Deferred<>(() ->
            project.mentions(
                "TRANSACTIONAL_ID_CONFIG",
                "ransactionalId",
                "TransactionIdPrefix",
                "KafkaTransactionManager",
                "executeInTransaction"));
  }

  /**
   * Returns whether one of the methods, or any that they may lead to, seems to give a trait in
   * demand.
   *
   * @param earlier the executions that have ended, in order. A method that gave none of them a
   *     trait is cleared
   */
  boolean matters(List<MethodSymbol> running, List<Trace> earlier) {
    while (tracesRead < earlier.size()) {
      FlowTraits.byMethod(earlier.get(tracesRead++))
          .forEach((method, gives) -> gaveTrait.merge(method, gives, Boolean::logicalOr));
    }
    Set<MethodSymbol> reached = new LinkedHashSet<>(running);
    Deque<MethodSymbol> open = new ArrayDeque<>(reached);
    while (!open.isEmpty()) {
      MethodSymbol method = open.remove();
      Body body = bodies.computeIfAbsent(method, this::read);
      if ((body.suspicious() && gaveTrait.getOrDefault(method, true))
          || (wantsLateWork() && Advices.mayRunElsewhere(advisers, method))) {
        return true;
      }
      body.callees().stream().filter(reached::add).forEach(open::add);
    }
    return false;
  }

  private Body read(MethodSymbol method) {
    boolean suspicious = false;
    List<MethodSymbol> callees = new ArrayList<>();
    for (TypedExpression code : method.partsOf(Expression.class).toList()) {
      if (code.expression() instanceof Expression.Call
          || code.expression() instanceof Expression.MethodReference) {
        List<MethodSymbol> found = code.callees().found();
        found.forEach(callee ->
            callees.addAll(overrides.computeIfAbsent(callee, TraitForecast::withOverrides)));
        if (found.isEmpty() && code.expression() instanceof Expression.Call call) {
          suspicious |= wantsLateWork() && mayAcknowledgeEarly(call, method);
          suspicious |=
              mayGiveTrait(
                  code.receiver()
                      .flatMap(TypedExpression::likelyType)
                      .map(JavaType::name)
                      .orElse(""),
                  call.name());
        }
      }
    }
    return new Body(suspicious, callees);
  }

  /** Returns whether a library call may use kafka-clients or a transaction, or start late work. */
  private boolean mayGiveTrait(String type, String method) {
    return KafkaTypes.PRODUCER_TYPES.contains(type)
        || method.equals("executeInTransaction")
        || (method.equals("send")
            && type.startsWith("org.springframework.kafka.")
            && hasTransactions.get())
        || (wantsLateWork() && LateWork.mayStartAt(type, method, false));
  }

  /** Returns whether a call acknowledges a record, other than as the last act of a listener. */
  private static boolean mayAcknowledgeEarly(Expression.Call call, MethodSymbol method) {
    if (!FlowTraits.ACKNOWLEDGMENTS.contains(call.name())) {
      return false;
    }
    Statement last = method.declaration().body().orElseThrow().statements().getLast();
    return !(last instanceof Statement.ExpressionStatement && last.site().contains(call.site()))
        || method.declaration().annotations().isEmpty()
        || !FlowTraits.returnsNothing(method)
        || method.annotationsWithOwner().anyMatch(it -> it.simpleName().equals("Transactional"));
  }

  private boolean wantsLateWork() {
    return demand.traits().contains(FlowTrait.EARLY_COMMIT);
  }

  /** Returns a method and those that override it. */
  private static List<MethodSymbol> withOverrides(MethodSymbol method) {
    Method declared = method.declaration();
    Stream<TypeSymbol> heirs =
        declared.isStatic() || declared.isGenerated()
            ? Stream.empty()
            : method.owner().project().subtypesMentioning(method.owner(), declared.name());
    return Stream.concat(
            Stream.of(method),
            heirs.flatMap(
                type -> type.methods(declared.name(), declared.parameters().size()).stream()))
        .distinct()
        .toList();
  }
}
