package dev.eoslint.differential.environments;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file that the stand-in for the pod's file system lost would make the truth itself wrong. */
final class BootTest {
  private static final String PREFIX = Setting.ID.property + "=";

  @TempDir Path scratch;

  @ParameterizedTest
  @CsvSource({
    "app, --debug, mounted",
    "app/config, --debug, mounted",
    "app/config/kafka, --debug, mounted",
    "etc/app, --debug, packaged",
    "etc/app, --spring.config.additional-location=/etc/app/, mounted",
    "etc/app, --spring.config.import=file:/etc/app/application.properties, mounted",
    "app, --spring.config.location=classpath:/, packaged"
  })
  void findsTheFilesOfThePod(String folder, String argument, String expected) throws IOException {
    Map<String, String> files = Map.of(folder + "/application.properties", PREFIX + "mounted");
    assertThat(prefix(new Pod(Map.of(), List.of(argument), files))).isEqualTo(expected);
  }

  @Test
  void ranksTheSourcesAsBootsManualDoes() throws IOException {
    Map<String, String> variables = new TreeMap<>();
    Pod pod = new Pod(variables, List.of(), Map.of());
    variables.put("SPRING_KAFKA_PRODUCER_TRANSACTIONIDPREFIX", "variable");
    assertThat(prefix(pod)).isEqualTo("variable");
    variables.put("JAVA_TOOL_OPTIONS", "-Xmx1g -D" + PREFIX + "option");
    assertThat(prefix(pod)).isEqualTo("option");
    variables.put("SPRING_APPLICATION_JSON", "{\"" + Setting.ID.property + "\": \"json\"}");
    assertThat(prefix(pod)).isEqualTo("json");
    assertThat(prefix(new Pod(variables, List.of("--" + PREFIX + "arg"), Map.of())))
        .isEqualTo("arg");
  }

  private String prefix(Pod pod) throws IOException {
    Path jar = scratch.resolve("jar");
    Documents.write(jar, Map.of("application.properties", PREFIX + "packaged"));
    return new Boot(jar, scratch.resolve("pod"), "/app").settings(pod).get(Setting.ID);
  }
}
