package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds conditions that test for a transactional id, directly or through a flag or a helper. */
final class IdGuards {
  private final Set<Site> followed = new HashSet<>();

  private IdGuards() {}

  /** Returns whether such a condition decides on the call at {@code call}. */
  static boolean decideOn(Site call, Frame frame) {
    return frame.conditions().stream().anyMatch(site -> isGuard(site, frame))
        || exitBefore(call, frame);
  }

  /** Returns whether such a condition can leave a block before that gets to the call. */
  static boolean exitBefore(Site call, Frame frame) {
    return CallStack.before(call, frame)
        .anyMatch(earlier ->
            earlier instanceof Statement.If test
                && leaves(test.whenTrue())
                && !findsKey(test.condition())
                && isGuard(test.condition().site(), frame));
  }

  /** Code that leaves if the key is there goes on without it. */
  private static boolean findsKey(Expression test) {
    return test.isCallOf("containsKey");
  }

  private static boolean leaves(Statement arm) {
    return arm instanceof Statement.Return
        || arm instanceof Statement.Continue
        || arm instanceof Statement.Throw
        || (arm instanceof Statement.Block block
            && block.statements().stream().anyMatch(IdGuards::leaves));
  }

  private static boolean isGuard(Site condition, Frame frame) {
    return Syntax.methodAround(condition, frame).stream()
        .flatMap(method -> method.partsOf(Expression.class))
        .filter(code -> code.expression().site().equals(condition))
        .anyMatch(new IdGuards()::namesKey);
  }

  private boolean namesKey(TypedExpression code) {
    Expression expression = code.expression();
    Stream<TypedExpression> definitions =
        Stream.concat(
            StepBack.toValues(code).stream(),
            code.ownCallees().stream().flatMap(helper -> StepBack.toResults(helper).stream()));
    return ConstantTexts.of(expression, code.in()).filter("transactional.id"::equals).isPresent()
        || expression.lastName().filter("TRANSACTIONAL_ID_CONFIG"::equals).isPresent()
        || Stream.concat(
                TreeParts.of(expression).stream().map(code::part),
                definitions.filter(each -> followed.add(each.expression().site())))
            .anyMatch(this::namesKey);
  }
}
