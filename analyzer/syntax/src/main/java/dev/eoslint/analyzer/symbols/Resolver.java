package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says which variable a name means, which type an expression is declared to have, which methods a
 * call may mean, and what assigns a variable. It reads declarations and runs nothing. Ask it
 * through {@link TypedExpression}.
 *
 * <p>An answer is that of the compiler, or is marked as incomplete.
 */
final class Resolver {
  /** Bounds chains of calls, and broken code that declares a variable with itself. */
  private static final int MOST_STEPS = 30;

  /** The methods that every class or enum inherits, whatever it declares. */
  private static final Set<String> INHERITED = ApiTables.names("inherited-methods");

  private static final Set<String> COLLECTIONS =
      Set.of("java.util.List", "java.util.Set", "java.util.Collection", "java.lang.Iterable");

  private final Scopes scopes = new Scopes();
  private final Map<FieldSymbol, Resolution<TypedExpression>> fieldAssignments = new HashMap<>();

  Optional<LocalSymbol> localOf(TypedExpression code) {
    return code.expression() instanceof Expression.Name name
        ? scopes.symbolOf(name, code.in())
        : Optional.empty();
  }

  List<LocalSymbol> localsOf(MethodSymbol method) {
    return scopes.localsOf(method);
  }

  Resolution<VariableSymbol> variableOf(TypedExpression code) {
    return variableOf(code, 0);
  }

  Resolution<JavaType> typeOf(TypedExpression code) {
    return typeOf(code, 0);
  }

  Resolution<MethodSymbol> calleesOf(TypedExpression code) {
    Expression expression = code.expression();
    if (expression instanceof Expression.Call call) {
      return calleesOf(code, call, call.scope().map(scope -> typeOf(code.part(scope), 1)), 0);
    } else if (expression instanceof Expression.Creation made) {
      List<MethodSymbol> constructors =
          classAround(code).resolve(made.type()).symbol().stream()
              .flatMap(type ->
                  type.declaredMethods(
                      each -> each.isConstructor() && each.accepts(made.arguments().size())))
              .toList();
      return new Resolution<>(
          narrowed(constructors, code, made.arguments(), 0), !constructors.isEmpty());
    } else if (expression instanceof Expression.MethodReference reference) {
      return new Resolution<>(
          typeOf(code.part(reference.scope())).stream()
              .flatMap(type -> type.symbol().stream())
              .flatMap(type -> code.calleesOn(type).stream())
              .toList(),
          false);
    }
    return Resolution.unknown();
  }

  Resolution<TypedExpression> assignmentsTo(VariableSymbol variable) {
    return variable instanceof FieldSymbol field
        ? fieldAssignments.computeIfAbsent(field, Resolver::findAssignments)
        : new Resolution<>(((LocalSymbol) variable).writes, true);
  }

  /**
   * Searches the field's file, and the other files that may assign it. A framework can fill one
   * that has an annotation.
   */
  private static Resolution<TypedExpression> findAssignments(FieldSymbol field) {
    Variable declared = field.declaration();
    TypeSymbol owner = field.owner();
    boolean confined = declared.isFinal() || declared.modifiers().contains("private");
    boolean injected = !declared.isFinal() && !declared.annotations().isEmpty();
    Stream<TypedExpression> near =
        owner.file().types().stream()
            .flatMap(type ->
                TreeWalk.find(Expression.class, type)
                    .map(code ->
                        new TypedExpression(code, owner.project().topLevel(owner.file(), type))));
    List<SourceFile> others =
        confined || injected
            ? List.of()
            : owner.filesThatMayUse(declared.name(), declared.modifiers()).stream()
                .filter(file -> !file.path().equals(owner.file().path()))
                .toList();
    return new Resolution<>(
        Stream.concat(near, owner.project().codeIn(others))
            .filter(code -> code.assigned().filter(target -> target.mayName(field)).isPresent())
            .toList(),
        confined && !injected);
  }

  private Resolution<VariableSymbol> variableOf(TypedExpression code, int steps) {
    if (code.expression() instanceof Expression.Select select) {
      Resolution<JavaType> holder = typeOf(code.part(select.scope()), steps + 1);
      return Resolution.of(
          holder
              .first()
              .filter(type -> type.arrayDepth() == 0)
              .flatMap(JavaType::symbol)
              .flatMap(type -> type.field(select.name())),
          holder.complete());
    } else if (code.expression() instanceof Expression.Name name) {
      return Resolution.of(
          localOf(code)
              .<VariableSymbol>map(local -> local)
              .or(() ->
                  classAround(code)
                      .ownersOf(name.identifier())
                      .flatMap(type -> type.field(name.identifier()).stream())
                      .findFirst()),
          true);
    }
    return Resolution.unknown();
  }

  /** Takes the type of the call's receiver, if it has one. */
  private Resolution<MethodSymbol> calleesOf(
      TypedExpression code,
      Expression.Call call,
      Optional<Resolution<JavaType>> receiver,
      int steps) {
    Stream<TypeSymbol> owners =
        receiver
            .map(known ->
                known.stream()
                    .filter(type -> type.arrayDepth() == 0)
                    .flatMap(type -> type.symbol().stream()))
            .orElseGet(() -> classAround(code).ownersOf(call.name()));
    boolean complete =
        receiver.map(Resolution::complete).orElse(true) && !INHERITED.contains(call.name());
    for (Iterator<TypeSymbol> next = owners.iterator(); next.hasNext(); ) {
      TypeSymbol owner = next.next();
      List<MethodSymbol> candidates = owner.methods(call.name(), call.arguments().size());
      complete &= owner.allSuperTypes().allMatch(parent -> parent.symbol().isPresent());
      if (!candidates.isEmpty()) {
        return new Resolution<>(narrowed(candidates, code, call.arguments(), steps), complete);
      }
    }
    return Resolution.unknown();
  }

