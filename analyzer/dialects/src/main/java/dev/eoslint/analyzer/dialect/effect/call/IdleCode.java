package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.engine.dispatch.AnonymousClasses;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shows from its syntax that code does no work outside the process, as advice for logs and metrics
 * does.
 *
 * @param queries the tables that tell which calls only read another system; empty if a read counts
 *     as work
 */
public record IdleCode(HarmlessLibraries libraries, Optional<Catalogue> queries) {
  private static final String GET_BEAN = "getBean";

  /** An abort discards what these have sent. */
  private static final Set<String> SENDERS =
      Set.of(
          "org.springframework.kafka.core.KafkaTemplate",
          "org.springframework.kafka.core.KafkaOperations");

  private static final Set<String> FUNCTIONS =
      Set.of("java.util.function.Supplier", "java.lang.Runnable");

  /** Creates a proof for which even a read is work, since its answer can decide what else runs. */
  public IdleCode(HarmlessLibraries libraries) {
    this(libraries, Optional.empty());
  }

  /**
   * Returns the proof that code changes no other system, although it may read one and send to
   * Kafka.
   */
  public IdleCode allowingReads(Catalogue catalogue) {
    return new IdleCode(libraries, Optional.of(catalogue));
  }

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
    return Syntax.partsOf(function).stream().allMatch(part -> isIdle(part, in.owner(), seen));
  }

  private boolean isIdle(MethodSymbol method, Set<MethodSymbol> seen) {
    if (!seen.add(method)) {
      return true;
    } else if (method.declaration().body().isEmpty()) {
      return areImplementationsIdle(method, seen);
    }
    return method.find(Expression.class).allMatch(part -> isIdle(part, method.owner(), seen));
  }

  private boolean isIdle(Expression code, TypeSymbol in, Set<MethodSymbol> seen) {
    if (code instanceof Expression.MethodReference reference) {
      return reference.name().equals("new")
          || callsIdleCode(new TypedExpression(code, in), reference.name(), seen);
    }
    if (!(code instanceof Expression.Call call) || call.name().equals(GET_BEAN)) {
      return true;
    } else if (call.scope().filter(scope -> isBeanOfUnknownType(scope, in)).isPresent()
        || call.arguments().stream().anyMatch(argument -> isFunctionInField(argument, in))) {
      return false;
    }
    return call.scope().filter(scope -> isFunctionInVariable(scope, in)).isPresent()
        || callsIdleCode(new TypedExpression(code, in), call.name(), seen);
  }

  private boolean callsIdleCode(TypedExpression call, String name, Set<MethodSymbol> seen) {
    return receiversOf(call).allMatch(type -> isIdle(type, call, name, seen));
  }

  private boolean isIdle(JavaType type, TypedExpression call, String name, Set<MethodSymbol> seen) {
    if (queries.filter(tables -> QueryMethods.includes(type, name, tables)).isPresent()) {
      return true;
    } else if (type.symbol().isEmpty()) {
      return LibraryName.ADVICE_CONTEXT_TYPE.matches(type.name())
          || type.isVariable()
          || Guess.GENERATING_CALL.matches(type.simpleName() + "." + name)
          || (queries.isPresent() && SENDERS.contains(type.name()) && name.startsWith("send"))
          || type.simpleName().endsWith("JoinPoint")
          || (type.is("java.lang.reflect.Method") && !name.equals("invoke"))
          || (libraries.contains(type.name()) && !Guess.FOLLOWED_CLIENT_TYPE.matches(type.name()));
    }
    TypeSymbol symbol = type.symbol().get();
    if (symbol.declaration().kind() == TypeDeclaration.Kind.ANNOTATION) {
      return true;
    }
    List<MethodSymbol> methods = call.calleesOn(symbol);
    return methods.isEmpty()
        ? name.startsWith("get") || symbol.superTypeNames().stream().allMatch(libraries::contains)
        : methods.stream().allMatch(method -> isIdle(method, seen));
  }

  /**
   * Returns whether classes implement an abstract method, and it is idle in each. A lambda may
   * implement an interface too.
   */
  private boolean areImplementationsIdle(MethodSymbol declared, Set<MethodSymbol> seen) {
    TypeSymbol owner = declared.owner();
    String name = declared.declaration().name();
    List<MethodSymbol> bodies =
        Stream.concat(
                owner.project().subtypesOf(owner),
                new AnonymousClasses(owner.project()).extending(owner))
            .flatMap(type -> methodsNamed(name, type).stream())
            .filter(method -> method.declaration().body().isPresent())
            .toList();
    return !bodies.isEmpty()
        && owner.declaration().annotation("FunctionalInterface").isEmpty()
        && bodies.stream().allMatch(method -> isIdle(method, seen));
  }

  /**
   * Returns whether it is a function in a parameter or local variable, whose code is judged where
   * it is written.
   */
  private static boolean isFunctionInVariable(Expression value, TypeSymbol in) {
    TypedExpression typed = new TypedExpression(value, in);
    return typed.local().isPresent()
        && typed.likelyType().filter(type -> FUNCTIONS.contains(type.name())).isPresent();
  }

  private static boolean isFunctionInField(Expression value, TypeSymbol in) {
    return value.variableName().isPresent()
        && new TypedExpression(value, in)
            .field()
            .filter(field -> FUNCTIONS.contains(field.type().name()))
            .isPresent();
  }

  /**
   * Returns the types that a call may be made on; none for a later link of a library's chain, which
   * is judged by its first.
   */
  private Stream<JavaType> receiversOf(TypedExpression call) {
    TypeSymbol in = call.in();
    if (CallStack.isOnSelf(call.expression())) {
      // A static import leads out of the classes around the call.
      return Stream.concat(in.enclosing(), call.callees().stream().map(MethodSymbol::owner))
          .map(JavaType::of);
    }
    return call
        .receiver()
        .flatMap(
            receiver ->
                receiver
                    .likelyType()
                    .or(() -> classAskedBy(receiver.expression(), in))
                    .or(() -> viewGivenBy(receiver.expression(), in)))
        .stream();
  }

  /**
   * Returns whether the receiver is a {@code getBean} without a class, and so may be any client.
   */
  private static boolean isBeanOfUnknownType(Expression receiver, TypeSymbol in) {
    return receiver instanceof Expression.Call call
        && call.name().equals(GET_BEAN)
        && classAskedBy(call, in).isEmpty();
  }

  /** Returns the class that a call such as {@code unwrap(Session.class)} asks for. */
  private static Optional<JavaType> classAskedBy(Expression receiver, TypeSymbol in) {
    return receiver.arguments().stream()
        .flatMap(
            argument ->
                argument instanceof Expression.ClassLiteral asked
                    ? Stream.of(in.resolve(asked.type()))
                    : Stream.empty())
        .findFirst();
  }

  /** Returns the type of a view of a store, such as that of {@code redis.opsForValue()}. */
  private Optional<JavaType> viewGivenBy(Expression receiver, TypeSymbol in) {
    return receiver instanceof Expression.Call call && queries.isPresent()
        ? call.scope()
            .flatMap(client -> new TypedExpression(client, in).likelyType())
            .flatMap(client -> QueryMethods.viewOf(client, call.name(), queries.get()))
        : Optional.empty();
  }

  private static List<MethodSymbol> methodsNamed(String name, TypeSymbol type) {
    return type.allMethods().filter(method -> method.declaration().name().equals(name)).toList();
  }
}
