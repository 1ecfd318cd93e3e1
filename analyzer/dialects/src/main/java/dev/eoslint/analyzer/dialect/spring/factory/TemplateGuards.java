package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds the code that adapts to whether a template is transactional, or lifts its requirement. */
record TemplateGuards(SpringBeans beans) {
  private static final Set<String> SENDS = Set.of("send", "sendDefault", "executeInTransaction");
  private static final Set<String> OF_THREAD = Set.of("inTransaction", "isActualTransactionActive");
  private static final String ALLOW = "setAllowNonTransactional";

  /** Returns whether the code may let a template send outside a transaction. */
  boolean allowNonTransactional() {
    return beans.typesMentioning(ALLOW).stream()
        .flatMap(type -> uses(ALLOW, type.declaration()))
        .anyMatch(use ->
            !(use instanceof Expression.Call call
                && call.arguments().stream()
                    .allMatch(flag ->
                        flag instanceof Expression.Literal literal
                            && literal.text().equals("false"))));
  }

  /**
   * Returns whether the answer to one of {@code queries} may decide on the code at {@code frame}.
   */
  boolean mayDecideOn(Frame frame, String... queries) {
    return Stream.of(queries)
        .anyMatch(query -> isAsked(query, (asked, type) -> reaches(query, asked, type, frame)));
  }

  /** Returns whether any code uses the answer to one of {@code queries} for more than a log. */
  boolean asksAny(String... queries) {
    return Stream.of(queries).anyMatch(query -> isAsked(query, (asked, type) -> true));
  }

  private boolean isAsked(String query, BiPredicate<Site, TypeSymbol> matters) {
    return beans.typesMentioning(query).stream()
        .anyMatch(type ->
            uses(query, type.declaration())
                .map(Expression::site)
                .anyMatch(asked -> !isOnlyLogged(asked, type) && matters.test(asked, type)));
  }

  private static Stream<Expression> uses(String method, TypeDeclaration type) {
    return TreeWalk.find(Expression.class, type)
        .filter(it -> it.methodName().filter(method::equals).isPresent());
  }

  /**
   * Returns whether an answer may get to a frame. A method that sends asks for itself, and so does
   * one that asks about its own thread and returns no flag.
   */
  private static boolean reaches(String query, Site asked, TypeSymbol type, Frame frame) {
    return frame.entered().stream().anyMatch(method -> method.declaration().site().contains(asked))
        || type.declaredMethods(method -> method.site().contains(asked))
            .allMatch(method ->
                Collections.disjoint(CalledNames.in(method.declaration()), SENDS)
                    && (!OF_THREAD.contains(query)
                        || method.returnType().simpleName().equalsIgnoreCase("boolean")
                        || frame.entered().stream().anyMatch(caller -> caller.mayCall(method))));
  }

  private static boolean isOnlyLogged(Site asked, TypeSymbol symbol) {
    return symbol
        .find(Statement.class)
        .filter(each -> each.site().contains(asked))
        .anyMatch(each -> each instanceof Statement.If ? onlyLogs(each, symbol) : isLog(each));
  }

  private static boolean onlyLogs(Statement statement, TypeSymbol type) {
    if (statement instanceof Statement.If decision) {
      return onlyLogs(decision.whenTrue(), type)
          && decision.whenFalse().stream().allMatch(other -> onlyLogs(other, type));
    } else if (statement instanceof Statement.Block block) {
      return block.statements().stream().allMatch(each -> onlyLogs(each, type));
    }
    return isLog(statement)
        || (!(statement instanceof Statement.Continue)
            && new Reporting(List.of()).isAllOf(List.of(statement), type));
  }

  private static boolean isLog(Statement statement) {
    return statement instanceof Statement.ExpressionStatement only
        && only.expression() instanceof Expression.Call call
        && Reporting.isReport(call.name());
  }
}
