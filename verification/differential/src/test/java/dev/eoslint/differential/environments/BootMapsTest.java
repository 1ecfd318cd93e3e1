package dev.eoslint.differential.environments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.rules.BuiltInRules;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.kafka.KafkaProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

/**
 * Compares the maps that the real {@code KafkaProperties} build with those that the analysis has.
 */
@Tag("slow")
final class BootMapsTest {
  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());
  private static final String KEY = "isolation.level";
  private static final String SAFE = "read_committed";

  private static final Map<String, Function<KafkaProperties, Map<String, Object>>> MAPS =
      new TreeMap<>(
          Map.of(
              "boot.buildConsumerProperties(null)",
              boot -> boot.buildConsumerProperties(null),
              "boot.buildProducerProperties(null)",
              boot -> boot.buildProducerProperties(null),
              "boot.buildStreamsProperties(null)",
              boot -> boot.buildStreamsProperties(null),
              "boot.buildAdminProperties(null)",
              boot -> boot.buildAdminProperties(null),
              "new DefaultKafkaConsumerFactory<>(boot.buildConsumerProperties(null)).getConfigurationProperties()",
              boot ->
                  new DefaultKafkaConsumerFactory<>(boot.buildConsumerProperties(null))
                      .getConfigurationProperties()));

  /** Each changes {@code all}, which starts as a copy of {@code built}. */
  private static final Map<String, BiConsumer<Map<String, Object>, Map<String, Object>>> CHANGES =
      new TreeMap<>(
          Map.of(
              "all.putIfAbsent(KEY, SAFE);", (all, built) -> all.putIfAbsent(KEY, SAFE),
              "all.computeIfAbsent(KEY, key -> SAFE);",
                  (all, built) -> all.computeIfAbsent(KEY, key -> SAFE),
              "all.put(KEY, all.getOrDefault(KEY, SAFE));",
                  (all, built) -> all.put(KEY, all.getOrDefault(KEY, SAFE)),
              "all.merge(KEY, SAFE, (old, given) -> old);",
                  (all, built) -> all.merge(KEY, SAFE, (old, given) -> old),
              "all.put(KEY, SAFE); all.putAll(built);",
                  (all, built) -> {
                    all.put(KEY, SAFE);
                    all.putAll(built);
                  }));

  @TempDir Path root;

  static Stream<Arguments> changes() {
    return MAPS.keySet().stream()
        .flatMap(map ->
            CHANGES.keySet().stream()
                .flatMap(change ->
                    Stream.of(
                            "spring.kafka.consumer.client-id",
                            "spring.kafka.consumer.isolation-level",
                            "spring.kafka.properties.isolation.level")
                        .map(property -> Arguments.of(map, change, property))));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void levelIsThatOfTheRealMap(String map, String change, String property) throws Exception {
    Map<String, Object> built = build(map, property);
    Map<String, Object> all = new HashMap<>(built);
    CHANGES.get(change).accept(all, built);

    assertThat(outcomes(map, change, property))
        .containsOnly(SAFE.equals(all.get(KEY)) ? Outcome.PASSED : Outcome.FAILED);
  }

  static Stream<Arguments> defaults() {
    return MAPS.keySet().stream()
        .flatMap(map ->
            build(map, "spring.kafka.listener.client-id").keySet().stream()
                .sorted()
                .map(key -> Arguments.of(map, key)));
  }

  @ParameterizedTest
  @MethodSource("defaults")
  void eachKeyOfTheRealMapIsThere(String map, String key) throws Exception {
    String change = "if (built.containsKey(\"%s\")) all.put(KEY, SAFE);".formatted(key);

    assertThat(outcomes(map, change, "spring.kafka.listener.client-id"))
        .containsOnly(Outcome.PASSED);
  }

  private static Map<String, String> properties(String property) {
    return new TreeMap<>(
        Map.of(
            "spring.kafka.producer.transaction-id-prefix",
            "relay-${HOSTNAME}-",
            "spring.kafka.streams.application-id",
            "relay",
            property,
            SAFE));
  }

  private static Map<String, Object> build(String map, String property) {
    return MAPS.get(map)
        .apply(
            new Binder(new MapConfigurationPropertySource(properties(property)))
                .bindOrCreate("spring.kafka", KafkaProperties.class));
  }

  private List<Outcome> outcomes(String map, String change, String property) throws Exception {
    String settings = Application.RESOURCES + "application.properties";
    String code =
        """
        import java.util.*;
        import org.springframework.kafka.core.*;

        @org.springframework.boot.autoconfigure.SpringBootApplication
        public class Relay {
          static final String KEY = "%s", SAFE = "%s";
          @org.springframework.beans.factory.annotation.Autowired KafkaTemplate<String, String> template;

          @org.springframework.kafka.annotation.KafkaListener(topics = "orders", groupId = "relay")
          void relay(String order) { template.send("accepted-orders", order); }

          @org.springframework.context.annotation.Bean
          ConsumerFactory<Object, Object> consumers(org.springframework.boot.autoconfigure.kafka.KafkaProperties boot) {
            Map<String, Object> built = %s;
            Map<String, Object> all = new HashMap<>(built);
            %s
            return new DefaultKafkaConsumerFactory<>(all);
          }
        }
        """
            .formatted(KEY, SAFE, map, change);
    Documents.write(
        root,
        Map.of(
            "pom.xml",
            Application.pom("relay"),
            Application.LISTENER,
            code,
            settings,
            Documents.settingsFile(settings, properties(property))));
    List<Path> inputs = List.of(root);
    ProjectFolders folders = ProjectFolders.of(inputs);
    return LINTER
        .lint(folders.request(inputs, folders.settings(LINTER.catalogue()), List.of()))
        .coverage()
        .mainChecks()
        .items()
        .stream()
        .filter(item -> item.check() == MainCheck.ISOLATION_LEVEL)
        .map(CheckedItem::outcome)
        .toList();
  }
}
