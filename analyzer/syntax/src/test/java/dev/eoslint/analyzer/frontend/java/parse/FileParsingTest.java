package dev.eoslint.analyzer.frontend.java.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FileParsingTest {

  private static final String CODE =
      """
      /* A licence. */
      package sample;

      import static java.util.List.*;
      import lombok.Getter;

      /** Größe 😀. */
      @Getter class Crane extends Machine {
      \tprivate final String name = "a  /* b */"; // c
        Crane() { this(1/**/+ +2); }
        Crane(int load) {
          super(load >> 1, (List<List<Load>>) null);
        }
        static { System.out.println('"'); }
        String query(int kind) {
          return switch (kind) {
            case 1 -> \"""
                select *
                  from cranes\""" + 1.5e-3;
            default -> { yield name; }
          };
        }
        record Load(int tons) { Load { check(tons); } }
        @Getter private enum Side { LEFT { int sign() { return -1; } }; int sign() { return 1; } }
      }
      """;

  private static final String BROKEN =
      """
      class Crane {
        void lift() { up(); }
        void turn() { left() right(); }
        void drop() { down() now(); }
      }
      """;

  private final List<Notice> later = new ArrayList<>();

  private ParsedJava parse(String code, boolean bodiesWait) {
    return new FileParsing(new SourceText("Crane.java", code), List.of(), later::add)
        .parse(body -> bodiesWait);
  }

  private static ParsedJava verbatim(String code) {
    return new JavaSyntax(Tokens.of(new SourceText("Crane.java", code)), Preamble.NONE).verbatim();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void excerptsGiveTheTreeAndTheSitesOfTheWholeText(String lineEnd) {
    String code = CODE.replace("\n", lineEnd);
    ParsedJava expected = verbatim(code);

    assertThat(expected.notices()).isEmpty();
    assertThat(parse(code, false)).isEqualTo(expected);
    assertThat(parse(code, true)).isEqualTo(expected);
    assertThat(later).isEmpty();
  }

  @Test
  void eachBrokenBodyIsReportedWhenItIsRead() {
    ParsedJava parsed = parse(BROKEN, true);
    List<Method> methods = parsed.file().types().get(0).methods();
    assertThat(methods.get(0).body().orElseThrow().statements()).hasSize(1);
    assertThat(parsed.notices()).isEmpty();
    assertThat(later).isEmpty();

    assertThat(methods).extracting(Method::isUnreadable).containsExactly(false, true, true);

    assertThat(later).extracting(notice -> notice.site().startLine()).containsExactly(3, 4);
    assertThat(later).containsAll(verbatim(BROKEN).notices());
  }

  @Test
  void aBodyTellsWhatItCannotMentionWithoutBeingParsed() {
    Method turn = parse(BROKEN, true).file().types().get(0).methods().get(1);

    assertThat(turn.mayMention("left")).isTrue();
    assertThat(turn.mayMention("down")).isFalse();
    assertThat(later).isEmpty();
  }

  @Test
  void messagesNameTheLinesOfTheFile() {
    assertThat(parse("// a\nclass Crane {\n\n  int # load;\n}", true).notices())
        .singleElement()
        .satisfies(notice -> assertThat(notice.message()).contains("line 4"));
  }
}
