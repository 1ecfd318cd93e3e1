package dev.eoslint.analyzer.kotlin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import org.junit.jupiter.api.Test;

final class KotlinTextTest {
  private static KotlinText of(String content) {
    return new KotlinText(new SourceText("A.kt", content));
  }

  @Test
  void commentsNestAndDoNotStartInStrings() {
    KotlinText file = of("val a = \"// ${b(\"/*\")}\" /* c /* d */ e */ + '\"' // f");

    assertThat(file.comments().entrySet())
        .extracting(each -> file.text().content().substring(each.getKey(), each.getValue()))
        .containsExactly("/* c /* d */ e */", "// f");
  }

  @Test
  void aRawStringHasNoEscapes() {
    assertThat(of("val a = \"\"\"\\\"\"\"\nfun b() {}").declarations())
        .extracting(KotlinText.Declaration::name)
        .containsExactly("a", "b");
  }

  @Test
  void aDeclarationReachesFromItsAnnotationsToTheEndOfItsBody() {
    KotlinText file =
        of(
            """
            class Orders(val topic: String, val size: Int) : Base(), Closeable {
                @KafkaListener(
                    topics = ["orders"],
                )
                private fun <T> List<T>.on(order: String) =
                    bill(order)
                        ?.also { ship(it) }
                fun `the rest`() {}
            }
            """);

    assertThat(file.declarations())
        .extracting(each ->
            "%s %d-%d"
                .formatted(
                    each.name(), file.text().lineOf(each.start()), file.text().lineOf(each.end())))
        .containsExactly("Orders 1-9", "topic 1-1", "size 1-1", "on 2-7", "the rest 8-8");
    assertThat(file.around(new Site("A.kt", 7, 20, 7, 24)))
        .extracting(KotlinText.Declaration::name)
        .containsExactly("Orders", "on");
  }

  @Test
  void thePackageNeedNotMatchTheFolder() {
    assertThat(
            of("// package a\n@file:JvmName(\"B\")\r\npackage com.`in`.shop\r\n").packageFolder())
        .isEqualTo("com/in/shop/");
    assertThat(of("fun main() {}").packageFolder()).isEmpty();
  }

  @Test
  void halfTypedCodeStillHasAnOutline() {
    assertThat(of("}) fun a( { \"open\nfun b() = /* open").declarations())
        .extracting(KotlinText.Declaration::name)
        .containsExactly("a", "b");
  }
}
