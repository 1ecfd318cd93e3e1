package dev.eoslint.fix;

import static dev.eoslint.fix.AdvisedService.PREFIX;
import static dev.eoslint.fix.AdvisedService.codeOf;
import static dev.eoslint.fix.DeadLetterAdviceTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice for a document, a counter, a request or a task fits the code around it. */
final class EffectAdviceTest {
  private static final String EFFECT = "external-effect-in-transaction";
  private static final String MONGO = "org.springframework.data.mongodb.";
  private static final String LISTENER =
      """
      @Autowired %s client;
      @Autowired org.springframework.jdbc.core.JdbcTemplate jdbc;
      @KafkaListener(topics = "in") public void on(ConsumerRecord<String, String> order) {
        %s
        kafka.send("out", order.value());
      }
      """;

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "'MongoRepository<Parcel, String>', HOLDS",
    "'MongoRepository<Parcel, org.bson.types.ObjectId>', FAILS",
    "'ReactiveMongoRepository<Parcel, String>', FAILS",
    "MongoRepository, UNKNOWN"
  })
  void lookupNeedsRepositoryOfStrings(String base, Answer answer) throws IOException {
    AdvisedService service =
        service(
            "Parcels",
            "client.save(new Parcel(null, order.value()))"
                + (base.startsWith("R") ? ".block();" : ";"));
    service
        .project()
        .write(
            "src/main/java/Parcels.java",
            "interface Parcels extends " + MONGO + "repository." + base + " {}")
        .write(
            "src/main/java/Parcel.java",
            "@"
                + MONGO
                + "core.mapping.Document record Parcel(@org.springframework.data.annotation.Id String id, String text) {}");

    assertAnswer(service.finding(EFFECT), Precondition.REPOSITORY_FINDS_BY_STRING, answer);
  }

  @Test
  void counterGetsNoScript() throws IOException {
    Finding finding =
        service(
                "org.springframework.data.redis.core.RedisTemplate<String, Long>",
                "client.opsForValue().increment(order.key(), 1);")
            .finding(EFFECT);

    assertThat(finding.fix()).contains("one atomic operation");
    assertThat(codeOf(finding)).isEmpty();
  }

  @Test
  void requestsOfOneMethodGetVariablesOfTheirOwn() throws IOException, SettingsException {
    String post = "client.postForObject(\"http://bank/%s\", order.value(), String.class);\n";
    AdvisedService service =
        service(
            "org.springframework.web.client.RestTemplate",
            post.formatted("charges") + post.formatted("refunds"));

    assertThat(service.project().result().unfolded())
        .filteredOn(each -> each.rule().equals(EFFECT))
        .extracting(AdvisedService::codeOf)
        .satisfiesExactly(
            first -> assertThat(first).contains("HttpHeaders keyHeaders ="),
            second -> assertThat(second).contains("HttpHeaders keyHeaders2 ="));
  }

  @ParameterizedTest
  @CsvSource({
    "org.springframework.scheduling.TaskScheduler, 'schedule(%s, java.time.Instant.now())'",
    "org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler, 'scheduleWithFixedDelay(%s, null)'",
    "org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor, submit(%s)",
    "jakarta.enterprise.concurrent.ManagedExecutorService, submit(%s)"
  })
  void schedulerIsHandOffAndNoRemoteService(String type, String call) throws IOException {
    String task = "() -> jdbc.update(\"DELETE FROM carts WHERE id = ?\", order.key())";

    AdvisedService service = service(type, "client." + call.formatted(task) + ";");

    assertThat(service.project().failing()).containsExactly("auto-commit-with-async-processing");
    assertThat(service.project().rules()).doesNotContain(EFFECT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.springframework.scheduling.TaskScheduler",
        "java.util.concurrent.ScheduledExecutorService"
      })
  void scheduledTaskOfUnknownCodeIsNotChecked(String type) throws IOException, SettingsException {
    AdvisedService service =
        service(type, "client.schedule(new com.other.Job(order.value()), null);");

    assertThat(service.project().result().coverage().mainChecks().unchecked()).hasSize(1);
  }

  private AdvisedService service(String client, String call) throws IOException {
    return new AdvisedService(root, LISTENER.formatted(client, call), "", PREFIX);
  }
}
