package dev.eoslint.rewrite;

import com.github.javaparser.Position;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.expr.TypePatternExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.expr.VariableDeclarationExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithSimpleName;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.BreakStmt;
import com.github.javaparser.ast.stmt.ContinueStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.TryStmt;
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
            (node instanceof NameExpr name && name.getNameAsString().equals(variable))
                || (node instanceof TypeExpr type && type.getTypeAsString().equals(variable)));
  }

  static Node parent(Node node) {
    return node.getParentNode().orElseThrow();
  }

  /** Returns the member around {@code node}, if it belongs to a class with a name. */
  static Optional<BodyDeclaration<?>> member(Node node) {
    return ancestors(node)
        .filter(BodyDeclaration.class::isInstance)
        .findFirst()
        .<BodyDeclaration<?>>map(member -> (BodyDeclaration<?>) member)
        .filter(member ->
            parent(member) instanceof ClassOrInterfaceDeclaration type && !type.isInterface());
  }

  /** Returns the names of the variables and parameters that {@code code} declares. */
  static Stream<SimpleName> declared(Node code) {
    return code.findAll(SimpleName.class).stream()
        .filter(name ->
            parent(name) instanceof VariableDeclarator
                || parent(name) instanceof Parameter
                || parent(name) instanceof TypePatternExpr);
  }

  /** Returns whether {@code code} calls nothing and changes nothing. */
  static boolean isPlain(Node code) {
    return code.stream()
        .noneMatch(node ->
            node instanceof MethodCallExpr
                || node instanceof ObjectCreationExpr
                || node instanceof AssignExpr
                || node instanceof UnaryExpr);
  }

  /**
   * Returns the statement before which {@code value} can be computed instead: the statement
   * computes it exactly once, and does nothing earlier.
   */
  static Optional<Statement> startedBy(Node value) {
    Node inner = value;
    while (!(inner instanceof Statement statement)) {
      Node outer = parent(inner);
      Position start = inner.getBegin().orElseThrow();
      boolean unconditional =
          outer instanceof MethodCallExpr
              || outer instanceof ObjectCreationExpr
              || outer instanceof VariableDeclarator
              || outer instanceof VariableDeclarationExpr
              || outer instanceof AssignExpr
              || outer instanceof ExpressionStmt
              || outer instanceof ReturnStmt
              || (outer instanceof TryStmt attempt
                  && attempt.getCatchClauses().isEmpty()
                  && attempt.getFinallyBlock().isEmpty()
                  && attempt.getResources().size() == 1);
      if (!unconditional
          || !outer.getChildNodes().stream()
              .filter(other -> other.getBegin().filter(start::isAfter).isPresent())
              .allMatch(Syntax::isPlain)) {
        return Optional.empty();
      }
      inner = outer;
    }
    return Optional.of(statement).filter(each -> parent(each) instanceof BlockStmt);
  }

  /** Returns the statements after {@code statement} in its block. */
  static List<Statement> after(Statement statement) {
    return parent(statement) instanceof BlockStmt block
        ? block.getStatements().stream()
            .dropWhile(each -> !isSame(each, statement))
            .skip(1)
            .toList()
        : List.of();
  }

  /** Nodes are equal if they read alike, wherever they stand. */
  static boolean isSame(Node one, Node other) {
    return one.equals(other) && one.getRange().equals(other.getRange());
  }

  /** Returns whether {@code value} is a string literal, or a sum with one. */
  static boolean isString(Expression value) {
    return value.isStringLiteralExpr()
        || (value instanceof BinaryExpr sum
            && sum.getOperator() == BinaryExpr.Operator.PLUS
            && (isString(sum.getLeft()) || isString(sum.getRight())));
  }

  /** Returns whether {@code value} is like {@code ConsumerConfig.GROUP_ID_CONFIG}. */
  static boolean isKeyConstant(Expression value) {
    return (value.isFieldAccessExpr() || value.isNameExpr())
        && ((NodeWithSimpleName<?>) value).getNameAsString().endsWith("_CONFIG");
  }

  static boolean assigns(Node code, String variable) {
    return code.findAll(AssignExpr.class).stream()
            .anyMatch(assignment -> assignment.getTarget().toString().equals(variable))
        || code.findAll(UnaryExpr.class).stream()
            .anyMatch(unary ->
                unary.getOperator().asString().length() == 2
                    && unary.getExpression().toString().equals(variable));
  }

  /**
   * Returns whether {@code code} has a {@code return}, {@code break}, {@code continue} or {@code
   * yield}.
   */
  static boolean jumps(Node code) {
    return code.stream()
        .anyMatch(node ->
            node instanceof ReturnStmt
                || node instanceof BreakStmt
                || node instanceof ContinueStmt
                || node instanceof YieldStmt);
  }
}
