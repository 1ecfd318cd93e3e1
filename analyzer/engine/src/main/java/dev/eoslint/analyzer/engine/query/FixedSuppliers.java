package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes a {@code Supplier} that returns the same value on each call, such as {@code () ->
 * producer} or {@code memoize(() -> create())}. The analysis can then treat {@code supplier.get()}
 * as the read of a variable.
 */
public final class FixedSuppliers {
  /** Attribute of a library's memoizing supplier or provider of a bean: what it hands out. */
  public static final String VALUE = "supplied value";

  private FixedSuppliers() {}

  /** Returns the objects that {@code value} is, or hands out through fixed suppliers. */
  public static Set<Integer> objectsBehind(AbstractValue value, State state) {
    Set<Integer> found = new LinkedHashSet<>();
    addObjects(value, state, found);
    return found;
  }

  private static void addObjects(AbstractValue value, State state, Set<Integer> found) {
    for (int id : value.references()) {
      if (found.add(id)) {
        state.object(id).stream()
            .flatMap(FixedSuppliers::valuesIn)
            .forEach(inner -> addObjects(inner, state, found));
      }
    }
  }

  /** Returns whether {@code object} is a fixed supplier that has a value. */
  public static boolean suppliesValue(HeapObject object) {
    return valuesIn(object).findAny().isPresent();
  }

  private static Stream<AbstractValue> valuesIn(HeapObject supplier) {
    if (supplier instanceof HeapObject.Closure) {
      return Sources.parts(supplier).stream();
    } else if (supplier instanceof HeapObject.Instance holder) {
      return lazyFieldsOf(holder.type())
          .flatMap(field -> Stream.ofNullable(holder.fields().get(field.declaration().name())));
    }
    return supplier instanceof HeapObject.LibraryObject memoizer
        ? memoizer.attribute(VALUE).stream()
        : Stream.empty();
  }

  private static Stream<FieldSymbol> lazyFieldsOf(TypeSymbol holder) {
    return holder.methods("get", 0).stream()
        .flatMap(getter -> LazyGetters.fieldsSetBy(getter).stream());
  }

  /** Returns whether {@code call} reads a fixed supplier in a local variable or a field. */
  public static boolean isAskedBy(Expression.Call call, TypeSymbol in) {
    Optional<Expression> supplier = askedBy(call);
    if (supplier.orElse(null) instanceof Expression.Call outer) {
      return isAskedBy(outer, in)
          && askedBy(outer)
              .flatMap(it -> new TypedExpression(it, in).ownField())
              .filter(field -> typeBehind(field).simpleName().equals("Supplier"))
              .isPresent();
    }
    Optional<TypedExpression> holder = supplier.map(it -> new TypedExpression(it, in));
    Optional<Variable> local = holder.flatMap(TypedExpression::local).map(LocalSymbol::declaration);
    return local.isPresent()
        ? local
            .get()
            .initialiser()
            .map(value -> OwnHelpers.resultOf(value, in).orElse(value))
            .flatMap(value -> valueOf(value, in))
            .isPresent()
        : holder
            .flatMap(TypedExpression::ownField)
            .filter(field -> !valuesOf(field).isEmpty())
            .isPresent();
  }

  /** Returns the {@code supplier} of {@code supplier.get()}. */
  public static Optional<Expression> askedBy(Expression code) {
    return code instanceof Expression.Call call
            && call.name().equals("get")
            && call.arguments().isEmpty()
            && !CallStack.isOnSelf(call)
        ? call.scope()
        : Optional.empty();
  }

  /** Returns the {@code x} of {@code () -> x}. */
  public static Optional<Expression> resultOf(Expression code) {
    return code instanceof Expression.Lambda lambda
            && lambda.parameters().isEmpty()
            && lambda.body() instanceof Statement.ExpressionStatement only
        ? Optional.of(only.expression())
        : Optional.empty();
  }

  /**
   * Returns the {@code x} of {@code memoize(() -> x)}, or of {@code () -> x} if it never changes.
   */
  public static Optional<Expression> valueOf(Expression code, TypeSymbol in) {
    List<Expression> arguments = code.arguments();
    if (arguments.size() == 1) {
      return resultOf(arguments.get(0)).filter(any -> memoizes(code, in));
    }
    return resultOf(code).filter(value -> isFixed(value, in));
  }

  private static boolean isFixed(Expression value, TypeSymbol in) {
    TypedExpression code = new TypedExpression(value, in);
    return value instanceof Expression.Literal
        || code.local().isPresent()
        || code.field()
            .filter(field ->
                FieldWrites.isFinal(field)
                    && (value instanceof Expression.Name || field.declaration().isStatic()))
            .isPresent();
  }

  /** Returns the type of the value of a field, or of what the fixed supplier in it hands out. */
  public static JavaType typeBehind(FieldSymbol field) {
    return valuesOf(field).isEmpty() ? field.type() : field.type().arguments().get(0);
  }

  /** Returns what the supplier in a field hands out; nothing unless it is always a fixed one. */
  public static List<Expression> valuesOf(FieldSymbol field) {
    JavaType type = field.type();
    if (!type.simpleName().equals("Supplier") || type.arguments().size() != 1) {
      return List.of();
    }
    List<Optional<Expression>> values =
        StepBack.toValues(field).stream().map(it -> valueOf(it.expression(), it.in())).toList();
    return values.stream().allMatch(Optional::isPresent)
        ? values.stream().flatMap(Optional::stream).toList()
        : List.of();
  }

  /** Returns the function of a memoizing supplier that {@code code} makes. */
  public static Optional<Expression> memoizedBy(Expression code, TypeSymbol in) {
    List<Expression> arguments = code.arguments();
    return arguments.size() == 1 && isFunction(arguments.get(0)) && memoizes(code, in)
        ? Optional.of(arguments.get(0))
        : Optional.empty();
  }

  private static boolean isFunction(Expression code) {
    return code instanceof Expression.MethodReference || resultOf(code).isPresent();
  }

  private static boolean memoizes(Expression wrapper, TypeSymbol in) {
    if (wrapper instanceof Expression.Creation creation) {
      return in.resolve(creation.type()).symbol().stream()
          .flatMap(FixedSuppliers::lazyFieldsOf)
          .findAny()
          .isPresent();
    }
    return wrapper instanceof Expression.Call call
        && call.scope()
            .flatMap(Expression::dottedName)
            .flatMap(in::resolveName)
            .filter(type -> LibraryMethod.MEMOIZES.has(type.name(), call.name()))
            .isPresent();
  }
}
