package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the record and batch interceptors of Spring Kafka that may change another system. Each is
 * taken to apply to all listeners.
 */
public record ContainerInterceptors(JavaProject project, IdleCode idleCode) {
  private static final List<String> TYPES = List.of("RecordInterceptor", "BatchInterceptor");
  private static final List<String> SETTERS =
      List.of("setRecordInterceptor", "setBatchInterceptor");
  private static final Set<String> CALLBACKS =
      Set.of(
          "intercept", "success", "failure", "afterRecord", "setupThreadState", "clearThreadState");

  /** Returns whether a container calls this method, and so runs its interceptors around it. */
  public static boolean mayApplyTo(Callee callee) {
    return callee.onMethod().stream()
        .map(mark -> mark.annotation().simpleName())
        .anyMatch(Set.of("KafkaListener", "KafkaListeners", "KafkaHandler")::contains);
  }

  /** Returns the place of each callback or function that is not idle. */
  public List<Site> find() {
    return Stream.concat(TYPES.stream(), SETTERS.stream())
        .flatMap(project::ownTypesMentioning)
        .distinct()
        .flatMap(type ->
            Stream.concat(
                type.withAnonymous().flatMap(this::workingCallbacks),
                functionsIn(type)
                    .filter(function -> !idleCode.isIdleFunction(function, type))
                    .map(Expression::site)))
        .distinct()
        .toList();
  }

  private Stream<Site> workingCallbacks(TypeSymbol type) {
    if (type.allSuperTypes().map(JavaType::simpleName).noneMatch(TYPES::contains)) {
      return Stream.empty();
    }
    return Stream.concat(Stream.of(type), project.subtypesOf(type))
        .flatMap(TypeSymbol::allMethods)
        .filter(method -> CALLBACKS.contains(method.declaration().name()))
        .filter(method -> method.declaration().body().isPresent() && !idleCode.isIdle(method))
        .map(method -> method.declaration().nameSite());
  }

  /** Returns the lambdas and method references that are returned, stored or set as one. */
  private static Stream<Expression> functionsIn(TypeSymbol type) {
    return Stream.of(
            type.declaredMethods(method -> !method.isConstructor())
                .filter(method -> TYPES.contains(method.returnType().simpleName()))
                .flatMap(method -> method.find(Statement.Return.class))
                .flatMap(returned -> returned.value().stream()),
            variablesIn(type)
                .filter(variable -> TYPES.contains(variable.type().simpleName()))
                .flatMap(variable -> variable.initialiser().stream()),
            type.find(Expression.Call.class)
                .filter(call -> SETTERS.contains(call.name()))
                .flatMap(call -> call.arguments().stream()))
        .flatMap(values -> values)
        .filter(Expression::isFunction);
  }

  private static Stream<Variable> variablesIn(TypeSymbol type) {
    return Stream.concat(
        type.declaredFields().map(field -> field.declaration()),
        type.declaredMethods()
            .flatMap(method -> method.locals().stream())
            .map(local -> local.declaration()));
  }
}
