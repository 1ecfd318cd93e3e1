package dev.eoslint.analyzer.lint.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KotlinSuppressionsTest {
  private static List<String> scopesIn(String content) {
    return KotlinSuppressions.in(new SourceText("A.kt", content)).stream()
        .map(each ->
            "%s %d-%d %s"
                .formatted(
                    each.rules().get(0).name(),
                    each.scope().startLine(),
                    each.scope().endLine(),
                    each.reason())
                .strip())
        .toList();
  }

  @Test
  void aCommentCoversTheNextStatementOrTheHeadOfADeclaration() {
    assertThat(
            scopesIn(
                """
                // eoslint:ignore[a] head
                @KafkaListener(topics = ["orders"])
                fun on(order: String) {
                    // eoslint:ignore[b] chain
                    runCatching { bill(order) }
                        .onFailure { log(it) }
                    ship(order) // eoslint:ignore[c] line
                    println("// eoslint:ignore[d] text")
                }
                """))
        .containsExactly("a 2-3 head", "b 5-6 chain", "c 7-7 line");
  }

  @Test
  void anAnnotationCoversAllOfWhatItIsOn() {
    assertThat(
            scopesIn(
                """
                @file:Suppress("eoslint:a")
                @Suppress("unused", "eoslint:b") // why
                fun on() {
                    @Suppress("eoslint:c")
                    send(
                    )
                    @Suppress("unused")
                    val x = 1
                }
                """))
        .containsExactly("a 1-10", "b 2-9 why", "c 4-6");
  }
}
