package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Recognizes a getter that computes its value on the first call: {@code if (value == null) value =
 * source.get(); return value;}. It may also test a flag, return early, or check twice around a
 * lock. A method without a result, such as {@code ensureLoaded()}, counts if it sets more than
 * flags.
 */
public final class LazyGetters {
  private LazyGetters() {}

  /** Returns the fields that {@code method} sets, if it is such a getter. */
  public static List<FieldSymbol> fieldsSetBy(MethodSymbol method) {
    Method code = method.declaration();
    if (!code.parameters().isEmpty() || code.isConstructor()) {
      return List.of();
    }
    List<Statement.If> tests = TreeWalk.find(Statement.If.class, code).toList();
    if (tests.isEmpty() || !tests.stream().allMatch(test -> tested(test.condition()).isPresent())) {
      return List.of();
    }
    List<Expression> writes =
        TreeWalk.find(Expression.class, code)
            .filter(each -> fieldSetBy(method.part(each)).isPresent())
            .toList();
    List<FieldSymbol> fields =
        writes.stream()
            .flatMap(write -> fieldSetBy(method.part(write)).stream())
            .distinct()
            .sorted(Comparator.comparing(field -> field.declaration().name()))
            .toList();
    Predicate<Expression> isOwn =
        name ->
            method.part(name).local().isPresent()
                || method.part(name).ownField().filter(fields::contains).isPresent();
    boolean lazy =
        tests.stream().allMatch(test -> tested(test.condition()).filter(isOwn).isPresent())
            && writes.stream().allMatch(write -> isPlain(write) && isGuarded(write, tests))
            && TreeWalk.find(Statement.Return.class, code)
                .flatMap(exit -> exit.value().stream())
                .allMatch(value -> isOwn.test(value.assigned().orElse(value)));
    boolean isCommand =
        code.returnType().name().equals("void")
            && fields.stream().allMatch(field -> field.type().is("boolean"));
    return lazy && !isCommand ? fields : List.of();
  }

  /**
   * Returns the {@code new ArrayList<>()} or the like that a lazy field gets, if no code can tell
   * when that happens: it has no inputs, and any other method that names the field calls the
   * getter.
   */
  public static Optional<Expression> timelessValue(FieldSymbol field) {
    List<MethodSymbol> users =
        field.owner().declaredMethods().filter(method -> method.mayUse(field)).toList();
    Optional<MethodSymbol> getter =
        users.stream()
            .filter(one ->
                users.stream().allMatch(other -> other.equals(one) || reliesOn(other, one, field)))
            .findFirst();
    if (getter.isEmpty()) {
      return Optional.empty();
    }
    // With any other call, the getter might fill the new object.
    List<Expression> steps =
        getter
            .get()
            .find(Expression.class)
            .filter(
                code -> code instanceof Expression.Call || code instanceof Expression.Assignment)
            .toList();
    return steps.size() == 1
            && steps.get(0) instanceof Expression.Assignment assignment
            && isTimeless(assignment.value(), field.owner())
        ? Optional.of(assignment.value())
        : Optional.empty();
  }

  /** Returns whether {@code value} makes a collection or the like without any input. */
  public static boolean isTimeless(Expression value, TypeSymbol in) {
    return value instanceof Expression.Creation creation
        && creation.body().isEmpty()
        && creation.arguments().stream().allMatch(Expression.Literal.class::isInstance)
        && in.resolve(creation.type()).name().startsWith("java.util.");
  }

  /**
   * Returns whether {@code assignment} gives a field its value on first use, which empties nothing.
   */
  public static boolean isFirstValue(Expression.Assignment assignment, TypeSymbol in) {
    return Syntax.declaredAround(assignment.site(), in)
        .filter(method ->
            fieldSetBy(method.part(assignment)).filter(fieldsSetBy(method)::contains).isPresent())
        .filter(method ->
            method
                .find(Statement.If.class)
                .anyMatch(test ->
                    test.whenTrue().site().contains(assignment.site())
                        ? asksForNull(test.condition(), "==")
                        : asksForNull(test.condition(), "!=")))
        .isPresent();
  }

  /**
   * Returns the calls that lead to {@code code} from a lazy getter, a memoizing supplier or the
   * initializer of a static field. Those before them only happen to need the value first.
   */
  public static Optional<List<CallStep>> callsSinceFirstUse(Site code, Frame frame) {
    List<CallStep> path = frame.path();
    boolean once =
        frame.isStartup() || frame.entered().stream().anyMatch(it -> !fieldsSetBy(it).isEmpty());
    for (int index = path.size(); once && index >= 0; index--) {
      Site place = index == path.size() ? code : path.get(index).site();
      // An initializer or a stored function stands in none of the running methods.
      if (Syntax.methodAround(place, frame).filter(it -> fieldsSetBy(it).isEmpty()).isEmpty()) {
        return Optional.of(path.subList(index, path.size()));
      }
    }
    return Optional.empty();
  }

  private static boolean asksForNull(Expression condition, String operator) {
    return condition instanceof Expression.Binary test && test.operator().equals(operator);
  }

  private static boolean reliesOn(MethodSymbol caller, MethodSymbol getter, FieldSymbol field) {
    return caller
            .find(Expression.Binary.class)
            .flatMap(test -> tested(test).stream())
            .noneMatch(name -> caller.part(name).mayName(field))
        && caller
            .partsOf(Expression.Call.class)
            .anyMatch(call -> call.ownCallees().contains(getter));
  }

  /** Returns the variable of {@code x == null}, {@code x != null}, {@code x} or {@code !x}. */
  private static Optional<Expression> tested(Expression condition) {
    if (condition instanceof Expression.Unary not && not.operator().equals("!")) {
      return tested(not.operand());
    } else if (condition instanceof Expression.Binary test
        && (test.left().isNull() || test.right().isNull())) {
      return tested(test.left().isNull() ? test.right() : test.left());
    }
    return condition.variableName().map(any -> condition);
  }

  private static Optional<FieldSymbol> fieldSetBy(TypedExpression code) {
    return code.assigned().flatMap(TypedExpression::ownField);
  }

  private static boolean isPlain(Expression write) {
    return write instanceof Expression.Assignment assignment && assignment.operator().equals("=");
  }

  /** A write lies in a branch, or after {@code if (value != null) return value;}. */
  private static boolean isGuarded(Expression write, List<Statement.If> tests) {
    return tests.stream()
        .anyMatch(test ->
            test.whenFalse().isEmpty()
                && (test.whenTrue().site().contains(write.site())
                    || (test.site().compareTo(write.site()) < 0
                        && TreeWalk.find(Statement.Return.class, test.whenTrue())
                            .findAny()
                            .isPresent())));
  }
}
