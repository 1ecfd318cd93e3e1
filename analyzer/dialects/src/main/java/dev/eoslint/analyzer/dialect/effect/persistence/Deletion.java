package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.Write;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Optional;
import java.util.Set;

/**
 * What the caller notices when it deletes the same entities again.
 *
 * <p>Source: {@code SimpleJpaRepository}, and the runs of {@code verification/store-proofs}.
 */
record Deletion(Store store, Optional<JavaType> entity, Invocation call) {

  /** Notes which rows are gone for the inserts that follow. */
  void noteRemoval() {
    boolean queued =
        entity
                .flatMap(JavaType::symbol)
                .flatMap(type -> type.declaration().annotation("Entity"))
                .isPresent()
            && !call.method().endsWith("InBatch");
    Replacements.addDeletion(
        store,
        EffectReporter.callOf(call),
        DerivedCriteria.of(call),
        queued ? Replacements.Removal.AT_FLUSH : Replacements.Removal.AT_ONCE,
        call);
  }

  Write write() {
    Write write = Write.of(store, Write.Kind.DELETE);
    return needsRow()
        ? write.with(WriteDetails.NONE.throwingIfMissing("EmptyResultDataAccessException"))
        : write;
  }

  /**
   * Returns the count or the list of a derived query such as {@code deleteByAccount}, which a retry
   * finds empty.
   */
  AbstractValue result() {
    return Syntax.isDropped(call.site(), call.frame())
            || !call.method().contains("By")
            || needsRow()
        ? call.derivedResult()
        : Checks.resultOf(
            Check.Kind.UNTRACKED, EffectReporter.callOf(call), store, call.derivedResult(), call);
  }

  /**
   * Returns whether it deletes by id before Spring Data JPA 3, whose entities have {@code javax}
   * annotations.
   */
  private boolean needsRow() {
    return Set.of("deleteById", "deleteAllById").contains(call.method())
        && call.type().flatMap(JavaType::symbol).stream()
            .flatMap(repository -> repository.superTypeNames().stream())
            .anyMatch(name -> name.startsWith("org.springframework.data."))
        && entity.flatMap(JavaType::symbol).stream()
            .flatMap(type -> type.annotationTypes(type.declaration().annotations()))
            .anyMatch("javax.persistence.Entity"::equals);
  }
}
