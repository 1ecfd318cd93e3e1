package dev.eoslint.kotlinproofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.source.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The inbox class of a Kotlin listener goes where the build compiles Java. */
final class InboxFolderTest {
  private static final String VISITS =
      """
      package shop

      import org.apache.kafka.clients.consumer.ConsumerRecord
      import org.springframework.jdbc.core.JdbcTemplate
      import org.springframework.kafka.annotation.KafkaListener
      import org.springframework.stereotype.Component

      @Component
      class Visits(private val jdbc: JdbcTemplate) {
          @KafkaListener(topics = ["visits"], groupId = "counts")
          fun count(visit: ConsumerRecord<String, String>) {
              jdbc.update("UPDATE sites SET visits = visits + 1 WHERE name = ?", visit.key())
          }
      }
      """;

  @ParameterizedTest
  @CsvSource({
    "'', src/main/java/shop/KafkaInbox.java",
    "<build><sourceDirectory>src/main/kotlin</sourceDirectory></build>, src/main/kotlin/shop/KafkaInbox.java"
  })
  void writesTheClassOnceIntoAFolderForJava(String build, String path, @TempDir Path root)
      throws Exception {
    Service service = Service.withSpring(root, "");
    service.write(
        "pom.xml",
        Files.readString(root.resolve("pom.xml")).replace("</project>", build + "</project>"));
    service.write("src/main/kotlin/Visits.kt", VISITS);
    service.compile();
    InboxWriter writer = new InboxWriter(Service.LINTER, service.request(), file -> true);

    assertThat(writer.write(Progress.NONE).written()).containsExactly(path);
    assertThat(writer.write(Progress.NONE).existing()).containsExactly(path);
  }
}
