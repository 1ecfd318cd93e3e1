package dev.eoslint.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.settings.SettingsSweep.Outcome;
import dev.eoslint.settings.SettingsSweep.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SettingsSweepTest {
  @Test
  void tellsWhatIsDecidedAndWhichFlipsAreFollowed(@TempDir Path project) throws IOException {
    Files.writeString(
        project.resolve("Readers.java"),
        """
        import java.util.Map;
        import org.apache.kafka.clients.consumer.KafkaConsumer;
        class Readers {
          static final String ISOLATION_LEVEL = "isolation.level";
          public static void main(String[] args) {
            new KafkaConsumer<>(Map.of("enable.auto.commit", false));
            new KafkaConsumer<>(Map.of(ISOLATION_LEVEL, System.getenv("LEVEL")));
            new KafkaConsumer<>(vendor.Settings.with(ISOLATION_LEVEL, "read_committed"));
          }
        }
        """);

    SettingsSweep sweep = new SettingsSweep(project);

    assertThat(sweep.clients())
        .map(Row::outcome)
        .containsExactly(Outcome.DECIDED, Outcome.OUTSIDE, Outcome.LOST);
    assertThat(sweep.flips())
        .map(Row::outcome)
        .containsExactly(Outcome.FOLLOWED, Outcome.NOT_FOLLOWED);
  }
}
