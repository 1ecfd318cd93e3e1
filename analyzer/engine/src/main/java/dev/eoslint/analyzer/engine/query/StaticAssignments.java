package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /** Searches other files only for a string, which may name a topic, a group or an id. */
  private static boolean search(FieldSymbol field) {
    Variable declaration = field.declaration();
    // Command-line parsers and containers assign annotated fields by reflection.
    boolean open =
        declaration.modifiers().contains("private")
            ? declaration.hasAnnotation("Setter")
            : !declaration.type().simpleName().equals("String")
                || !declaration.annotations().isEmpty();
    return open || laterAssignments(field).findAny().isPresent();
  }

  /** Returns whether the file that declares {@code field} assigns it after the class is loaded. */
  public static boolean isAssignedInOwnFile(FieldSymbol field) {
    return laterAssignments(field)
        .anyMatch(site -> site.file().equals(field.declaration().site().file()));
  }

  private static Stream<Site> laterAssignments(FieldSymbol field) {
    return field.assignments().stream()
        .map(each -> each.expression().site())
        .filter(site -> !runsOnlyOnLoading(site, field.owner()));
  }

  /**
   * Returns the static blocks that use {@code field}, themselves or through methods of their class.
   */
  public static List<Statement.Block> blocksUsing(FieldSymbol field) {
    return staticBlocks(field.owner().declaration())
        .filter(block -> uses(block, field, new HashSet<>()))
        .toList();
  }

  private static boolean uses(Statement.Block code, FieldSymbol field, Set<MethodSymbol> entered) {
    return TreeWalk.find(Expression.class, code)
        .map(each -> new TypedExpression(each, field.owner()))
        .anyMatch(each ->
            each.mayName(field)
                || each.likelyCallee()
                    .filter(helper ->
                        helper.owner().equals(field.owner())
                            && helper.declaration().isStatic()
                            && entered.add(helper))
                    .flatMap(helper -> helper.declaration().body())
                    .filter(body -> uses(body, field, entered))
                    .isPresent());
  }

  private static boolean runsOnlyOnLoading(Site place, TypeSymbol type) {
    return isInStaticBlock(place, type)
        || type.declaredMethods(method ->
                method.isStatic()
                    && method.modifiers().contains("private")
                    && method.body().filter(body -> runsWith(place, body)).isPresent())
            .anyMatch(StaticAssignments::isOnlyCalledOnLoading);
  }

  private static boolean isOnlyCalledOnLoading(MethodSymbol method) {
    List<Expression> uses = method.calls().map(TypedExpression::expression).toList();
    return !uses.isEmpty()
        && uses.stream()
            .allMatch(use ->
                use instanceof Expression.Call && isInStaticBlock(use.site(), method.owner()));
  }

  private static boolean isInStaticBlock(Site place, TypeSymbol type) {
    return staticBlocks(type.declaration()).anyMatch(block -> runsWith(place, block));
  }

  /**
   * Returns false for a place in a function, such as a shutdown hook, which can run at any time.
   */
  private static boolean runsWith(Site place, Statement.Block code) {
    return code.site().contains(place) && !Syntax.inFunctionOf(code).test(place);
  }

  private static Stream<Statement.Block> staticBlocks(TypeDeclaration type) {
    return type.initialisers().stream()
        .filter(TypeDeclaration.Initialiser::isStatic)
        .map(TypeDeclaration.Initialiser::body);
  }
}
