package dev.eoslint.analyzer.infra.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.eoslint.analyzer.infra.workload.CommandLines.Assignment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandLinesTest {

  @Test
  void optionsSetProperties() {
    assertThat(
            CommandLines.assignments(
                "java -Xmx1g -Dkafka.id=one -Dplain=two -jar app.jar --spring.kafka.id='three"
                    + " four'"))
        .extracting(Assignment::name, Assignment::value)
        .containsExactly(
            tuple("kafka.id", "one"),
            tuple("plain", "two"),
            tuple("spring.kafka.id", "three four"));
  }

  @Test
  void shellsSetVariables() {
    assertThat(CommandLines.assignments("export A=1; B=\"x y\" C=2 exec java"))
        .extracting(Assignment::name, Assignment::value)
        .containsExactly(tuple("A", "1"), tuple("B", "x y"), tuple("C", "2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"java -jar app.jar", "--flag", "a=b", "if [ $A == 1 ]", ""})
  void otherWordsSetNothing(String commandLine) {
    assertThat(CommandLines.assignments(commandLine)).isEmpty();
  }

  @Test
  void composeSplitsACommandAtSpacesOutsideQuotes() {
    assertThat(CommandLines.arguments("sh  -c \"echo 'a' \\\"b\\\"\" --x='1 2'"))
        .containsExactly("sh", "-c", "echo 'a' \"b\"", "--x=1 2");
  }
}
