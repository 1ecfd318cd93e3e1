package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Collects, from syntax alone, the names of the methods that code calls or refers to and of the
 * types that it instantiates. They serve as a cheap call graph, for example to order entry points
 * and to find unused methods.
 */
public final class CalledNames {

  private static final String CREATION = "new ";

  private CalledNames() {}

  /** Returns the names in the body of {@code method}, those of creations behind {@code new}. */
  public static Set<String> in(Method method) {
    Set<String> names = new LinkedHashSet<>();
    method.body().ifPresent(body -> walk(names).visit(body));
    return names;
  }

  /** Returns the names anywhere in {@code type}. */
  public static Set<String> in(TypeDeclaration type) {
    Set<String> names = new LinkedHashSet<>();
    walk(names).visit(type);
    return names;
  }

  /** Returns the methods that a lambda or method reference calls. */
  public static Set<String> methodsIn(Expression function) {
    Set<String> names = new LinkedHashSet<>();
    walk(names).visit(function);
    names.removeIf(name -> name.startsWith(CREATION));
    return names;
  }

  /** Returns what a caller of {@code method} must name: a method or a created type. */
  public static String of(MethodSymbol method) {
    return method.declaration().isConstructor()
        ? ofCreation(method.owner().declaration().name())
        : method.declaration().name();
  }

  /** Returns what the creation of an object of {@code type} is called, which no method is. */
  public static String ofCreation(String type) {
    return CREATION + type;
  }

  private static TreeWalk walk(Set<String> names) {
    return new TreeWalk(expression -> {
      expression.methodName().ifPresent(names::add);
      if (expression instanceof Expression.Creation creation) {
        names.add(ofCreation(creation.type().simpleName()));
      }
    });
  }
}
