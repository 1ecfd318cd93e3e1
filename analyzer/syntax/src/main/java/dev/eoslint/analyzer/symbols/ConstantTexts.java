package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Evaluates constant strings, such as those of annotations, without running any code. */
public final class ConstantTexts {

  /** Bounds constants that refer to each other. */
  private static final int MOST_PARTS = 64;

  private ConstantTexts() {}

  /** Returns the string that literals and constants of the project add up to. */
  public static Optional<String> of(Expression code, TypeSymbol scope) {
    StringBuilder text = new StringBuilder();
    Deque<TypedExpression> parts = new ArrayDeque<>(List.of(new TypedExpression(code, scope)));
    for (int count = 0; count < MOST_PARTS && !parts.isEmpty(); count++) {
      TypedExpression part = parts.pop();
      if (part.expression() instanceof Expression.Literal literal) {
        text.append(literal.text());
      } else if (part.expression() instanceof Expression.Binary sum && sum.operator().equals("+")) {
        parts.push(part.part(sum.right()));
        parts.push(part.part(sum.left()));
      } else {
        Optional<TypedExpression> constant =
            part.field()
                .filter(field -> isNamedAsConstant(part, field))
                .flatMap(FieldSymbol::initializer)
                .or(() -> StepBack.toImmediateResult(part));
        if (constant.isEmpty()) {
          return Optional.empty();
        }
        parts.push(constant.get());
      }
    }
    return parts.isEmpty() ? Optional.of(text.toString()) : Optional.empty();
  }

  /** Returns the strings of the members. A constant of a library is given by its simple name. */
  public static List<String> in(Annotation annotation, TypeSymbol scope, String... members) {
    return AnnotationMembers.elements(annotation, members)
        .flatMap(value -> of(value, scope).or(value::lastName).stream())
        .toList();
  }

  /** Returns false for the field of an object, which need not keep its initial value. */
  private static boolean isNamedAsConstant(TypedExpression name, FieldSymbol field) {
    return name.expression() instanceof Expression.Name
        || field.declaration().isStatic()
        || field.owner().isInterface();
  }
}
