package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.expr.TypePatternExpr;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.type.Type;
import com.github.javaparser.ast.type.TypeParameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A variable or parameter that a statement takes from the method around it.
 *
 * @param type empty if a member of the class cannot name it, as with {@code var}
 */
record Local(String name, Optional<String> type) {

  /** Returns the locals that {@code code} uses and does not declare. */
  static List<Local> of(Node code, MethodDeclaration method) {
    Map<String, Local> visible = new LinkedHashMap<>();
    for (Node node : method.findAll(Node.class, each -> !Syntax.contains(code, each))) {
      if (node instanceof Parameter parameter && isAround(parameter, code)) {
        visible.put(
            parameter.getNameAsString(),
            typed(
                parameter.getNameAsString(),
                parameter.getType(),
                parameter.isVarArgs() ? "[]" : ""));
      } else if (node instanceof VariableDeclarator variable && isInScope(variable, code)) {
        visible.put(
            variable.getNameAsString(), typed(variable.getNameAsString(), variable.getType(), ""));
      } else if (node instanceof TypePatternExpr pattern) {
        visible.put(
            pattern.getNameAsString(), new Local(pattern.getNameAsString(), Optional.empty()));
      }
    }
    return visible.values().stream()
        .filter(local -> !Syntax.uses(local.name(), code).isEmpty())
        .toList();
  }

  /** Returns whether its type can be a type argument, and is no array. */
  boolean isObject() {
    return type.filter(name -> Character.isUpperCase(name.charAt(0)) && !name.endsWith("]"))
        .isPresent();
  }

  String declaration() {
    return type.orElseThrow() + " " + name;
  }

  private static boolean isAround(Node declaration, Node code) {
    return declaration.getParentNode().filter(scope -> Syntax.contains(scope, code)).isPresent();
  }

  private static boolean isInScope(VariableDeclarator variable, Node code) {
    Statement owner = Syntax.around(variable, Statement.class).orElseThrow();
    return variable.getEnd().orElseThrow().isBefore(code.getBegin().orElseThrow())
        && (owner.isExpressionStmt() ? isAround(owner, code) : Syntax.contains(owner, code));
  }

  private static Local typed(String name, Type type, String suffix) {
    return new Local(name, canBeNamed(type) ? Optional.of(type + suffix) : Optional.empty());
  }

  /** Returns whether any member of the class can be declared with {@code type}. */
  static boolean canBeNamed(Type type) {
    boolean generic =
        type.findCompilationUnit().orElseThrow().findAll(TypeParameter.class).stream()
            .anyMatch(parameter -> type.findAll(SimpleName.class).contains(parameter.getName()));
    boolean written =
        !type.isUnknownType() && !type.isUnionType() && !type.toString().equals("var");
    return written && !generic;
  }
}
