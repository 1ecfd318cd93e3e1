package dev.eoslint.analyzer.frontend.java.simplify;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeDeclaration;

/** Applies all simplifications to the methods of a file. */
public final class Simplifier {
  private Simplifier() {}

  /** Returns {@code file} in its simple form. */
  public static JavaFile simplified(JavaFile file) {
    return new JavaFile(
        file.path(),
        file.packageName(),
        file.imports(),
        file.types().stream().map(Simplifier::simplified).toList());
  }

  private static TypeDeclaration simplified(TypeDeclaration type) {
    TimingWrappers wrappers = new TimingWrappers(type);
    return new TypeDeclaration(
        type.site(),
        type.nameSite(),
        type.kind(),
        type.name(),
        type.typeParameters(),
        type.extended(),
        type.implemented(),
        type.fields(),
        type.methods().stream().map(method -> simplified(method, wrappers)).toList(),
        type.initialisers(),
        type.enumConstants(),
        type.recordComponents(),
        type.memberTypes().stream().map(Simplifier::simplified).toList(),
        type.modifiers(),
        type.annotations());
  }

  private static Method simplified(Method method, TimingWrappers wrappers) {
    return new Method(
        method.site(),
        method.nameSite(),
        method.name(),
        method.parameters(),
        method.variableArity(),
        method.returnType(),
        method.body().map(body -> simplified(body, method, wrappers)),
        method.modifiers(),
        method.annotations());
  }

  private static Statement.Block simplified(
      Statement.Block body, Method method, TimingWrappers wrappers) {
    return NamedConditions.inlined(LocalSuppliers.unwrapped(wrappers.removedFrom(body), method));
  }
}
