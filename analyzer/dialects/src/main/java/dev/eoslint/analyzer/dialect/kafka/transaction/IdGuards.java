package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Finds conditions that test for a transactional id, directly or through a flag or a helper. */
final class IdGuards {
  private final TypeSymbol owner;
  private final TypeDeclaration type;
  private final Set<String> followed = new HashSet<>();

  /** What the class assigns to each variable, collected in one walk. */
  private final Deferred<Map<String, List<Expression>>> values =
      new Deferred<>(this::assignedValues);

  private IdGuards(TypeSymbol owner) {
    this.owner = owner;
    this.type = owner.declaration();
  }

  /** Returns whether such a condition decides on the call at {@code call}. */
  static boolean decideOn(Site call, Frame frame) {
    return frame.conditions().stream().anyMatch(site -> isGuard(site, frame))
        || exitBefore(call, frame);
  }

  /** Returns whether such a condition can leave a block before that gets to the call. */
  static boolean exitBefore(Site call, Frame frame) {
    return CallStack.before(call, frame)
        .anyMatch(
            earlier ->
                earlier instanceof Statement.If test
                    && leaves(test.whenTrue())
                    && !findsKey(test.condition())
                    && isGuard(test.condition().site(), frame));
  }

  /** Code that leaves if the key is there goes on without it. */
  private static boolean findsKey(Expression test) {
    return test instanceof Expression.Call call && call.name().equals("containsKey");
  }

  private static boolean leaves(Statement arm) {
    return arm instanceof Statement.Return
        || arm instanceof Statement.Continue
        || arm instanceof Statement.Throw
        || (arm instanceof Statement.Block block
            && block.statements().stream().anyMatch(IdGuards::leaves));
  }

  private static boolean isGuard(Site condition, Frame frame) {
    return Syntax.methodAround(condition, frame).filter(it -> isGuard(condition, it)).isPresent();
  }

  private static boolean isGuard(Site condition, MethodSymbol method) {
    return CallStack.partsOf(method, Expression.class)
        .filter(expression -> expression.site().equals(condition))
        .anyMatch(new IdGuards(method.owner())::namesKey);
  }

  private boolean namesKey(Expression expression) {
    return ConstantTexts.of(expression, owner).filter("transactional.id"::equals).isPresent()
        || expression.lastName().filter("TRANSACTIONAL_ID_CONFIG"::equals).isPresent()
        || Stream.concat(TreeParts.of(expression).stream(), definitionsOf(expression))
            .anyMatch(this::namesKey);
  }

  private Stream<Expression> definitionsOf(Expression expression) {
    if (expression instanceof Expression.Call call
        && CallStack.isOnSelf(call)
        && followed.add(call.name() + "()")) {
      return type.methods().stream()
          .filter(method -> method.name().equals(call.name()))
          .flatMap(method -> TreeWalk.find(Statement.Return.class, method))
          .flatMap(result -> result.value().stream());
    }
    return expression.variableName().filter(followed::add).stream().flatMap(this::valuesOf);
  }

  private Stream<Expression> valuesOf(String name) {
    return values.get().getOrDefault(name, List.of()).stream();
  }

  private Map<String, List<Expression>> assignedValues() {
    Map<String, List<Expression>> all = new HashMap<>();
    BiConsumer<String, Expression> add =
        (name, value) -> all.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
    Stream.concat(type.fields().stream(), TreeWalk.find(Variable.class, type))
        .forEach(
            variable ->
                variable.initialiser().ifPresent(value -> add.accept(variable.name(), value)));
    TreeWalk.find(Expression.Assignment.class, type)
        .forEach(it -> it.target().variableName().ifPresent(name -> add.accept(name, it.value())));
    return all;
  }
}
