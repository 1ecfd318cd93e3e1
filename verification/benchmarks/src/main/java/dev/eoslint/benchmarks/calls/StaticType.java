package dev.eoslint.benchmarks.calls;

import com.github.javaparser.ast.body.TypeDeclaration;
import java.util.Optional;

/**
 * The declared type of an expression.
 *
 * @param name its simple name
 * @param declaration nothing for a library's type
 * @param isElement whether the expression may only hold such objects, as a list or a map does
 */
record StaticType(String name, Optional<TypeDeclaration<?>> declaration, boolean isElement) {
  static StaticType of(TypeDeclaration<?> type) {
    return new StaticType(type.getNameAsString(), Optional.of(type), false);
  }

  StaticType asElement() {
    return new StaticType(name, declaration, true);
  }
}
