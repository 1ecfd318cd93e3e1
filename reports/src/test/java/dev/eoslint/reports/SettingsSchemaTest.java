package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.lint.SettingsSchema;
import dev.eoslint.analyzer.rule.RuleSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schema and the reader must agree. This module has the schema validator. */
final class SettingsSchemaTest {

  private static final RuleCatalogue RULES =
      new Linter(new RuleSet(List.of(), List.of(), Set.of())).catalogue();
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(SettingsSchema.of(RULES));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'rules': null, 'exclude': []}",
        "{'failOn': 'error', 'failOnGaps': true, 'includeTests': false, 'readLibraries': false}",
        "{'kafkaVersion': 3.9, 'minimumConfidence': 'low', 'docsUrl': 'https://example.com/'}",
        "{'minimumSeverity': 'warning', 'rules': {'suppressions': 'off'}}",
        "{'overrides': [{'paths': ['a'], 'rules': {'promises': {'severity': 'info'}}}]}",
        "{'configuration': ['prod.yml']}",
        "{'configuration': {'orders': ['values.yml#orders']}}",
        "{'instances': 2, 'activeProfiles': ['prod'], 'transactionalTopics': ['pay.v1']}",
        "{'transactionalTopics': ['pay*', '*'], 'peers': ['../maps', 'maps/*.json']}",
        "{'instances': {'services/orders': 3}, 'exclude': ['legacy/**']}",
        "{'rules': {'unused-suppression': {'severity': 'info'}}}",
        "{'overrides': [{'paths': ['a'], 'rules': {'unused-suppression': 'off'}}]}",
        "{'effects': [{'type': 'a.B', 'kind': 'mail', 'adds': ['send'], 'keyArgument': 1}]}"
      })
  void bothAccept(String settings, @TempDir Path root) throws IOException {
    Files.writeString(root.resolve(".eoslint.yml"), settings);

    assertThat(isValid(settings)).isTrue();
    assertThatCode(() -> SettingsFile.readIn(root, RULES)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'failsOn': 'error'}",
        "{'failOn': 'fatal'}",
        "{'minimumSeverity': 'never'}",
        "{'instances': 0}",
        "{'configuration': 'prod.yml'}",
        "{'configuration': {'orders': 'prod.yml'}}",
        "{'instances': [2]}",
        "{'instances': {'orders': 'many'}}",
        "{'activeProfiles': 'prod'}",
        "{'activeProfiles': ['prod,eu']}",
        "{'transactionalTopics': ['pay?']}",
        "{'peers': 'maps'}",
        "{'overrides': ['a']}",
        "{'overrides': [{'paths': ['a']}]}",
        "{'overrides': [{'path': ['a'], 'rules': {}}]}",
        "{'overrides': [{'paths': ['a'], 'rules': {'no-such-rule': 'off'}}]}"
      })
  void bothReject(String settings, @TempDir Path root) throws IOException {
    Files.writeString(root.resolve(".eoslint.yml"), settings);

    assertThat(isValid(settings)).isFalse();
    assertThatThrownBy(() -> SettingsFile.readIn(root, RULES))
        .hasMessageContaining(".eoslint.yml:1:");
  }

  private static boolean isValid(String settings) {
    return SCHEMA.validate(settings.replace('\'', '"'), InputFormat.JSON).isEmpty();
  }
}
