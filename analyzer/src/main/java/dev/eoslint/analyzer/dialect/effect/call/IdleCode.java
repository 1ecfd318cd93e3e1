package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Shows from its syntax that code only observes, as advice for logs and metrics does. */
public record IdleCode(HarmlessLibraries libraries) {

  /** Returns whether {@code method} and what it calls do no work outside the process. */
  public boolean isIdle(MethodSymbol method) {
    return isIdle(method, new HashSet<>());
  }

  /** Returns whether {@code type} has methods of this name, and all of them are idle. */
  public boolean isIdle(TypeSymbol type, String name) {
    List<MethodSymbol> methods = methodsNamed(name, type);
    Set<MethodSymbol> seen = new HashSet<>();
    return !methods.isEmpty() && methods.stream().allMatch(method -> isIdle(method, seen));
  }

  /** Returns whether a lambda or method reference that is written in {@code in} does no work. */
  public boolean isIdleFunction(Expression function, MethodSymbol in) {
    Set<MethodSymbol> seen = new HashSet<>();
    if (function instanceof Expression.MethodReference reference) {
      Stream<JavaType> receivers =
          reference.scope() instanceof Expression.TypeExpression written
              ? typesOf(written.type().name(), in)
              : receiversOf(reference, Optional.of(reference.scope()), in);
      return reference.name().equals("new")
          || receivers.allMatch(type -> isIdle(type, reference.name(), seen));
    }
    return Syntax.partsOf(function).stream()
        .allMatch(part -> !(part instanceof Expression.Call call) || isIdle(call, in, seen));
  }

  private boolean isIdle(MethodSymbol method, Set<MethodSymbol> seen) {
    return !seen.add(method)
        || (method.declaration().body().isPresent()
            && CallStack.partsOf(method, Expression.Call.class)
                .allMatch(call -> isIdle(call, method, seen)));
  }

  private boolean isIdle(Expression.Call call, MethodSymbol in, Set<MethodSymbol> seen) {
    // A chain is judged by its first link, but this one can hand out any client.
    return !call.name().equals("getBean")
        && receiversOf(call, call.scope(), in).allMatch(type -> isIdle(type, call.name(), seen));
  }

  /** A chain of calls is judged by its first link. */
  private static Stream<JavaType> receiversOf(
      Expression call, Optional<Expression> scope, MethodSymbol in) {
    return CallStack.isOnSelf(call)
        ? Stream.iterate(
                Optional.of(in.owner()),
                Optional::isPresent,
                type -> type.flatMap(TypeSymbol::outer))
            .map(type -> JavaType.of(type.orElseThrow()))
        : scope.flatMap(Expression::variableName).stream().flatMap(name -> typesOf(name, in));
  }

  private boolean isIdle(JavaType type, String name, Set<MethodSymbol> seen) {
    if (type.symbol().isEmpty()) {
      return LibraryName.ADVICE_CONTEXT_TYPE.matches(type.name())
          || type.simpleName().endsWith("JoinPoint")
          || (type.is("java.lang.reflect.Method") && !name.equals("invoke"))
          || (libraries.contains(type.name()) && !Guess.FOLLOWED_CLIENT_TYPE.matches(type.name()));
    }
    TypeSymbol symbol = type.symbol().get();
    if (symbol.declaration().kind() == TypeDeclaration.Kind.ANNOTATION) {
      return true;
    }
    List<MethodSymbol> methods = methodsNamed(name, symbol);
    return methods.isEmpty()
        ? name.startsWith("get") || symbol.superTypeNames().stream().allMatch(libraries::contains)
        : methods.stream().allMatch(method -> isIdle(method, seen));
  }

  private static List<MethodSymbol> methodsNamed(String name, TypeSymbol type) {
    return type.lineage().stream()
        .flatMap(TypeSymbol::declaredMethods)
        .filter(method -> method.declaration().name().equals(name))
        .toList();
  }

  /** Returns the declared types of the variables of this name, or else the type of this name. */
  private static Stream<JavaType> typesOf(String name, MethodSymbol in) {
    TypeSymbol owner = in.owner();
    Stream<JavaType> locals =
        Stream.concat(in.declaration().parameters().stream(), CallStack.partsOf(in, Variable.class))
            .filter(variable -> variable.name().equals(name) && !variable.type().isInferred())
            .map(variable -> owner.resolve(variable.type()));
    return Stream.concat(
        locals,
        owner
            .fieldInScope(name)
            .map(field -> field.type())
            .or(() -> owner.resolveName(name))
            .stream());
  }
}
