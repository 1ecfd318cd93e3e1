package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.VariableDeclarationExpr;
import com.github.javaparser.ast.stmt.ForEachStmt;
import java.util.List;

/**
 * Drops the types that the compiler can infer. Each change covers a whole file, and moves no line.
 */
final class WrittenTypes {
  private WrittenTypes() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "inferred types",
            fixture -> fixture.sources().stream().map(WrittenTypes::inferVariables)),
        new Rewrite(
            "diamonds", fixture -> fixture.sources().stream().map(WrittenTypes::useDiamonds)));
  }

  private static Change inferVariables(JavaFile file) {
    Change change = new Change(file, file.unit());
    for (LambdaExpr lambda : file.unit().findAll(LambdaExpr.class)) {
      lambda.getParameters().stream()
          .filter(parameter -> !parameter.getType().isUnknownType())
          .forEach(parameter -> change.replace(parameter, parameter.getNameAsString()));
    }
    for (VariableDeclarationExpr locals : file.unit().findAll(VariableDeclarationExpr.class)) {
      VariableDeclarator first = locals.getVariable(0);
      boolean iterates = locals.getParentNode().filter(ForEachStmt.class::isInstance).isPresent();
      if (locals.getVariables().size() == 1
          && first.getType().isClassOrInterfaceType()
          && isOnOneLine(first.getType())
          && (iterates || first.getInitializer().filter(WrittenTypes::hasOwnType).isPresent())) {
        change.replace(first.getType(), "var");
      }
    }
    return change;
  }

  /** Returns whether a value has a type that does not come from the variable. */
  private static boolean hasOwnType(Expression value) {
    return !value.isNullLiteralExpr()
        && !value.isLambdaExpr()
        && !value.isMethodReferenceExpr()
        && value
            .toObjectCreationExpr()
            .filter(made -> made.getType().isUsingDiamondOperator())
            .isEmpty();
  }

  /** Only a creation whose variable keeps its written type loses its type arguments. */
  private static Change useDiamonds(JavaFile file) {
    Change change = new Change(file, file.unit());
    for (VariableDeclarator variable : file.unit().findAll(VariableDeclarator.class)) {
      variable
          .getInitializer()
          .filter(any -> !variable.getType().isVarType())
          .flatMap(Expression::toObjectCreationExpr)
          .map(ObjectCreationExpr::getType)
          .filter(WrittenTypes::isOnOneLine)
          .flatMap(type -> type.getTypeArguments())
          .filter(arguments -> !arguments.isEmpty())
          .ifPresent(
              arguments -> change.replace(arguments.get(0), arguments.getLast().orElseThrow(), ""));
    }
    return change;
  }

  private static boolean isOnOneLine(Node code) {
    return code.getRange().orElseThrow().getLineCount() == 1;
  }
}
