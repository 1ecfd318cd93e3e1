package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.drills.Drill;
import dev.eoslint.drills.DrillResult;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

/**
 * The services that the tutorial and the manual end with lose no record in an outage or a fence.
 */
final class PageServicesTest extends DrillFixture {
  private final String name = "page-" + UUID.randomUUID();

  @TempDir static Path scratch;
  @TempDir Path folder;

  @EnableAutoConfiguration
  static class Boot {}

  static Stream<Named<PageService>> services() throws IOException, CheckException {
    return Stream.of(
        Named.of("tutorial", PageService.tutorial()),
        Named.of("correct service", PageService.correctService(scratch)));
  }

  @ParameterizedTest
  @MethodSource("services")
  void aRecordThatOutlastsItsRetriesIsADeadLetter(PageService service) throws Exception {
    DrillResult result =
        run(
            service,
            drill ->
                drill
                    .outputTopic(name + "-dlt")
                    .outage(payments::goDown, payments::comeBack, payments::refusedCalls));

    assertThat(result.outputValues())
        .filteredOn(value -> String.valueOf(value).contains("order-1"))
        .hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("services")
  void aFencedRecordIsProcessedAgain(PageService service) throws Exception {
    DrillResult result =
        run(
            service,
            drill ->
                drill
                    .outputTopic(name + "-paid")
                    .transactionalIdPrefix("billing-")
                    .fenceWithoutRestart());

    assertThat(result.outputValues())
        .filteredOn(value -> String.valueOf(value).contains("order-1"))
        .hasSize(1);
    assertThat(payments.charges())
        .as("one for the order, one for the sentinel")
        .filteredOn("charges"::equals)
        .hasSize(2);
  }

  private DrillResult run(PageService shown, Function<Drill, DrillResult> drill) throws Exception {
    Results.of(
        admin
            .createTopics(
                Stream.of("", "-dlt", "-paid")
                    .map(suffix -> new NewTopic(name + suffix, 1, (short) 1))
                    .toList())
            .all());
    PageService service =
        shown.with(text ->
            text.replace("\"orders\"", '"' + name + '"')
                .replace("\"paid-orders\"", '"' + name + "-paid\"")
                .replace("groupId = \"billing\"", "groupId = \"" + name + '"')
                .replaceAll("https://\\w+\\.example", payments.url())
                .replace("FixedBackOff(5_000", "FixedBackOff(10"));
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = service.compileInto(folder)) {
      // The deserializer finds the class of its values there.
      Thread.currentThread().setContextClassLoader(loader);
      return run(application(service, loader), settings(), drill);
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }

  private DrillResult run(
      SpringApplicationBuilder application, String[] settings, Function<Drill, DrillResult> drill) {
    try (var context = application.run(settings)) {
      JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
      jdbc.execute("CREATE TABLE IF NOT EXISTS orders (id VARCHAR, status VARCHAR)");
      jdbc.execute("CREATE TABLE IF NOT EXISTS customers (id VARCHAR, points INT)");
      var listeners = context.getBean(KafkaListenerEndpointRegistry.class);
      return drill.apply(
          Drill.on(broker)
              .group(name)
              .topic(name)
              .record("alice", order("order-1"))
              .sentinel("nobody", order("ping"))
              .acceptMemoryAcrossRestarts()
              .runningApplication(listeners::stop, listeners::start));
    }
  }

  private SpringApplicationBuilder application(PageService service, ClassLoader loader)
      throws ClassNotFoundException {
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(new DefaultResourceLoader(loader), Boot.class)
            .registerShutdownHook(false);
    for (String type : service.classes()) {
      if (!loader.loadClass(type).isRecord()) {
        application.sources(loader.loadClass(type));
      }
    }
    return application;
  }

  /** Returns what a deployment and the drills add to the service's own settings. */
  private String[] settings() {
    return List.of(
            "spring.main.banner-mode=off",
            "logging.level.root=off",
            "spring.datasource.url=jdbc:h2:mem:" + name + ";MODE=PostgreSQL;DB_CLOSE_DELAY=-1",
            "spring.datasource.type=org.springframework.jdbc.datasource.SimpleDriverDataSource",
            "spring.kafka.bootstrap-servers=" + broker,
            "spring.kafka.consumer.group-id=" + name,
            "spring.kafka.consumer.auto-offset-reset=earliest",
            "spring.kafka.consumer.heartbeat-interval=100ms",
            "spring.kafka.consumer.fetch-max-wait=50ms",
            "spring.kafka.producer.properties.interceptor.classes=dev.eoslint.drills.FencingInterceptor")
        .stream()
        .map("--"::concat)
        .toArray(String[]::new);
  }

  private static String order(String id) {
    return "{\"eventId\":\"event-%s\",\"id\":\"%s\",\"customer\":\"alice\"}".formatted(id, id);
  }
}
