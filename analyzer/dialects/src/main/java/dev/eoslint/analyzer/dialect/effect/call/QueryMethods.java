package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.CallRule;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.catalogue.TypeRules;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the methods of clients and repositories that only read their store. */
final class QueryMethods {
  private QueryMethods() {}

  /**
   * Returns whether all methods of this name are such, by a row of the tables or by Spring Data's
   * naming rules.
   */
  static boolean includes(JavaType type, String name, Catalogue catalogue) {
    Optional<TypeSymbol> own = type.symbol();
    if (own.isPresent()) {
      return own.get().isInterface()
          && own.get().superTypeNames().stream()
              .anyMatch(parent -> catalogue.isMarked("repository", parent))
          && Guess.UNLISTED_READ.matches(name)
          && !Guess.UNLISTED_READ_AND_WRITE.matches(name.replaceFirst("By[A-Z].*", ""))
          && own.get().lineage().stream()
              .flatMap(owner -> owner.declaredMethods(method -> method.name().equals(name)))
              .map(MethodSymbol::declaration)
              .noneMatch(method ->
                  method.body().isPresent()
                      || method.hasAnnotation("Modifying")
                      || method.hasAnnotation("Procedure"));
    }
    List<CallRule> rows = rowsOf(type, name, catalogue).toList();
    return (!rows.isEmpty() && rows.stream().allMatch(row -> row.onlyReads() || row.isInert()))
        || viewOf(type, name, catalogue).isPresent();
  }

  /**
   * Returns whether it is such a method, and its result is no client. A client's inert method, such
   * as {@code getDelegate}, may return another.
   */
  static boolean returnsData(JavaType type, String name, Catalogue catalogue) {
    return includes(type, name, catalogue)
        && (rowsOf(type, name, catalogue).allMatch(CallRule::onlyReads)
            || catalogue.rulesOf(type.name()).stream()
                .allMatch(own -> own.rules().stream().allMatch(CallRule::isInert)));
  }

  /**
   * Returns the view of a store that a method hands out, whose calls are then judged themselves.
   */
  static Optional<JavaType> viewOf(JavaType client, String name, Catalogue catalogue) {
    return rowsOf(client, name, catalogue)
        .filter(row -> !row.acts())
        .flatMap(row -> row.steps().stream())
        .filter(step -> step.kind() == RowStep.Kind.NEW)
        .map(RowStep::text)
        .filter(view -> catalogue.rulesOf(view).filter(QueryMethods::isView).isPresent())
        .map(JavaType::library)
        .findFirst();
  }

  /**
   * Returns whether each call on such a type stands alone. The links of a request's chain do not.
   */
  private static boolean isView(TypeRules type) {
    return type.receiver().kind().equals(Optional.of(EffectKind.KEY_VALUE_STORE))
        || type.rules().stream().allMatch(CallRule::isInert);
  }

  private static Stream<CallRule> rowsOf(JavaType type, String name, Catalogue catalogue) {
    return catalogue.rulesOf(type.name()).stream()
        .flatMap(rules -> rules.rules().stream())
        .filter(
            row -> row.methods().contains(name) || (row.isInert() && row.methods().contains("*")));
  }
}
