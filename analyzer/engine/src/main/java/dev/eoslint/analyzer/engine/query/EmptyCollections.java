package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proves that a collection is empty: a running method has made it without elements, and has only
 * read it and handed it on to here. The heap cannot prove that, since a binder, a mapper or an
 * earlier record may fill a collection out of sight.
 */
public record EmptyCollections(Frame frame) {

  /** Broken code can declare a variable with itself. */
  private static final int MOST_STEPS = 30;

  private static final Set<String> VIEWS = Set.of("entrySet", "keySet", "values");
  private static final Set<String> QUESTIONS =
      Set.of("isEmpty", "size", "get", "contains", "containsKey");

  /** Returns whether a method gives no elements if its receiver has none. */
  public static boolean keepsEmpty(String method) {
    return (LibraryMethod.SAME_ELEMENTS.has(method)
            && !method.equals("collect")
            && !method.equals("subList"))
        || LibraryMethod.MAPS.has(method)
        || method.equals("flatMap")
        || VIEWS.contains(method);
  }

  /** Returns whether {@code collection}, an expression of a running method, has no elements. */
  public boolean contains(Expression collection) {
    return Syntax.methodAround(collection.site(), frame)
        .flatMap(method -> kindOf(method.part(collection), 0))
        .isPresent();
  }

  private enum Kind {
    IMMUTABLE,
    MUTABLE
  }

  /** Returns nothing unless it is empty. */
  private Optional<Kind> kindOf(TypedExpression code, int steps) {
    if (steps > MOST_STEPS) {
      return Optional.empty();
    } else if (code.expression() instanceof Expression.Creation made) {
      String type = code.in().resolve(made.type()).name();
      return Optional.of(Kind.MUTABLE)
          .filter(any ->
              made.body().isEmpty()
                  && made.arguments().stream().allMatch(Expression.Literal.class::isInstance))
          .filter(any ->
              LibraryName.MODELED_COLLECTION_CLASS.matches(type)
                  || LibraryName.MODELED_MAP_CLASS.matches(type));
    } else if (code.expression() instanceof Expression.Call call) {
      return ofCall(call, code, steps);
    } else if (code.expression() instanceof Expression.ArrayCreation array) {
      return Optional.of(Kind.IMMUTABLE)
          .filter(any ->
              array.elements().isEmpty()
                  && array.dimensions().stream()
                      .allMatch(length ->
                          length instanceof Expression.Literal zero && zero.text().equals("0")));
    }
    return code.expression() instanceof Expression.Name name
        ? ofVariable(name, code, steps)
        : Optional.empty();
  }

  private Optional<Kind> ofCall(Expression.Call call, TypedExpression code, int steps) {
    if (isEmptyFactory(call, code.in())) {
      return Optional.of(Kind.IMMUTABLE);
    } else if (call.scope().isEmpty()) {
      return StepBack.toImmediateResult(code).flatMap(result -> kindOf(result, steps + 1));
    }
    TypedExpression receiver = code.part(call.scope().get());
    return keepsEmpty(call.name()) || collectsElements(call)
        ? kindOf(receiver, steps + 1).map(any -> Kind.MUTABLE)
        : componentOf(receiver, code, steps)
            .flatMap(given -> kindOf(given, steps + 1))
            .filter(Kind.IMMUTABLE::equals);
  }

