package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shows from its syntax that code does no work outside the process, as advice for logs and metrics
 * does. A call on a receiver of unknown type may do any work.
 *
 * @param queries the tables that tell which calls only read another system; empty if a read counts
 *     as work
 */
public record IdleCode(HarmlessLibraries libraries, Optional<Catalogue> queries) {
  private static final Set<String> TASKS =
      Set.of("java.util.function.Supplier", "java.lang.Runnable");

  private static final List<LibraryMethod> RUNNING =
      List.of(
          LibraryMethod.FOR_EACH,
          LibraryMethod.MAPS,
          LibraryMethod.SUBMITS,
          LibraryMethod.STARTS_TASK,
          LibraryMethod.CALLS_BACK);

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
    return proof().isIdle(method);
  }

  /** Returns whether {@code type} has methods of this name, and all of them are idle. */
  public boolean isIdle(TypeSymbol type, String name) {
    List<MethodSymbol> methods = methodsNamed(name, type).toList();
    return !methods.isEmpty() && methods.stream().allMatch(proof()::isIdle);
  }

  /** Returns whether a lambda or method reference that is written in {@code in} does no work. */
  public boolean isIdleFunction(Expression function, TypeSymbol in) {
    return Syntax.partsOf(function).stream()
        .map(part -> new TypedExpression(part, in))
        .allMatch(proof()::isIdle);
  }

  private Proof proof() {
    IdleLibraryCalls library = new IdleLibraryCalls(libraries, queries);
    return new Proof(library, new PossibleTypes(library), new HashSet<>(), new HashSet<>());
  }

  private static Stream<MethodSymbol> methodsNamed(String name, TypeSymbol type) {
    return type.allMethods().filter(method -> method.declaration().name().equals(name));
  }

  /**
   * One walk through some code and all that it calls.
   *
   * @param dispatched the types and names whose implementations the walk has come to
   */
  private record Proof(
      IdleLibraryCalls library,
      PossibleTypes types,
      Set<MethodSymbol> seen,
      Set<Map.Entry<TypeSymbol, String>> dispatched) {

    boolean isIdle(MethodSymbol method) {
      if (!seen.add(method)) {
        return true;
      } else if (method.declaration().body().isEmpty()) {
        return areImplementationsIdle(method);
      }
      return !method.declaration().isUnreadable()
          && method.partsOf(Expression.class).allMatch(this::isIdle);
    }

    boolean isIdle(TypedExpression code) {
      if (code.expression() instanceof Expression.Creation made) {
        return areConstructorsIdle(code.in().resolve(made.type())) && areArgumentsIdle(code);
      }
      String name = code.expression().methodName().orElse(null);
      if (name == null || name.equals("getBean")) {
        return true;
      } else if (name.equals("new")) {
        return types.receiversOf(code).all(this::areConstructorsIdle);
      }
      return areArgumentsIdle(code)
          && (IdleLibraryCalls.isOfAnyObject(name)
              || code.receiver().filter(this::isTaskInView).isPresent()
              || types.receiversOf(code).all(type -> isIdleOn(type, code, name)));
    }

    private boolean isIdleOn(JavaType type, TypedExpression call, String name) {
      TypeSymbol own = type.symbol().orElse(null);
      if (own == null || own.declaration().kind() == TypeDeclaration.Kind.ANNOTATION) {
        return library.isIdle(type, name);
      } else if (library.isQuery(type, name)) {
        return true;
      }
      List<MethodSymbol> methods = call.calleesOn(own);
      if (methods.isEmpty()) {
        return (name.startsWith("get") && call.expression().arguments().isEmpty())
            || library.isIdle(type, name);
      }
      boolean exact =
          call.receiver().filter(it -> it.expression() instanceof Expression.Super).isPresent();
      return methods.stream()
          .allMatch(method ->
              isIdle(method)
                  && (exact
                      || method.declaration().isGenerated()
                      || own.runsOnly(method)
                      || !dispatched.add(Map.entry(own, name))
                      || implementations(own, name).allMatch(this::isIdle)));
    }

    private boolean areConstructorsIdle(JavaType type) {
      return type.symbol().stream()
          .flatMap(TypeSymbol::allMethods)
          .filter(method -> method.declaration().isConstructor())
          .allMatch(this::isIdle);
    }

    /**
     * Returns whether classes implement an abstract method, and it is idle in each. An annotation
     * on an interface says that a lambda or a framework may implement it too.
     */
    private boolean areImplementationsIdle(MethodSymbol declared) {
      TypeSymbol owner = declared.owner();
      List<MethodSymbol> bodies = implementations(owner, declared.declaration().name()).toList();
      return !bodies.isEmpty()
          && (!owner.isInterface() || owner.declaration().annotations().isEmpty())
          && bodies.stream().allMatch(this::isIdle);
    }

    private static Stream<MethodSymbol> implementations(TypeSymbol owner, String name) {
      return Stream.concat(
              owner.project().subtypesOf(owner), owner.project().anonymousSubtypesOf(owner))
          .flatMap(type -> methodsNamed(name, type))
          .filter(method -> method.declaration().body().isPresent());
    }

    /**
     * Returns whether each argument is data, or a function that is idle. One of unknown type counts
     * as data, unless the method is known to take a function.
     */
    private boolean areArgumentsIdle(TypedExpression call) {
      boolean runs =
          call.expression()
              .methodName()
              .filter(name -> RUNNING.stream().anyMatch(trait -> trait.has(name)))
              .isPresent();
      return call.arguments()
          .filter(argument -> !argument.expression().isFunction() && !isInView(argument))
          .map(types::of)
          .allMatch(given ->
              runs ? given.all(this::isIdleIfRun) : !given.any(type -> !isIdleIfRun(type)));
    }

    private boolean isIdleIfRun(JavaType type) {
      TypeSymbol own = type.symbol().orElse(null);
      if (own == null) {
        return !isFunction(type.name());
      }
      return own.superTypeNames().stream().noneMatch(Proof::isFunction)
          || (own.isConcreteClass()
              && own.allMethods().filter(Proof::isInstanceMethod).allMatch(this::isIdle));
    }

    private static boolean isInstanceMethod(MethodSymbol method) {
      Method declared = method.declaration();
      return !declared.isConstructor() && !declared.isStatic();
    }

    private static boolean isFunction(String type) {
      return type.startsWith("java.util.function.")
          || type.equals("java.lang.Runnable")
          || type.equals("java.util.concurrent.Callable");
    }

    private boolean isTaskInView(TypedExpression value) {
      return isInView(value) && types.of(value).all(type -> TASKS.contains(type.name()));
    }

    /**
     * Returns whether a variable gets its value from a caller or from a function that is written
     * there. That code is judged where it is written.
     */
    private static boolean isInView(TypedExpression value) {
      LocalSymbol local = value.local().orElse(null);
      return local != null
          && local.assignments().isNone()
          && (local.parameterOf().isPresent()
              || local.declaration().initialiser().filter(Expression::isFunction).isPresent());
    }
  }
}
