package dev.eoslint.proofs;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.RuleSet;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares {@code settings-members.txt} with the newest release of Spring Boot and its Spring
 * Kafka, so that a new way to get settings fails this suite before users meet it.
 */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class NewestSettingsTest {
  private static final Path TABLE = Path.of("src/test/resources/settings-members.txt");
  private static final String FOLLOWED = "followed";
  private static final String UNKNOWN = "unknown";

  /** The properties for these keys are not followed, since no guarantee depends on them. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "key.serializer",
          "value.serializer",
          "key.deserializer",
          "value.deserializer",
          "fetch.max.wait.ms");

  /** Spring writes these where nothing else does. Kafka has the same, so they are no settings. */
  private static final Map<String, String> DEFAULTS =
      Map.of("isolation.level", "read_uncommitted", "enable.idempotence", "true");

  private static final String MAPS =
      """
      import org.apache.kafka.clients.consumer.KafkaConsumer;
      import org.springframework.boot.kafka.autoconfigure.*;
      import org.springframework.kafka.core.*;

      @Component
      public class Maps {
        @Autowired KafkaProperties boot;
        @Autowired KafkaConnectionDetails details;
      %s
      }
      """;

  /** Nothing calls the second method. It lets the analysis show what a client would get. */
  private static final String MAP =
      """
        public Map<String, Object> map%1$d() {
          Map<String, Object> all = new java.util.HashMap<>(Map.of("bootstrap.servers", "none"));
          all.putAll(%2$s);
          return all;
        }
        public void use%1$d() { new KafkaConsumer<>(map%1$d()).close(); }
      """;

  private static BootRelease release;

  private record Row(String member, String status, String expression) {}

  @BeforeAll
  static void findRelease() throws Exception {
    release = BootRelease.newest();
  }

  @Test
  void eachMemberThatReturnsSettingsIsListed() throws Exception {
    Set<String> real = new TreeSet<>(SettingsMembers.of(release.jar("spring-boot-kafka")));
    real.addAll(SettingsMembers.of(release.jar("spring-kafka")));

    assertThat(rows().map(Row::member).distinct())
        .as("%s, for %s", TABLE, release)
        .containsExactlyInAnyOrderElementsOf(real);
  }

  /** Without properties, one level after the other, and all levels at once. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "properties.isolation.level=read_committed properties.enable.auto.commit=true properties.acks=1 properties.transactional.id=all",
        "consumer.isolation-level=read_committed consumer.enable-auto-commit=true consumer.max-poll-interval=2m producer.acks=1 producer.transaction-id-prefix=tx- admin.properties.retries=3",
        "properties.enable.auto.commit=true consumer.enable-auto-commit=false consumer.isolation-level=read_committed consumer.properties.isolation.level=read_uncommitted properties.acks=0 producer.acks=1 producer.properties.acks=all producer.bootstrap-servers=other:9092 streams.properties.processing.guarantee=exactly_once_v2"
      })
  void mapsAreThoseOfTheRealBoot(String properties, Broker broker, @TempDir Path root)
      throws Exception {
    List<Row> rows = rows().filter(row -> !row.expression().isEmpty()).toList();
    PastedService service = new PastedService(release, broker, root).withoutIsolationLevel();
    Stream.of((properties + " streams.application-id=relay").strip().split(" "))
        .forEach(property -> service.with("spring.kafka." + property));
    service.add(
        "Maps",
        MAPS.formatted(
            IntStream.range(0, rows.size())
                .mapToObj(index -> MAP.formatted(index, rows.get(index).expression()))
                .collect(joining())));

    try (PastedService.Running running = service.start()) {
      Object maps = running.bean("maps");
      List<ClientConfig> analyzed = consumersIn(root);
      assertThat(analyzed).hasSameSizeAs(rows);
      SoftAssertions softly = new SoftAssertions();
      for (int index = 0; index < rows.size(); index++) {
        Map<?, ?> real = (Map<?, ?>) maps.getClass().getMethod("map" + index).invoke(maps);
        compare(rows.get(index), analyzed.get(index), real, softly);
      }
      softly.assertAll();
    }
  }

  private static void compare(
      Row row, ClientConfig analyzed, Map<?, ?> real, SoftAssertions softly) {
    softly.assertThat(row.status()).isIn(FOLLOWED, UNKNOWN);
    softly
        .assertThat(analyzed.complete())
        .as("%s is followed", row.expression())
        .isEqualTo(row.status().equals(FOLLOWED));
    if (!analyzed.complete()) {
      return;
    }
    Map<String, String> expected = new TreeMap<>();
    real.forEach((key, value) ->
        expected.put(
            key.toString(),
            value instanceof List<?> items
                ? items.stream().map(Object::toString).collect(joining(","))
                : value.toString()));
    Map<String, String> found =
        analyzed.settings().stream()
            .collect(
                toMap(
                    Setting::key,
                    setting -> setting.value().text().orElse(UNKNOWN),
                    (first, last) -> last,
                    TreeMap::new));
    expected.keySet().removeAll(LEFT_OUT);
    DEFAULTS.forEach((key, value) -> {
      if (!found.containsKey(key)) {
        expected.remove(key, value);
      }
    });
    if (row.expression().contains("(details)")) {
      expected.put("bootstrap.servers", UNKNOWN);
    }
    softly.assertThat(found).as(row.expression()).isEqualTo(expected);
  }

  /** Returns the settings of the consumers that the code creates, in its order. */
  private static List<ClientConfig> consumersIn(Path root) {
    Consumers rule = new Consumers(new ArrayList<>());
    RuleDescription description = RuleDescription.of(Consumers.class, "");
    new Linter(new RuleSet(List.of(rule), List.of(description), Set.of(description.name())))
        .lint(new LintRequest(root, List.of(root), LintSettings.defaults()));
    return rule.configs();
  }

  @RuleInfo(
      name = "consumers",
      title = "Notes the settings of consumers",
      since = "0.1.0",
      severity = Severity.WARNING,
      confidence = Confidence.HIGH,
      tags = {})
  private record Consumers(List<ClientConfig> configs) implements Rule {
    @Override
    public List<Problem> judge(KafkaApplication application) {
      application.consumers().stream()
          .filter(consumer ->
              consumer.framework() != Framework.SPRING_KAFKA && consumer.creation().isInCode())
          .sorted(Comparator.comparing(consumer -> consumer.creation()))
          .forEach(consumer -> configs.addAll(consumer.configs()));
      return List.of();
    }
  }

  private static Stream<Row> rows() throws IOException {
    return Files.readAllLines(TABLE).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" +", 3))
        .map(cells -> new Row(cells[0], cells[1], cells.length > 2 ? cells[2] : ""));
  }
}
