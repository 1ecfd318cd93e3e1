package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out whether a static field is effectively final, so that its initial value can be treated
 * as a constant. It also finds the static initializer blocks that use the field.
 */
public final class StaticAssignments {
  private final Map<FieldSymbol, Boolean> reassigned = new HashMap<>();

  /**
   * Returns whether code other than its initializer and the static blocks of its class may assign
   * {@code field}.
   */
  public boolean mayBeReassigned(FieldSymbol field) {
    return reassigned.computeIfAbsent(field, StaticAssignments::search);
  }

  /** Other files are searched for strings only, which name topics, groups and ids. */
  private static boolean search(FieldSymbol field) {
    Variable declaration = field.declaration();
    if (declaration.modifiers().contains("private")) {
      return isAssignedInOwnFile(field) || declaration.hasAnnotation("Setter");
    }
    // Command-line parsers and containers assign annotated fields by reflection.
    return !declaration.type().simpleName().equals("String")
        || !declaration.annotations().isEmpty()
        || isAssignedInOwnFile(field)
        || isAssignedElsewhere(field);
  }

  /**
   * Returns whether the file that declares {@code field} assigns its name after the class is
   * loaded.
   */
  public static boolean isAssignedInOwnFile(FieldSymbol field) {
    return field.owner().file().types().stream()
        .flatMap(
            type -> TreeWalk.findMentioning(field.declaration().name(), Expression.class, type))
        .filter(
            each ->
                each.assigned()
                    .filter(target -> names(target, field.declaration().name()))
                    .isPresent())
        .anyMatch(assignment -> !runsOnlyOnLoading(assignment.site(), field.owner()));
  }

  /**
   * Returns the static blocks that use {@code field}, themselves or through methods of their class.
   */
  public static List<Statement.Block> blocksUsing(FieldSymbol field) {
    TypeDeclaration type = field.owner().declaration();
    return staticBlocks(type)
        .filter(block -> uses(block, field.declaration().name(), type, new HashSet<>()))
        .toList();
  }

  private static boolean uses(
      Statement.Block code, String field, TypeDeclaration type, Set<String> entered) {
    return TreeWalk.find(Expression.class, code)
        .anyMatch(
            expression ->
                names(expression, field)
                    || (expression instanceof Expression.Call call
                        && entered.add(call.name())
                        && type.methods().stream()
                            .filter(
                                method -> method.isStatic() && method.name().equals(call.name()))
                            .flatMap(method -> method.body().stream())
                            .anyMatch(body -> uses(body, field, type, entered))));
  }

  private static boolean runsOnlyOnLoading(Site place, TypeSymbol type) {
    return isInStaticBlock(place, type)
        || type.declaration().methods().stream()
            .filter(method -> method.isStatic() && method.modifiers().contains("private"))
            .filter(method -> method.body().filter(body -> runsWith(place, body)).isPresent())
            .anyMatch(method -> isOnlyCalledOnLoading(method.name(), type));
  }

  private static boolean isOnlyCalledOnLoading(String method, TypeSymbol type) {
    List<Expression> uses =
        type.file().types().stream()
            .flatMap(each -> TreeWalk.find(Expression.class, each))
            .filter(
                each ->
                    (each instanceof Expression.Call call && call.name().equals(method))
                        || (each instanceof Expression.MethodReference reference
                            && reference.name().equals(method)))
            .toList();
    return !uses.isEmpty()
        && uses.stream()
            .allMatch(use -> use instanceof Expression.Call && isInStaticBlock(use.site(), type));
  }

  private static boolean isInStaticBlock(Site place, TypeSymbol type) {
    return staticBlocks(type.declaration()).anyMatch(block -> runsWith(place, block));
  }

  /** A lambda or anonymous class, such as a shutdown hook, can run at any later time. */
  private static boolean runsWith(Site place, Statement.Block code) {
    return code.site().contains(place)
        && TreeWalk.find(Expression.class, code)
            .filter(
                each -> each instanceof Expression.Lambda || each instanceof Expression.Creation)
            .noneMatch(later -> later.site().contains(place));
  }

  private static Stream<Statement.Block> staticBlocks(TypeDeclaration type) {
    return type.initialisers().stream()
        .filter(TypeDeclaration.Initialiser::isStatic)
        .map(TypeDeclaration.Initialiser::body);
  }

  /** A textual match spares parsing every user of the class, and errs towards "assigned". */
  private static boolean isAssignedElsewhere(FieldSymbol field) {
    Pattern assignment =
        Pattern.compile(
            "(?<!String )\\b" + Pattern.quote(field.declaration().name()) + "\\s*\\+?=(?!=)");
    JavaProject project = field.owner().project();
    return project.filesContaining(field.owner().declaration().name()).stream()
        .filter(file -> !file.path().equals(field.owner().file().path()))
        .filter(project.sources().perhapsContaining(List.of(field.declaration().name())))
        .anyMatch(file -> assignment.matcher(project.contentOf(file)).find());
  }

  /** Returns whether {@code expression} is {@code name}, qualified or not. */
  public static boolean names(Expression expression, String name) {
    return expression.lastName().equals(Optional.of(name));
  }
}
