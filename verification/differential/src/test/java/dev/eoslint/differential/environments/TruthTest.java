package dev.eoslint.differential.environments;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

final class TruthTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ISOLATION | a | DECIDED   | [{value: a}, {value: a}]
          ISOLATION | a | WRONG     | [{value: b, certainty: assumed}]
          ISOLATION | a | UNDECIDED | []
          ISOLATION | a | UNDECIDED | [{value: a}, {value: b}]
          ISOLATION | a | UNDECIDED | [{value: b}, {certainty: unknown}]
          ISOLATION | a | UNDECIDED | [{value: a, certainty: unknown}]
          ISOLATION | a | UNDECIDED | [{certainty: proven}]
          ID        | a | DECIDED   | [{value: a, instances: same}]
          ID        | a | DECIDED   | [{instances: same}]
          ID        | a | WRONG     | [{value: b, instances: same}]
          ID        | a | WRONG     | [{instances: different}]
          ID        | b | DECIDED   | [{instances: different}]
          ID        | b | WRONG     | [{instances: same}]
          ID        | b | WRONG     | [{value: a, instances: different}]
          ID        | b | UNDECIDED | [{instances: unknown}]
          """)
  void gradesCandidates(Setting setting, String secondPod, Truth.Grade expected, String rows) {
    Truth truth = new Truth("prod", setting, "a", secondPod);
    assertThat(truth.grade(parse(rows).valueStream().toList())).isEqualTo(expected);
  }

  @Test
  void takesOnlyTheRowsOfItsEnvironmentAndKey() {
    JsonNode why =
        parse(
            """
            pipelines:
            - settings:
              - {environment: overlays/prod, key: isolation.level}
              - {environment: staging, key: isolation.level}
              - {environment: prod, key: transactional.id}
            """);
    assertThat(new Truth("prod", Setting.ISOLATION, "a", "a").rows(why))
        .containsExactly(why.at("/pipelines/0/settings/0"));
  }

  private static JsonNode parse(String text) {
    return new ObjectMapper().valueToTree(new Yaml().load(text));
  }
}
