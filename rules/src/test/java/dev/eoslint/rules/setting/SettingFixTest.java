package dev.eoslint.rules.setting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsApplication;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingFixTest {

  private static final ClientConfig PRODUCER = ClientConfig.unknown(ClientRole.PRODUCER);

  @ParameterizedTest
  @CsvSource({
    "application.yml, spring.kafka.producer.acks, Set spring.kafka.producer.acks: all",
    "application.properties, spring.kafka.producer.acks, Set spring.kafka.producer.acks=all",
    "Relay.java, acks, Set acks to all.",
    "compose.yml, KAFKA_ACKS, Set KAFKA_ACKS to all."
  })
  void existingSettingKeepsItsSpelling(String file, String spelling, String expected) {
    Setting setting = new Setting(Keys.ACKS, Value.known("1"), Site.startOf(file), spelling, false);

    assertThat(SettingFix.change(setting, "all").text()).isEqualTo(expected);
  }

  @Test
  void streamsProducerKeyIsPrefixedInEverySyntax() {
    KeyNaming quarkus = new KeyNaming("application.yml", "kafka-streams.", Map.of());

    assertThat(addAcks("src/App.java", PRODUCER))
        .isEqualTo(
            "Set StreamsConfig.producerPrefix(ProducerConfig.ACKS_CONFIG) to \"all\" in App.java.");
    assertThat(addAcks("streams.properties", PRODUCER))
        .isEqualTo("In streams.properties, set producer.acks=all");
    assertThat(addAcks("src/App.java", PRODUCER.withNaming(quarkus)))
        .isEqualTo("In application.yml, set kafka-streams.producer.acks: all");
  }

  private static String addAcks(String file, ClientConfig config) {
    StreamsApplication streams =
        new StreamsApplication(
            Site.startOf(file),
            Framework.KAFKA_CLIENTS,
            List.of(config),
            new ApplicationModule("", List.of()));
    return SettingFix.set(streams, config, Keys.ACKS, "all").text();
  }
}
