package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;

/**
 * Recognizes a method that nothing in the project calls or names, and that no framework can call
 * either, because it has no annotation and overrides no library method.
 */
public final class UncalledMethods {
  /** A name that more files contain is taken to be called, which saves parsing them. */
  private static final int MOST_FILES = 12;

  private UncalledMethods() {}

  public static boolean isOne(MethodSymbol method) {
    Method declared = method.declaration();
    boolean plain =
        !declared.isMain()
            && !declared.isConstructor()
            && declared.annotations().isEmpty()
            && (declared.isStatic()
                || method
                    .owner()
                    .allSuperTypes()
                    .allMatch(parent ->
                        parent.symbol().isPresent() || parent.is("java.lang.AutoCloseable")))
            && !declared.name().equals("close");
    return plain && !isNamed(declared.name(), method.owner().project());
  }

  private static boolean isNamed(String name, JavaProject project) {
    List<SourceFile> files = project.filesContaining(name);
    return files.size() > MOST_FILES
        || project.mentions('"' + name + '"')
        || files.stream()
            .flatMap(file -> project.typesIn(file).stream())
            .anyMatch(type -> CalledNames.in(type.declaration()).contains(name));
  }
}
