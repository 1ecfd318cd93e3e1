package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.stream.Stream;

/** Tells Hibernate's own generators of ids from those that may keep an id that the code has set. */
final class IdGenerators {

  private IdGenerators() {}

  /** Returns whether the id of a new entity may be one that the application has chosen. */
  static boolean mayKeepAssignedId(TypeSymbol entity) {
    return entity.lineage().stream().anyMatch(IdGenerators::hasOwnGenerator);
  }

  private static boolean hasOwnGenerator(TypeSymbol owner) {
    List<Annotation> all =
        Stream.of(
                owner.declaration().annotations().stream(),
                owner.declaration().fields().stream().flatMap(it -> it.annotations().stream()),
                owner.declaration().methods().stream().flatMap(it -> it.annotations().stream()))
            .flatMap(annotations -> annotations)
            .toList();
    boolean declaredElsewhere =
        all.stream().anyMatch(each -> each.member("generator").isPresent())
            && all.stream().noneMatch(each -> each.simpleName().endsWith("Generator"))
            && owner.project().mentions("GenericGenerator");
    return declaredElsewhere || all.stream().anyMatch(each -> isOwn(each, owner));
  }

  private static boolean isOwn(Annotation annotation, TypeSymbol owner) {
    return switch (annotation.simpleName()) {
      case "MapsId" -> true;
      case "GenericGenerator" ->
          ConstantTexts.in(annotation, owner, "strategy").stream()
              .noneMatch(IdGenerators::alwaysGenerates);
      default ->
          owner
              .resolveName(annotation.name())
              .flatMap(JavaType::symbol)
              .filter(own -> own.declaration().annotation("IdGeneratorType").isPresent())
              .isPresent();
    };
  }

  private static boolean alwaysGenerates(String strategy) {
    return Stream.of(
            "uuid",
            "native",
            "identity",
            "increment",
            "sequence",
            "enhanced-",
            "org.hibernate.id.UUID",
            "org.hibernate.id.enhanced.")
        .anyMatch(strategy::startsWith);
  }
}