  /** Returns what a running method has passed for a component of the record that it has made. */
  private Optional<TypedExpression> componentOf(
      TypedExpression record, TypedExpression accessor, int steps) {
    if (!(record.expression() instanceof Expression.Creation made)) {
      return onlyValueOf(record)
          .filter(any -> steps < MOST_STEPS)
          .flatMap(value -> componentOf(value, accessor, steps + 1));
    }
    TypeSymbol type = record.in().resolve(made.type()).symbol().orElse(null);
    if (type == null
        || type.declaration().kind() != TypeDeclaration.Kind.RECORD
        || type.declaredMethods(each -> each.isConstructor() && !each.isGenerated())
            .findAny()
            .isPresent()) {
      return Optional.empty();
    }
    List<TypeSymbol.FieldSymbol> components = FieldChanges.instanceFields(type);
    return accessor.calleesOn(type).stream()
        .filter(getter ->
            getter.declaration().isGenerated() && components.size() == made.arguments().size())
        .flatMap(getter -> StepBack.toResults(getter).stream())
        .flatMap(result -> result.field().stream())
        .findFirst()
        .map(field -> record.part(made.arguments().get(components.indexOf(field))));
  }

  private Optional<Kind> ofVariable(Expression.Name name, TypedExpression use, int steps) {
    if (use.local().isEmpty()) {
      return use.field()
          .filter(field ->
              field.declaration().isFinal()
                  && field
                      .declaration()
                      .initialiser()
                      .filter(value ->
                          value instanceof Expression.Call call
                              && isEmptyFactory(call, field.owner()))
                      .isPresent())
          .map(any -> Kind.IMMUTABLE);
    }
    return unassigned(use)
        .filter(new ArgumentOrigins(frame)::isLeftOut)
        .map(any -> Kind.IMMUTABLE)
        .or(() -> onlyValueOf(use).flatMap(value -> kindOf(value, steps + 1)))
        .filter(kind ->
            kind == Kind.IMMUTABLE
                || Syntax.declaredAround(name.site(), use.in())
                    .filter(method -> isOnlyRead(use, method))
                    .isPresent());
  }

  private Optional<TypedExpression> onlyValueOf(TypedExpression use) {
    return unassigned(use)
        .flatMap(variable ->
            variable.initializer().or(() -> new ArgumentOrigins(frame).argumentFor(use)));
  }

  /**
   * Returns the local variable or parameter that {@code use} names, if it keeps its first value.
   */
  private static Optional<LocalSymbol> unassigned(TypedExpression use) {
    return use.local().filter(local -> local.assignments().isNone());
  }

  private static boolean isEmptyFactory(Expression.Call call, TypeSymbol in) {
    return call.arguments().isEmpty()
        && (call.name().equals("of") || call.name().startsWith("empty"))
        && call.scope()
            .flatMap(Expression::dottedName)
            .flatMap(in::resolveName)
            .filter(type -> type.name().startsWith("java.util."))
            .isPresent();
  }

  private static boolean collectsElements(Expression.Call call) {
    return call.name().equals("collect")
        && call.arguments().size() == 1
        && call.arguments().get(0) instanceof Expression.Call collector
        && (collector.name().equals("toList") || collector.name().equals("toSet"));
  }

  /** Returns whether each mention of a variable, other than {@code use}, leaves it as it is. */
  private static boolean isOnlyRead(TypedExpression use, MethodSymbol method) {
    Set<Site> reads =
        Stream.of(
                Stream.of(use.expression()),
                method.find(Statement.Loop.class).flatMap(loop -> loop.iterable().stream()),
                method.find(Expression.class).flatMap(EmptyCollections::readBy))
            .flatMap(each -> each)
            .map(Expression::site)
            .collect(Collectors.toSet());
    return use.local().stream()
        .flatMap(LocalSymbol::uses)
        .allMatch(name -> reads.contains(name.site()));
  }

  private static Stream<Expression> readBy(Expression code) {
    if (!(code instanceof Expression.Call call)) {
      return code instanceof Expression.Binary ? TreeParts.of(code).stream() : Stream.empty();
    }
    String method = call.name();
    if (Reporting.isReport(method) || method.equals("isEmpty") || method.equals("isNotEmpty")) {
      return TreeParts.of(call).stream();
    }
    return call
        .scope()
        .filter(any ->
            keepsEmpty(method) || LibraryMethod.FOR_EACH.has(method) || QUESTIONS.contains(method))
        .stream();
  }
}
