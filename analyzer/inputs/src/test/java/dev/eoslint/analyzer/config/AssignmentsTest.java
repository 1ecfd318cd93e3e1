package dev.eoslint.analyzer.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.SourceText;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AssignmentsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{ name = 'LEVEL', value = 'own' }, { name = 'B', value = 'other' }]",
        "[{ value = 'own', name = 'LEVEL' }, { value = 'other', name = 'B' }]",
        "[{\n value = 'other'\n name = 'B'\n},\n{\n value = 'own'\n name = 'LEVEL'\n}]",
        "env:\n  - value: own\n    name: LEVEL\n  - value: other\n    name: B",
        "[[env]]\nvalue = 'own'\nname = 'LEVEL'\n[[env]]\nvalue = 'other'\nname = 'B'"
      })
  void itemOfAListHasItsOwnValueInEitherOrder(String content) {
    SourceText text = new SourceText("variables", content);

    assertThat(
            IntStream.rangeClosed(1, text.lineCount())
                .mapToObj(line -> Assignments.in(text, line))
                .flatMap(found -> found.stream())
                .filter(each -> each.name().equals("LEVEL")))
        .extracting(Assignment::value)
        .containsExactly("own");
  }
}
