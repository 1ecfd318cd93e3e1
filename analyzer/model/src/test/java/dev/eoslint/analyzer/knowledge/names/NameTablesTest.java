package dev.eoslint.analyzer.knowledge.names;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the rows of both tables. {@code ArchitectureTest} shows that the product uses each. */
final class NameTablesTest {
  @ParameterizedTest
  @EnumSource(Guess.class)
  void guessHoldsForItsExampleAndNotForItsCounterexample(Guess guess) {
    assertThat(guess.question()).contains("?");
    assertThat(guess.row().field("example")).isNotEmpty().matches(guess::matches);
    assertThat(guess.row().field("counterexample")).isNotEmpty().doesNotMatch(guess::matches);
  }

  @ParameterizedTest
  @EnumSource(LibraryName.class)
  void libraryNameIsExplainedAndDoesNotMatchEverything(LibraryName name) {
    assertThat(name.row().field("meaning")).endsWith(".");
    assertThat(name.matches("no name")).isFalse();
  }

  @Test
  void wordsMatchOnlyAsAWhole() {
    assertThat(Guess.DATABASE_WORD.occursIn("SQLOrderWriter")).isTrue();
    assertThat(Guess.DATABASE_WORD.occursIn("ReportWriter")).isFalse();
    assertThat(Guess.DATABASE_WORD.ends("order_repo")).isTrue();
    assertThat(Guess.DATABASE_WORD.ends("repoOrder")).isFalse();
    assertThat(Guess.DATABASE_WORD.ends("")).isFalse();
  }

  @Test
  void partIsTheGroupThatHasMatched() {
    assertThat(LibraryName.CHANNEL_KEY.partOf("orders.topic")).contains("orders");
    assertThat(LibraryName.CHANNEL_KEY.partOf("\"eu.orders\".topic")).contains("eu.orders");
    assertThat(LibraryName.FUNCTION_BINDING.partOf("pay-in-0.group")).isEmpty();
    assertThat(LibraryName.CLASS_LITERAL.partsOf("of(A.class, B.class)")).containsExactly("A", "B");
  }
}
