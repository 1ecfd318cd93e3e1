package dev.eoslint.analyzer.engine.exception;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.CheckedCalls;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the checked exceptions that code can throw, from its syntax and declarations. */
public final class CheckedExceptions {

  /**
   * A checked exception.
   *
   * @param lineage its class and super classes, as {@link Exceptions#nameOf} names them
   */
  public record Checked(List<String> lineage) {
    public String name() {
      return lineage.get(0);
    }
  }

  private CheckedExceptions() {}

  /** Returns whether a checked exception can leave {@code method}. */
  public static boolean canLeave(MethodSymbol method) {
    return method.declaration().modifiers().contains(Method.THROWS) || isSneaky(method);
  }

  private static boolean isSneaky(MethodSymbol method) {
    return method.declaration().hasAnnotation("SneakyThrows");
  }

  /** Returns those that a method declares, or {@code Exception} if Lombok hides them. */
  public static List<Checked> declaredBy(MethodSymbol method) {
    if (isSneaky(method)) {
      return List.of(new Checked(Exceptions.lineage("Exception")));
    }
    return method.declaration().thrown().stream()
        .flatMap(name -> named(name, method.owner()).stream())
        .toList();
  }

  /** Returns the one that a call declares, or that an expression creates. */
  public static Optional<Checked> of(Expression code, MethodSymbol in) {
    return of(code, in, new HashSet<>());
  }

  private static Optional<Checked> of(Expression code, MethodSymbol in, Set<MethodSymbol> seen) {
    Optional<Checked> found = Optional.empty();
    if (code instanceof Expression.Creation creation) {
      JavaType type = in.owner().resolve(creation.type());
      found = ofType(type).or(() -> listed(type, Method.CONSTRUCTOR));
    } else if (code instanceof Expression.MethodReference reference) {
      found = createdBy(reference, in.owner());
    } else if (code instanceof Expression.Call call) {
      TypedExpression typed = in.part(call);
      found =
          typed.callees().stream()
              .flatMap(callee -> leaving(callee, seen).stream())
              .findFirst()
              .or(() -> receiverOf(typed, in.owner()).flatMap(type -> listed(type, call.name())));
    }
    return found.filter(exception -> isExpected(exception, in));
  }

  private static Optional<Checked> createdBy(
      Expression.MethodReference reference, TypeSymbol scope) {
    if (!Set.of("new", Method.CONSTRUCTOR).contains(reference.name())) {
      return Optional.empty();
    }
    return reference.scope() instanceof Expression.TypeExpression written
        ? ofType(scope.resolve(written.type()))
        : reference.scope().lastName().flatMap(name -> named(name, scope));
  }

  /**
   * Returns one that leaves a method. Code that only declares it and throws none does not count.
   */
  private static Optional<Checked> leaving(MethodSymbol method, Set<MethodSymbol> seen) {
    if (!canLeave(method) || !seen.add(method)) {
      return Optional.empty();
    }
    List<Checked> declared = declaredBy(method);
    if (method.declaration().body().isEmpty()) {
      return declared.stream().findFirst();
    }
    return method
        .find(Expression.class)
        .flatMap(code -> of(code, method, seen).stream())
        .filter(
            exception -> declared.stream().anyMatch(it -> exception.lineage().contains(it.name())))
        .findFirst();
  }

  /** Returns whether a method declares or catches it, as it must if the call was understood. */
  private static boolean isExpected(Checked exception, MethodSymbol method) {
    Stream<String> caught =
        method
            .find(Statement.Try.class)
            .flatMap(attempt -> attempt.handlers().stream())
            .flatMap(handler -> handler.types().stream())
            .map(type -> Exceptions.nameOf(method.owner().resolve(type).name()));
    return Stream.concat(declaredBy(method).stream().map(Checked::name), caught)
        .anyMatch(exception.lineage()::contains);
  }

  /** Returns the type of the last receiver in a chain of calls that has a known type. */
  private static Optional<JavaType> receiverOf(TypedExpression call, TypeSymbol scope) {
    return call.receiver()
        .flatMap(receiver ->
            receiver
                .likelyType()
                .or(() -> receiver.expression().variableName().flatMap(scope::resolveName))
                .or(() -> receiverOf(receiver, scope)));
  }

  private static Optional<Checked> listed(JavaType type, String method) {
    return CheckedCalls.exceptionOf(type.name(), method).map(Exceptions::lineage).map(Checked::new);
  }

  private static Optional<Checked> named(String written, TypeSymbol scope) {
    return ofType(scope.resolveName(written).orElseGet(() -> JavaType.library(written)));
  }

  /** A class of a library counts as unchecked unless a table or its jar shows otherwise. */
  private static Optional<Checked> ofType(JavaType type) {
    List<String> own =
        Stream.concat(
                Stream.of(type), type.declaration().stream().flatMap(TypeSymbol::allSuperTypes))
            .filter(each -> each.declaration().filter(TypeSymbol::isInterface).isEmpty())
            .map(each -> Exceptions.nameOf(each.name()))
            .filter(name -> !name.equals("Serializable") && !name.equals("Object"))
            .toList();
    if (own.isEmpty()) {
      return Optional.empty();
    }
    List<String> lineage =
        Stream.concat(own.stream(), Exceptions.lineage(own.get(own.size() - 1)).stream())
            .distinct()
            .toList();
    return lineage.contains(Exceptions.UNCHECKED) || lineage.contains("Error")
        ? Optional.empty()
        : Optional.of(new Checked(lineage));
  }
}
