package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.spring.AddedProfiles;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the profiles that code activates.
 *
 * <p>Source: {@code SpringApplication} and {@code SpringApplicationBuilder} of Spring Boot.
 */
record ProfileCalls(JavaProject project) {
  private static final String SETTER = "setAdditionalProfiles";
  private static final String BUILDER = "SpringApplicationBuilder";

  /**
   * Returns what the code adds to the profiles of its deployment; nothing if it may replace them,
   * or gives several contexts their own.
   */
  Optional<AddedProfiles> added() {
    if (project.mentions("addActiveProfile(", "setActiveProfiles(")) {
      return Optional.empty();
    } else if (!project.mentions(SETTER + "(", ".profiles(")) {
      return Optional.of(AddedProfiles.NONE);
    }
    List<MethodSymbol> callers =
        Stream.of(SETTER, BUILDER)
            .flatMap(project::typesMentioning)
            .distinct()
            .flatMap(type -> type.declaredMethods(any -> true))
            .filter(method -> callsIn(method).findAny().isPresent())
            .toList();
    if (callers.isEmpty()) {
      return Optional.of(AddedProfiles.NONE).filter(none -> !project.mentions(SETTER + "("));
    }
    return callers.size() == 1 && startsOneContext()
        ? Optional.of(addedBy(callers.get(0)))
        : Optional.empty();
  }

  /** Returns whether the code has one application, and starts no further context. */
  private boolean startsOneContext() {
    return project.filesContaining("SpringBootApplication").size() <= 1
        && Stream.of("SpringApplication", BUILDER)
                .flatMap(project::typesMentioning)
                .distinct()
                .flatMap(type -> type.declaredMethods(any -> true))
                .flatMap(method -> method.find(Expression.Call.class))
                .filter(call -> Set.of("run", "child", "sibling", "parent").contains(call.name()))
                .count()
            <= 1;
  }

  private AddedProfiles addedBy(MethodSymbol method) {
    List<Expression.Call> calls = callsIn(method).toList();
    List<Optional<String>> arguments =
        calls.stream()
            .flatMap(call -> call.arguments().stream())
            .map(argument -> ConstantTexts.of(argument, method.owner()))
            .toList();
    List<String> names = arguments.stream().flatMap(Optional::stream).toList();
    boolean unnamed = names.size() < arguments.size();
    return calls.size() == 1 && runsAtEachStart(calls.get(0), method)
        ? new AddedProfiles(names, List.of(), unnamed)
        : new AddedProfiles(List.of(), names, unnamed);
  }

  private static Stream<Expression.Call> callsIn(MethodSymbol method) {
    return method
        .find(Expression.Call.class)
        .filter(call ->
            call.name().equals(SETTER)
                || (call.name().equals("profiles") && !call.arguments().isEmpty()));
  }

  /**
   * Returns whether a call stands in {@code main} under no condition. A servlet container starts an
   * application without that method.
   */
  private boolean runsAtEachStart(Expression.Call call, MethodSymbol method) {
    return method.declaration().name().equals("main")
        && !project.mentions("SpringBootServletInitializer")
        && Stream.concat(
                method
                    .find(Statement.class)
                    .filter(each ->
                        !(each instanceof Statement.Block
                            || each instanceof Statement.ExpressionStatement
                            || each instanceof Statement.LocalVariables))
                    .map(Statement::site),
                method
                    .find(Expression.class)
                    .filter(each ->
                        each instanceof Expression.Lambda || each instanceof Expression.Conditional)
                    .map(Expression::site))
            .noneMatch(site -> site.contains(call.site()));
  }
}
