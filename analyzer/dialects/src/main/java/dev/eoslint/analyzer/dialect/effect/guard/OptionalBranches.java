package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a duplicate check in a branch that only some kinds of record take, while all go on to an
 * effect.
 */
public final class OptionalBranches {
  private OptionalBranches() {}

  /**
   * Returns the arms of the {@code if} statements in which a call runs, those of its callers too.
   */
  static List<Site> around(Site call, Frame frame) {
    return CallStack.around(call, frame).stream()
        .flatMap(level ->
            level.statement() instanceof Statement.If branch
                ? Stream.concat(Stream.of(branch.whenTrue()), branch.whenFalse().stream())
                    .map(Statement::site)
                    .filter(arm -> arm.contains(level.call()))
                : Stream.empty())
        .toList();
  }

  static boolean canSkip(
      Site check, boolean requiresRow, Frame atCheck, Site effect, Frame atEffect) {
    if (atEffect.conditions().containsAll(atCheck.conditions())) {
      return false;
    }
    // The effect may be in the same branch, or under another test of the same thing.
    Set<String> testedAgain =
        CallStack.around(effect, atEffect).stream()
            .flatMap(level ->
                level.statement() instanceof Statement.If branch
                    ? calledIn(branch.condition())
                    : Stream.empty())
            .collect(Collectors.toSet());
    // A lookup that demands its row, as that of a cart, is there for its own branch whatever that
    // tests.
    return CallStack.around(check, atCheck).stream()
        .anyMatch(level ->
            level.statement() instanceof Statement.If branch
                && branch.whenFalse().isEmpty()
                && branch.whenTrue().site().contains(level.call())
                && !returnsAnswer(branch)
                && ((requiresRow
                        && CallStack.around(effect, atEffect).stream()
                            .noneMatch(outer -> branch.site().contains(outer.call())))
                    || asksParameter(branch.condition(), level))
                && calledIn(branch.condition()).noneMatch(testedAgain::contains));
  }

  /**
   * Returns whether a check only runs if its key is there, as in {@code id != null &&
   * inbox.existsById(id)}.
   */
  public static boolean needsItsKey(Site check, Frame frame) {
    return Stream.concat(frame.path().stream().map(CallStep::site), Stream.of(check))
        .anyMatch(call -> followsPresenceTestOfArgument(call, frame));
  }

  private static boolean followsPresenceTestOfArgument(Site call, Frame frame) {
    Set<String> keys =
        Syntax.argumentsAt(call, frame)
            .flatMap(key ->
                key instanceof Expression.Binary ? Syntax.partsOf(key).stream() : Stream.of(key))
            .flatMap(key -> nameOf(key).stream())
            .collect(Collectors.toSet());
    return Syntax.methodAround(call, frame).stream()
        .flatMap(method -> method.find(Expression.class))
        .filter(test -> test.site().compareTo(call) < 0 && !test.site().contains(call))
        .filter(test -> !rejectsRecord(test, frame))
        .flatMap(OptionalBranches::testedForPresence)
        .flatMap(tested -> nameOf(tested).stream())
        .anyMatch(keys::contains);
  }

  private static boolean rejectsRecord(Expression test, Frame frame) {
    return CallStack.around(test.site(), frame).stream()
        .anyMatch(level ->
            level.statement() instanceof Statement.If branch
                && branch.condition().equals(test)
                && Syntax.alwaysThrows(branch.whenTrue()));
  }

  private static Stream<Expression> testedForPresence(Expression test) {
    if (test instanceof Expression.Binary comparison) {
      List<Expression> sides = List.of(comparison.left(), comparison.right());
      return sides.stream()
              .anyMatch(side ->
                  side instanceof Expression.Literal literal
                      && literal.kind() == Expression.LiteralKind.NULL)
          ? sides.stream()
          : Stream.empty();
    }
    return test instanceof Expression.Call call && LibraryName.PRESENCE_TEST.matches(call.name())
        ? Stream.concat(call.scope().stream(), call.arguments().stream())
        : Stream.empty();
  }

  private static Optional<String> nameOf(Expression value) {
    return value instanceof Expression.Call getter ? Optional.of(getter.name()) : value.lastName();
  }

  /** What follows such a branch is its alternative, and may have a check of its own. */
  private static boolean returnsAnswer(Statement.If branch) {
    return TreeWalk.find(Statement.class, branch.whenTrue())
        .anyMatch(each -> each instanceof Statement.Return result && result.value().isPresent());
  }

  /** A test for a missing id, and a switch in the settings, are no kinds of record. */
  private static boolean asksParameter(Expression condition, CallStack.Enclosing level) {
    List<Expression> parts = Syntax.partsOf(condition);
    return parts.stream().flatMap(OptionalBranches::testedForPresence).findAny().isEmpty()
        && parts.stream()
            .anyMatch(part ->
                part instanceof Expression.Call getter
                    && level
                        .method()
                        .part(getter)
                        .receiver()
                        .filter(TypedExpression::isParameter)
                        .isPresent());
  }

  private static Stream<String> calledIn(Expression condition) {
    return Syntax.partsOf(condition).stream()
        .flatMap(
            part -> part instanceof Expression.Call call ? Stream.of(call.name()) : Stream.empty());
  }
}
