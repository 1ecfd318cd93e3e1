package dev.eoslint.analyzer.frontend.java.generated;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The nested type of constants that Lombok's {@code @FieldNameConstants} generates. */
record FieldNames(LombokNames names) {
  private static final Set<String> CONSTANT = Set.of("public", "static", "final");

  /** Returns the nested type, with the members that the source declares in it. */
  Optional<TypeDeclaration> of(TypeDeclaration type) {
    return names
        .find(type.annotations(), "FieldNameConstants")
        .map(annotation -> constants(type, annotation));
  }

  private TypeDeclaration constants(TypeDeclaration owner, Annotation annotation) {
    String name =
        AnnotationMembers.strings(annotation, "innerTypeName").stream()
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse("Fields");
    boolean asEnum = AnnotationMembers.isTrue(annotation, "asEnum");
    Optional<TypeDeclaration> written =
        owner.memberTypes().stream().filter(member -> member.name().equals(name)).findFirst();
    List<Variable> fields = new ArrayList<>(written.map(TypeDeclaration::fields).orElse(List.of()));
    List<TypeDeclaration.EnumConstant> constants =
        new ArrayList<>(written.map(TypeDeclaration::enumConstants).orElse(List.of()));
    for (Variable field : owner.fields()) {
      boolean declared =
          fields.stream().anyMatch(other -> other.name().equals(field.name()))
              || constants.stream().anyMatch(other -> other.name().equals(field.name()));
      if (declared || !isIncluded(field, annotation)) {
        continue;
      }
      if (asEnum) {
        constants.add(new TypeDeclaration.EnumConstant(field.site(), field.name(), List.of()));
      } else {
        fields.add(constant(field));
      }
    }
    return new TypeDeclaration(
        written.map(TypeDeclaration::site).orElse(annotation.site()),
        written.map(TypeDeclaration::nameSite).orElse(annotation.site()),
        asEnum ? TypeDeclaration.Kind.ENUM : TypeDeclaration.Kind.CLASS,
        name,
        List.of(),
        written.map(TypeDeclaration::extended).orElse(List.of()),
        written.map(TypeDeclaration::implemented).orElse(List.of()),
        fields,
        written.map(TypeDeclaration::methods).orElse(List.of()),
        List.of(),
        constants,
        List.of(),
        List.of(),
        CONSTANT,
        List.of());
  }

  private static boolean isIncluded(Variable field, Annotation annotation) {
    return isMarked(field, "Include")
        || !(isMarked(field, "Exclude")
            || field.isStatic()
            || field.modifiers().contains("transient")
            || AnnotationMembers.isTrue(annotation, "onlyExplicitlyIncluded"));
  }

  /** {@code ToString} and {@code EqualsAndHashCode} have marks of the same simple names. */
  private static boolean isMarked(Variable field, String mark) {
    return field.annotations().stream()
        .map(Annotation::name)
        .anyMatch(name -> name.equals(mark) || name.endsWith("FieldNameConstants." + mark));
  }

  private static Variable constant(Variable field) {
    Expression text =
        new Expression.Literal(field.site(), Expression.LiteralKind.STRING, field.name());
    return new Variable(
        field.site(),
        field.name(),
        new GeneratedCode(field.site()).type("String"),
        Optional.of(text),
        CONSTANT,
        List.of());
  }
}
