package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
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

  private record Part(Expression code, TypeSymbol scope) {}

  /** Returns the string that literals and constants of the project add up to. */
  public static Optional<String> of(Expression code, TypeSymbol scope) {
    StringBuilder text = new StringBuilder();
    Deque<Part> parts = new ArrayDeque<>(List.of(new Part(code, scope)));
    for (int count = 0; count < MOST_PARTS && !parts.isEmpty(); count++) {
      Part part = parts.pop();
      if (part.code() instanceof Expression.Literal literal) {
        text.append(literal.text());
      } else if (part.code() instanceof Expression.Binary sum && sum.operator().equals("+")) {
        parts.push(new Part(sum.right(), part.scope()));
        parts.push(new Part(sum.left(), part.scope()));
      } else {
        Optional<Part> constant =
            field(part.code(), part.scope())
                .flatMap(ConstantTexts::initialiser)
                .or(() -> returnedBy(part.code(), part.scope()));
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

  /** Returns the {@code x} of {@code topic()}, for {@code private String topic() { return x; }}. */
  private static Optional<Part> returnedBy(Expression code, TypeSymbol scope) {
    if (!(code instanceof Expression.Call call)
        || call.scope().isPresent()
        || !call.arguments().isEmpty()) {
      return Optional.empty();
    }
    return scope.methods(call.name(), 0).stream()
        .filter(scope::runsOnly)
        .findFirst()
        .flatMap(
            method ->
                method
                    .declaration()
                    .body()
                    .map(Statement.Block::statements)
                    .filter(body -> body.size() == 1)
                    .flatMap(
                        body ->
                            body.get(0) instanceof Statement.Return exit
                                ? exit.value()
                                : Optional.empty())
                    .map(value -> new Part(value, method.owner())));
  }

  private static Optional<Part> initialiser(FieldSymbol field) {
    return field.declaration().initialiser().map(value -> new Part(value, field.owner()));
  }

  private static Optional<FieldSymbol> field(Expression code, TypeSymbol scope) {
    if (code instanceof Expression.Select select) {
      return select
          .scope()
          .dottedName()
          .flatMap(scope::resolveName)
          .flatMap(JavaType::symbol)
          .flatMap(type -> type.field(select.name()));
    }
    return code.dottedName()
        .flatMap(name -> scope.fieldInScope(name).or(() -> imported(name, scope)));
  }

  private static Optional<FieldSymbol> imported(String name, TypeSymbol scope) {
    return scope.file().imports().stream()
        .filter(each -> each.mayImportMember(name))
        .flatMap(each -> scope.named(each.memberOwner()).symbol().stream())
        .flatMap(type -> type.field(name).stream())
        .findFirst();
  }
}
