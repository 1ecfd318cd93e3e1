package dev.eoslint.analyzer.dialect.mutiny;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.ProbedCode;
import dev.eoslint.analyzer.facts.FactCollector;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MutinySemanticsTest {

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "a.map(x -> x + \"b\"); ab",
        "a.onItem().transformToUni(x -> Uni.createFrom().item(x + \"b\")); ab",
        "a.chain(() -> Uni.createFrom().item(() -> \"b\")); b",
        "a.call(x -> Uni.createFrom().item(\"b\")); a",
        "a.replaceWith(Uni.createFrom().item(\"b\")); b",
        "a.map(io.smallrye.mutiny.unchecked.Unchecked.function(x -> x + \"b\")); ab",
        "a.plug(chain -> chain.map(x -> x + \"b\")); ab",
        "a.onItem().ifNotNull().transform(x -> \"b\"); a|b",
        "a.onFailure().retry().atMost(3); a"
      })
  void waitingGivesTheItem(String chain, String item) {
    assertThat(seen("see(" + chain + ".await().indefinitely());")).containsExactly(item);
  }

  @Test
  void operatorsRunOnSubscriptionAndInOrder() {
    assertThat(
            seen(
                """
                Uni<String> chain = a.invoke(x -> see("first")).invoke(x -> see("second"));
                see("assembled");
                chain.subscribe().with(x -> see(x));
                """))
        .containsExactly("assembled", "first", "second", "a");
  }

  @Test
  void droppedChainNeverRuns() {
    assertThat(seen("a.invoke(x -> see(x));")).isEmpty();
  }

  @Test
  void codeGoesOnAfterARecoveredFailure() {
    assertThat(
            seen(
                """
                a.invoke(x -> { throw new IllegalStateException(); })
                    .onFailure().recoverWithNull().await().indefinitely();
                see("after");
                """))
        .containsExactly("after");
  }

  @Test
  void chainThatALoopExtendsEnds() {
    assertThat(
            seen(
                """
                for (String each : arguments) {
                  a = a.map(x -> x);
                }
                see(a.await().indefinitely());
                """))
        .containsExactly("a");
  }

  private List<String> seen(String statements) {
    return ProbedCode.in(root)
        .with(new MutinySemantics(new FactCollector()))
        .with(
            """
            import io.smallrye.mutiny.Uni;

            class Chains {
              public static void main(String[] arguments) {
                Uni<String> a = Uni.createFrom().item("a");
                %s
              }
            }
            """
                .formatted(statements))
        .run()
        .values();
  }
}
