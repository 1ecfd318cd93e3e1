package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The unique constraints that JPA, Hibernate and Spring Data MongoDB annotations declare. */
final class UniqueConstraints {

  private UniqueConstraints() {}

  /** Returns the fields of each constraint that does not include the identifier. */
  static List<List<String>> of(TypeSymbol entity, Optional<String> identifier) {
    List<Variable> fields = variablesOf(entity);
    Stream<List<String>> onFields =
        fields.stream()
            .filter(field ->
                field.annotations().stream()
                    .anyMatch(each -> isUnique(each) && appliesTo(each, field)))
            .map(field -> List.of(field.name()));
    Stream<List<String>> onClasses =
        entity.lineage().stream()
            .flatMap(UniqueConstraints::columnsOfKeys)
            .map(columns -> fieldsNamed(columns, entity));
    return Stream.concat(onFields, onClasses)
        .filter(key -> identifier.filter(key::contains).isEmpty())
        .toList();
  }

  private static Stream<List<String>> columnsOfKeys(TypeSymbol type) {
    return type.declaration().annotations().stream()
        .flatMap(annotation ->
            Stream.concat(
                Stream.of(annotation),
                AnnotationMembers.nested(annotation, "uniqueConstraints", "indexes", "value")
                    .stream()))
        .filter(UniqueConstraints::isUnique)
        .map(key -> ConstantTexts.in(key, type, "columnNames", "columnList", "def"));
  }

  /** Returns the fields of a key of the schema, if each of its columns has one. */
  static Optional<List<String>> fieldsOf(List<String> columns, TypeSymbol entity) {
    return Optional.of(fieldsNamed(columns, entity))
        .filter(fields -> !fields.isEmpty() && fields.size() == columns.size());
  }

  /**
   * Returns whether an annotation takes effect on a field. {@code @JoinColumn} needs an
   * association.
   */
  private static boolean appliesTo(Annotation annotation, Variable field) {
    return !annotation.simpleName().equals("JoinColumn")
        || field.hasAnnotation("OneToOne")
        || field.hasAnnotation("ManyToOne");
  }

  private static boolean isUnique(Annotation annotation) {
    return annotation.simpleName().equals("NaturalId")
        || annotation.simpleName().equals("UniqueConstraint")
        || AnnotationMembers.isTrue(annotation, "unique");
  }

  private static List<Variable> variablesOf(TypeSymbol entity) {
    return entity.lineage().stream()
        .flatMap(owner -> owner.declaration().fields().stream())
        .toList();
  }

  private static List<String> fieldsNamed(List<String> names, TypeSymbol entity) {
    Set<String> columns =
        names.stream()
            .flatMap(list -> Stream.of(list.split("\\W+", 0)))
            .map(Words::relaxed)
            .collect(Collectors.toSet());
    return entity.lineage().stream()
        .flatMap(owner ->
            owner.declaration().fields().stream()
                .filter(
                    field -> namesOf(field, owner).map(Words::relaxed).anyMatch(columns::contains)))
        .map(Variable::name)
        .toList();
  }

  private static Stream<String> namesOf(Variable field, TypeSymbol owner) {
    return Stream.concat(
        Stream.of(field.name()),
        field.annotations().stream()
            .flatMap(column -> ConstantTexts.in(column, owner, "name").stream()));
  }
}
