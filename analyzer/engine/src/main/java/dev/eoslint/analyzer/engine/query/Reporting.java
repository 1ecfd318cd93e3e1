package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes code, typically a {@code catch} block, that only logs, updates metrics or rolls back.
 * Such a handler sets no flag and stores nothing, so the rest of the program cannot learn of the
 * failure.
 */
public record Reporting(List<LibrarySemantics> semantics) {

  /** So many levels of helper methods are looked into. */
  private static final int DEEPEST = 4;

  private static final Set<String> FORMATTING = Set.of("format", "formatted", "valueOf", "join");

  /**
   * Returns whether {@code statements} of {@code type} write logs, count or take back, and nothing
   * else.
   */
  public boolean isAllOf(List<Statement> statements, TypeSymbol type) {
    return statements.stream().allMatch(each -> leavesNoTrace(each, type, Map.of(), DEEPEST));
  }

  /** Returns whether a method of this name writes logs or counts. */
  public static boolean isReport(String method) {
    return ReportingMethods.contains(method) || Guess.COUNTING_METHOD.matches(method);
  }

  private boolean leavesNoTrace(
      Statement statement,
      TypeSymbol type,
      Map<LocalSymbol, Expression.Lambda> functions,
      int depth) {
    if (statement instanceof Statement.Block block) {
      return block.statements().stream()
          .allMatch(each -> leavesNoTrace(each, type, functions, depth));
    } else if (statement instanceof Statement.Continue) {
      return true;
    } else if (statement instanceof Statement.LocalVariables locals) {
      return locals.variables().stream()
          .flatMap(local -> local.initialiser().stream())
          .allMatch(value ->
              Syntax.partsOf(value).stream().allMatch(part -> onlyReads(part, type, depth))
                  || (value instanceof Expression.Lambda function
                      && leavesNoTrace(function.body(), type, functions, depth)));
    }
    if (!(statement instanceof Statement.ExpressionStatement only
        && only.expression() instanceof Expression.Call call)) {
      return false;
    }
    boolean reports =
        call.scope().isPresent()
            && (isReport(call.name())
                || semantics.stream().anyMatch(each -> each.takesBack(call.name())));
    return (reports || (depth > 0 && runsReportingCode(call, type, functions, depth - 1)))
        && call.arguments().stream()
            .flatMap(it -> Syntax.partsOf(it).stream())
            .noneMatch(Reporting::keeps);
  }

  private boolean runsReportingCode(
      Expression.Call call,
      TypeSymbol type,
      Map<LocalSymbol, Expression.Lambda> functions,
      int depth) {
    Optional<Expression.Lambda> function =
        OwnHelpers.functionRunBy(new TypedExpression(call, type), functions);
    if (function.isPresent()) {
      return leavesNoTrace(function.get().body(), type, Map.of(), depth);
    }
    List<MethodSymbol> helpers = helpersOf(call, type);
    return !helpers.isEmpty()
        && helpers.stream()
            .allMatch(helper ->
                leavesNoTrace(
                    helper.declaration().body().orElseThrow(),
                    helper.owner(),
                    OwnHelpers.functionsPassed(call, helper),
                    depth));
  }

  /** Returns the overloads that a call may run; none if a subclass could do more in one. */
  private static List<MethodSymbol> helpersOf(Expression.Call call, TypeSymbol type) {
    List<MethodSymbol> methods = new TypedExpression(call, type).ownCallees();
    return methods.stream().allMatch(type::runsOnly) ? methods : List.of();
  }

  /** {@code log.warn("Kept: {}", rejected.add(record))} does more than to write a log. */
  private static boolean keeps(Expression code) {
    return code instanceof Expression.Call call
        && LibraryMethod.ADDS.has(call.name())
        && !isReport(call.name());
  }

  /** {@code String key = record.key();} only prepares the text of a log. */
  private static boolean onlyReads(Expression code, TypeSymbol type, int depth) {
    if (code instanceof Expression.Call call && CallStack.isOnSelf(call)) {
      List<MethodSymbol> helpers = depth > 0 ? helpersOf(call, type) : List.of();
      return !helpers.isEmpty()
          && helpers.stream()
              .allMatch(helper ->
                  helper
                      .find(Expression.class)
                      .allMatch(part -> onlyReads(part, helper.owner(), depth - 1)));
    } else if (code instanceof Expression.Call call) {
      return !LibraryMethod.CHANGES.has(call.name())
          && (call.arguments().isEmpty()
              || FixedSuppliers.memoizedBy(code, type).isPresent()
              || FORMATTING.contains(call.name())
              || Guess.PROPERTY_GETTER.matches(call.name()));
    }
    return code.assigned().isEmpty()
        && (!(code instanceof Expression.Creation)
            || FixedSuppliers.memoizedBy(code, type).isPresent());
  }
}