  private List<MethodSymbol> narrowed(
      List<MethodSymbol> candidates, TypedExpression call, List<Expression> arguments, int steps) {
    return Overloads.among(
        candidates,
        () ->
            arguments.stream()
                .map(each -> typeOf(call.part(each), steps + 1))
                .map(type -> type.first().filter(any -> type.complete()))
                .toList());
  }

  private Resolution<JavaType> typeOf(TypedExpression code, int steps) {
    Resolution<JavaType> type = declaredType(code, steps);
    return type.complete() && !isResolved(type.found().get(0))
        ? Resolution.of(type.first(), false)
        : type;
  }

  /** Returns whether a type is primitive, has its package in its name, or is in the sources. */
  private static boolean isResolved(JavaType type) {
    return (!type.name().isEmpty() && Character.isLowerCase(type.name().charAt(0)))
        || type.symbol().isPresent();
  }

  private Resolution<JavaType> declaredType(TypedExpression code, int steps) {
    Expression expression = code.expression();
    if (steps > MOST_STEPS) {
      return Resolution.unknown();
    } else if (expression instanceof Expression.Call call) {
      return resultOf(code, call, steps);
    } else if (expression instanceof Expression.ArrayAccess element) {
      Resolution<JavaType> array = typeOf(code.part(element.array()), steps + 1);
      return Resolution.of(
          array.first().filter(type -> type.arrayDepth() > 0).flatMap(JavaType::elementType),
          array.complete());
    } else if (expression.lastName().isEmpty()) {
      return Resolution.of(writtenType(code), true);
    }
    Resolution<VariableSymbol> variable = variableOf(code, steps);
    if (variable.first().orElse(null) instanceof LocalSymbol local
        && local.declaration().type().isInferred()) {
      return inferredType(local, steps + 1);
    }
    return variable
        .first()
        .map(VariableSymbol::type)
        .map(type -> Resolution.of(Optional.of(type), variable.complete()))
        .orElseGet(() -> namedType(code));
  }

  /**
   * Returns the type that a name means if it is no variable of the sources. It may still be a field
   * that a library declares.
   */
  private Resolution<JavaType> namedType(TypedExpression code) {
    Optional<JavaType> type =
        code.expression().dottedName().flatMap(classAround(code)::resolveName);
    return Resolution.of(type, type.flatMap(JavaType::symbol).isPresent());
  }

  private Optional<JavaType> writtenType(TypedExpression code) {
    Expression expression = code.expression();
    if (expression instanceof Expression.This self) {
      return self.qualifier()
          .map(classAround(code)::resolveName)
          .orElseGet(() -> Optional.of(JavaType.of(classAround(code))));
    } else if (expression instanceof Expression.Super parent && parent.qualifier().isEmpty()) {
      TypeSymbol own = classAround(code);
      return own.superTypes().stream().limit(own.declaration().extended().size()).findFirst();
    } else if (expression instanceof Expression.Cast cast) {
      return Optional.of(classAround(code).resolve(cast.type()));
    } else if (expression instanceof Expression.Creation made) {
      return Optional.of(classAround(code).resolve(made.type()));
    } else if (expression instanceof Expression.TypeExpression type) {
      return Optional.of(classAround(code).resolve(type.type()));
    }
    return expression instanceof Expression.Literal literal
            && literal.kind() == Expression.LiteralKind.STRING
        ? Optional.of(JavaType.library("java.lang.String"))
        : Optional.empty();
  }

  private Resolution<JavaType> inferredType(LocalSymbol local, int steps) {
    Optional<TypedExpression> iterable = local.iterable();
    if (iterable.isEmpty()) {
      return local.initializer().map(value -> typeOf(value, steps)).orElseGet(Resolution::unknown);
    }
    Resolution<JavaType> all = typeOf(iterable.get(), steps);
    Optional<JavaType> element =
        all.first()
            .filter(type -> type.arrayDepth() > 0 || COLLECTIONS.contains(type.name()))
            .flatMap(JavaType::elementType);
    return Resolution.of(element.filter(type -> !type.isVariable()), all.complete());
  }

  /**
   * Returns what the callees are declared to return. Without one, a map, a supplier or a pool is
   * guessed to hand out its last type argument.
   */
  private Resolution<JavaType> resultOf(TypedExpression code, Expression.Call call, int steps) {
    Optional<Resolution<JavaType>> receiver =
        call.scope().map(scope -> typeOf(code.part(scope), steps + 1));
    Resolution<MethodSymbol> callees = calleesOf(code, call, receiver, steps);
    List<JavaType> results = callees.stream().map(MethodSymbol::returnType).distinct().toList();
    if (!results.isEmpty() && !results.get(0).isVariable()) {
      return Resolution.of(Optional.of(results.get(0)), callees.complete() && results.size() == 1);
    }
    return Resolution.of(
        receiver
            .flatMap(Resolution::first)
            .filter(any -> takesOut(call.name()))
            .flatMap(holder -> holder.arguments().stream().reduce((earlier, later) -> later)),
        false);
  }

  private static boolean takesOut(String method) {
    return LibraryName.HOLDER_ACCESSOR.matches(method)
        || method.startsWith("borrow")
        || method.equals("acquire");
  }

  TypeSymbol classAround(TypedExpression code) {
    return scopes.classAround(code.expression().site(), code.in());
  }
}
