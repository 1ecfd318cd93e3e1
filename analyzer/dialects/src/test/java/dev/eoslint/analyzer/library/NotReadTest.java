package dev.eoslint.analyzer.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import org.junit.jupiter.api.Test;

final class NotReadTest {
  /** A type that is read has a symbol, and the tables describe only types without one. */
  @Test
  void noTypeOfTheEffectTablesIsRead() {
    assertThat(Catalogue.load().rules().keySet())
        .isNotEmpty()
        .allMatch(type -> NotRead.covers(type.replace('.', '/')));
  }

  @Test
  void aCompanysPackageIsRead() {
    assertThat(NotRead.covers("com/acme/kafka/")).isFalse();
  }
}
