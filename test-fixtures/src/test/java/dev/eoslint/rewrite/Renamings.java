package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import java.util.List;
import java.util.Optional;

/** Takes the meaning from a name that no framework reads. */
final class Renamings {
  private Renamings() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "rename local",
            fixture ->
                Variable.locals(fixture)
                    .filter(local -> !TellingNames.includes(local))
                    .map(local -> renamed(local, "item"))),
        // Spring can choose the bean for an annotated field by its name.
        new Rewrite(
            "rename field",
            fixture ->
                Variable.fields(fixture)
                    .filter(field -> ((FieldDeclaration) field.whole()).getAnnotations().isEmpty())
                    .map(field -> renamed(field, "part"))),
        new Rewrite(
            "rename method", fixture -> fixture.find(MethodDeclaration.class, Renamings::method)));
  }

  private static Change renamed(Variable variable, String name) {
    Change change = variable.change().replace(variable.name(), name + "1");
    for (Node use : variable.uses()) {
      change.replace(use instanceof FieldAccessExpr access ? access.getName() : use, name + "1");
    }
    return change;
  }

  private static Optional<Change> method(JavaFile file, MethodDeclaration method) {
    String name = method.getNameAsString();
    List<MethodCallExpr> calls =
        file.unit().findAll(MethodCallExpr.class, call -> call.getNameAsString().equals(name));
    boolean onlyCalledByName =
        method.isPrivate()
            && method.getAnnotations().isEmpty()
            && calls.stream().allMatch(call -> call.getScope().isEmpty())
            && !file.text().contains("::" + name)
            && !file.text().contains('"' + name + '"')
            && file.unit()
                    .findAll(MethodDeclaration.class, each -> each.getNameAsString().equals(name))
                    .size()
                == 1;
    if (!onlyCalledByName || TellingNames.includes(method, file)) {
      return Optional.empty();
    }
    Change change = new Change(file, method).replace(method.getName(), "step1");
    calls.forEach(call -> change.replace(call.getName(), "step1"));
    return Optional.of(change);
  }
}
