package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.stmt.BreakStmt;
import com.github.javaparser.ast.stmt.ContinueStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.YieldStmt;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Questions about a syntax tree that need no resolved types. */
final class Syntax {
  private Syntax() {}

  /** Returns the nodes around {@code node}, innermost first. */
  static Stream<Node> ancestors(Node node) {
    return node.stream(Node.TreeTraversal.PARENTS);
  }

  static <T> Optional<T> around(Node node, Class<T> kind) {
    return ancestors(node).filter(kind::isInstance).map(kind::cast).findFirst();
  }

  static boolean contains(Node outer, Node inner) {
    return outer.containsWithinRange(inner);
  }

  /** Returns the reads and writes of a variable, among them the receivers of method references. */
  static List<Node> uses(String variable, Node code) {
    return code.findAll(
        Node.class,
        node ->
            (node instanceof NameExpr || node instanceof TypeExpr)
                && node.toString().equals(variable));
  }

  static boolean assigns(Node code, String variable) {
    return code.findAll(AssignExpr.class).stream()
            .anyMatch(assignment -> assignment.getTarget().toString().equals(variable))
        || code.findAll(UnaryExpr.class).stream()
            .anyMatch(
                unary ->
                    unary.getOperator().asString().length() == 2
                        && unary.getExpression().toString().equals(variable));
  }

  /**
   * Returns whether {@code code} has a {@code return}, {@code break}, {@code continue} or {@code
   * yield}.
   */
  static boolean jumps(Node code) {
    return code.stream()
        .anyMatch(
            node ->
                node instanceof ReturnStmt
                    || node instanceof BreakStmt
                    || node instanceof ContinueStmt
                    || node instanceof YieldStmt);
  }
}
