package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the properties that the class which starts Spring Boot sets itself.
 *
 * <p>Source: "Externalized Configuration" in the reference of Spring Boot.
 */
record StartupProperties(JavaProject project) {
  private static final String BUILDER = "SpringApplicationBuilder";
  private static final String KAFKA_ARGUMENT = "--spring.kafka.";

  /**
   * Returns {@code variables} with an unknown value for each property that {@code
   * System.setProperty} names, and each of Kafka that is written as an argument of {@code run}.
   * Such a property overrides the files, but the call may come too late or under a condition.
   */
  Map<String, Value> over(Map<String, Value> variables) {
    if (!project.mentions("System.setProperty(", KAFKA_ARGUMENT)) {
      return variables;
    }
    Map<String, Value> all = new HashMap<>(variables);
    for (MethodSymbol method : methodsBeside("SpringApplication", BUILDER).toList()) {
      for (Expression.Call call : callsIn(method, "setProperty").toList()) {
        ConstantTexts.of(call.arguments().get(0), method.owner())
            .filter(
                name -> call.scope().flatMap(Expression::lastName).equals(Optional.of("System")))
            .ifPresent(name ->
                all.put(name, new Value.External(name, Optional.empty(), List.of(call.site()))));
      }
      for (Expression.Literal argument : argumentsIn(method).toList()) {
        String name = argument.text().substring("--".length()).split("=", 2)[0];
        all.put(name, new Value.External(name, Optional.empty(), List.of(argument.site())));
      }
    }
    return all;
  }

  /** Returns whether the builder's {@code properties} may add a default for Kafka. */
  boolean mayHaveDefaultsForKafka() {
    return project.mentions(BUILDER)
        && methodsBeside(BUILDER)
            .flatMap(method ->
                callsIn(method, "properties")
                    .flatMap(call -> call.arguments().stream())
                    .map(argument -> ConstantTexts.of(argument, method.owner())))
            .anyMatch(text -> text.map(known -> known.contains("kafka")).orElse(true));
  }

  /** Returns the arguments for Kafka in a method that calls {@code run}, also those in an array. */
  private static Stream<Expression.Literal> argumentsIn(MethodSymbol method) {
    return method
        .find(Expression.Literal.class)
        .filter(literal -> literal.text().startsWith(KAFKA_ARGUMENT))
        .filter(any -> callsIn(method, "run").findAny().isPresent());
  }

  private Stream<MethodSymbol> methodsBeside(String... launchers) {
    return Stream.of(launchers)
        .flatMap(project::typesMentioning)
        .distinct()
        .flatMap(type -> type.declaredMethods(any -> true));
  }

  private static Stream<Expression.Call> callsIn(MethodSymbol method, String name) {
    return method
        .find(Expression.Call.class)
        .filter(call -> call.name().equals(name) && !call.arguments().isEmpty());
  }
}
