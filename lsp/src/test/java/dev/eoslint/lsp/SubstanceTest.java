package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.SourceText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SubstanceTest {

  /** A tilde stands for a line end. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          true,  A.java,       a=b;,                       /* c */ a = b; // d
          true,  A.java,       // eoslint:ignore[x] y~a;,  // eoslint:ignore[x] y~~// z~a;
          false, A.java,       a = - -b;,                  a = --b;
          false, A.java,       a = "// b";,                a = "// c";
          false, A.java,       a;,                         a; /*
          false, A.java,       a; // eoslint:ignore[x] y,  a;~// eoslint:ignore[x] y
          false, A.java,       @S("eoslint:x"~) // y,      @S("eoslint:x"~)
          true,  a.yml,        a: b~c: d,                  a: b~~ # e~c: d
          false, a.yml,        a: |~ b~ c,                 a: |~ b~ # d~ c
          false, a.yml,        a: b,                       a: b~# eoslint:ignore[x] y
          false, a.properties, a=b~c=d,                    a=b~#---~c=d
          false, a.properties, a=b\\~c,                    a=b\\~~c
          false, A.kt,         val a,                      val a // b
          """)
  void tellsWhetherAnEditCanChangeFindings(boolean same, String name, String before, String after) {
    assertThat(of(name, before).isSameAs(of(name, after))).isEqualTo(same);
  }

  private static Substance of(String name, String text) {
    return Substance.of(new SourceText(name, text.replace('~', '\n')));
  }
}
