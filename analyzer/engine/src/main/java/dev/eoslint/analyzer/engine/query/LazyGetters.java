package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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
    Set<String> locals =
        TreeWalk.find(Variable.class, code).map(Variable::name).collect(Collectors.toSet());
    List<Expression> writes =
        TreeWalk.find(Expression.class, code)
            .filter(each -> each.assigned().flatMap(Expression::variableName).isPresent())
            .filter(
                each ->
                    each.assigned()
                        .flatMap(Expression::simpleName)
                        .filter(locals::contains)
                        .isEmpty())
            .toList();
    Set<String> names =
        writes.stream()
            .flatMap(write -> write.assigned().flatMap(Expression::variableName).stream())
            .collect(Collectors.toCollection(TreeSet::new));
    Predicate<Optional<String>> isOwn =
        name -> name.filter(each -> names.contains(each) || locals.contains(each)).isPresent();
    boolean lazy =
        tests.stream().allMatch(test -> isOwn.test(tested(test.condition())))
            && writes.stream().allMatch(write -> isPlain(write) && isGuarded(write, tests))
            && TreeWalk.find(Statement.Return.class, code)
                .flatMap(exit -> exit.value().stream())
                .allMatch(value -> isOwn.test(returned(value)));
    List<FieldSymbol> fields =
        names.stream().flatMap(name -> method.owner().field(name).stream()).toList();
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
    String name = field.declaration().name();
    List<Method> users =
        field.owner().declaration().methods().stream()
            .filter(
                method ->
                    method.mayMention(name)
                        && TreeWalk.find(Expression.class, method)
                            .anyMatch(code -> StaticAssignments.names(code, name)))
            .toList();
    Optional<Method> getter =
        users.stream()
            .filter(
                one ->
                    users.stream()
                        .allMatch(other -> other.equals(one) || reliesOn(other, one, name)))
            .findFirst();
    if (getter.isEmpty()) {
      return Optional.empty();
    }
    // With any other call, the getter might fill the new object.
    List<Expression> steps =
        TreeWalk.find(Expression.class, getter.get())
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
        .filter(
            method ->
                fieldsSetBy(method).stream()
                    .anyMatch(
                        field -> Syntax.names(assignment.target(), field.declaration().name())))
        .filter(
            method ->
                CallStack.partsOf(method, Statement.If.class)
                    .anyMatch(
                        test ->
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

  private static boolean reliesOn(Method caller, Method getter, String field) {
    return TreeWalk.find(Expression.Binary.class, caller)
            .noneMatch(test -> tested(test).filter(field::equals).isPresent())
        && TreeWalk.find(Expression.Call.class, caller)
            .anyMatch(call -> CallStack.isOnSelf(call) && call.name().equals(getter.name()));
  }

  /** Returns the variable of {@code x == null}, {@code x != null}, {@code x} or {@code !x}. */
  private static Optional<String> tested(Expression condition) {
    if (condition instanceof Expression.Unary not && not.operator().equals("!")) {
      return tested(not.operand());
    } else if (condition instanceof Expression.Binary test) {
      return test.left().isNull()
          ? test.right().variableName()
          : test.left().variableName().filter(any -> test.right().isNull());
    }
    return condition.variableName();
  }

  private static Optional<String> returned(Expression value) {
    return value.assigned().orElse(value).variableName();
  }

  private static boolean isPlain(Expression write) {
    return write instanceof Expression.Assignment assignment && assignment.operator().equals("=");
  }

  /** A write lies in a branch, or after {@code if (value != null) return value;}. */
  private static boolean isGuarded(Expression write, List<Statement.If> tests) {
    return tests.stream()
        .anyMatch(
            test ->
                test.whenFalse().isEmpty()
                    && (test.whenTrue().site().contains(write.site())
                        || (test.site().compareTo(write.site()) < 0
                            && TreeWalk.find(Statement.Return.class, test.whenTrue())
                                .findAny()
                                .isPresent())));
  }
}
