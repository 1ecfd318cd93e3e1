package dev.eoslint.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.reports.MapFormat;
import dev.eoslint.reports.ReportOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A starter's beans count as Spring Boot would register them. */
final class StarterTest {
  private static final String LIST =
      "META-INF/spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports";
  private static final String SKIPS = "failure-skipped-then-committed";
  private static final String SETUP = "platform.events.Setup";

  private final Service service = new Service();
  private final Map<String, String> starter = new TreeMap<>(Map.of(LIST, SETUP + "\n"));

  @TempDir private Path folder;

  private void setup(String annotations, String beans) {
    starter.put(
        "platform/events/Setup.java",
        "package platform.events;\n%s%s public class Setup {\n%s\n}"
            .formatted(Service.IMPORTS, annotations, beans));
  }

  private static String loggingHandler(String conditions) {
    return """
    @Bean %s CommonErrorHandler failures() { return new CommonLoggingErrorHandler(); }
    """
        .formatted(conditions);
  }

  private LintResult lint(boolean withSources) throws IOException {
    Path jar = Packaging.jar(folder.resolve("repository/events-1.0.jar"), starter, withSources);
    return Outcome.lint(service.writeTo(folder.resolve("orders")), Outcome.with(jar));
  }

  private List<String> rules() throws IOException {
    return lint(false).findings().stream().map(Finding::rule).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findingsStandInTheServiceAndPointIntoTheJar(boolean withSources) throws IOException {
    setup(
        "@AutoConfiguration(before = KafkaAutoConfiguration.class)",
        loggingHandler("")
            + """
            @Bean ProducerFactory<Object, Object> producers(KafkaProperties properties) {
              var factory = new DefaultKafkaProducerFactory<Object, Object>(properties.buildProducerProperties());
              factory.setTransactionIdPrefix("events-");
              return factory;
            }
            """);
    service.listening("", "kafka.executeInTransaction(open -> open.send(\"invoices\", order));");

    LintResult result = lint(withSources);

    assertThat(result.findings())
        .filteredOn(each -> List.of(SKIPS, "hardcoded-transactional-id").contains(each.rule()))
        .allSatisfy(finding -> {
          assertThat(finding.site().file()).isEqualTo(Service.LISTENER);
          assertThat(finding.related().get(0).site().file())
              .isEqualTo("events-1.0.jar!/platform/events/Setup.java");
          assertThat(result.fixes().of(finding)).isEmpty();
        })
        .map(finding -> finding.site().startLine() + " " + finding.rule())
        .containsExactly("6 " + SKIPS, "7 hardcoded-transactional-id");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          true  ~ '' ~ ''
          false ~ @ConditionalOnProperty("events.lenient") ~ ''
          true  ~ @ConditionalOnProperty("events.lenient") ~ events.lenient=yes
          false ~ @ConditionalOnProperty(prefix = "events", name = "mode", havingValue = "log") ~ events.mode=stop
          true  ~ @ConditionalOnProperty(name = "events.on", matchIfMissing = true) ~ ''
          false ~ @ConditionalOnProperty(name = "events.on", matchIfMissing = true) ~ events.on=false
          true  ~ @ConditionalOnClass(KafkaTemplate.class) ~ ''
          false ~ @ConditionalOnClass(name = "shop.absent.Type") ~ ''
          false ~ @ConditionalOnMissingClass("org.apache.kafka.common.Uuid") ~ ''
          true  ~ @ConditionalOnMissingBean(CommonErrorHandler.class) ~ ''
          false ~ '' ~ spring.autoconfigure.exclude=platform.events.Setup
          """)
  void conditionsDecide(boolean exists, String condition, String property) throws IOException {
    setup("@AutoConfiguration " + condition, loggingHandler(""));
    service.setting(property);

    assertThat(rules().contains(SKIPS)).isEqualTo(exists);
  }

  @Test
  void anUndecidedConditionIsSaidToBeAssumed() throws IOException {
    setup("@AutoConfiguration", loggingHandler("@ConditionalOnExpression(\"${a} and ${b}\")"));

    assertThat(lint(false).findings())
        .singleElement()
        .extracting(Finding::why)
        .asString()
        .endsWith("This assumes: The conditions of the bean 'Setup.failures' hold.");
  }

  @Test
  void aBeanBacksOffFromTheServices() throws IOException {
    setup("@AutoConfiguration", loggingHandler("@ConditionalOnMissingBean"));
    service.starting(
        "@SpringBootApplication",
        "@Bean CommonContainerStoppingErrorHandler stop() { return new CommonContainerStoppingErrorHandler(); }");

    assertThat(Outcome.of(lint(false)))
        .isEqualTo(new Outcome(List.of(), List.of("Orders.on at-least-once")));
  }

  @ParameterizedTest
  @CsvSource({"before, true", "after, false"})
  void aBeanBacksOffFromBootsIfItComesLater(String order, boolean exists) throws IOException {
    setup(
        "@AutoConfiguration(%s = KafkaAutoConfiguration.class)".formatted(order),
        """
        @Bean @ConditionalOnMissingBean ProducerFactory<Object, Object> producers() {
          return new DefaultKafkaProducerFactory<>(Map.of("acks", "0"));
        }
        """);

    assertThat(rules().contains("acks-not-all")).isEqualTo(exists);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          false ~ @SpringBootApplication
          true  ~ @SpringBootApplication @Import(platform.events.Setup.class)
          true  ~ @SpringBootApplication(scanBasePackages = {"shop", "platform"})
          true  ~ @SpringBootApplication @platform.events.EnableEvents
          """)
  void aClassThatNoListNamesMustBeRegistered(boolean exists, String application)
      throws IOException {
    starter.remove(LIST);
    setup("@Configuration", loggingHandler(""));
    starter.put(
        "platform/events/EnableEvents.java",
        "package platform.events;\n"
            + Service.IMPORTS
            + "@Import(Setup.class) public @interface EnableEvents {}");
    service.starting(application, "");

    assertThat(rules().contains(SKIPS)).isEqualTo(exists);
  }

  @Test
  void theApplicationCanExcludeIt() throws IOException {
    setup("@AutoConfiguration", loggingHandler(""));
    service.starting("@SpringBootApplication(exclude = platform.events.Setup.class)", "");

    assertThat(rules()).isEmpty();
  }

  @Test
  void boot3IgnoresSpringFactories() throws IOException {
    starter.remove(LIST);
    starter.put(
        "META-INF/spring.factories",
        "org.springframework.boot.autoconfigure.EnableAutoConfiguration=" + SETUP);
    setup("@Configuration", loggingHandler(""));

    assertThat(rules()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', true", "spring.kafka.producer.acks=all, false"})
  void aConfigurationFileOfTheJarHoldsUnlessTheServiceOverridesIt(String own, boolean reported)
      throws IOException {
    starter.clear();
    starter.put("application.yml", "spring.kafka.producer.acks: 0\n");
    service.setting(own);

    assertThat(rules().contains("acks-not-all")).isEqualTo(reported);
  }

  @Test
  void theServiceCanImportAFileOfTheJar() throws IOException {
    starter.put("kafka-defaults.yml", "spring.kafka.producer.acks: 0\n");
    service.setting("spring.config.import=classpath:kafka-defaults.yml");

    assertThat(rules()).contains("acks-not-all");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          true  ~ true  ~ @ConditionalOnClass(KafkaTemplate.class)
          false ~ true  ~ @ConditionalOnProperty("events.fast")
          false ~ false ~ ''
          """)
  void aPropertySourceCountsIfItsClassDoes(boolean reported, boolean listed, String condition)
      throws IOException {
    setup("@Configuration @PropertySource(\"classpath:events.properties\") " + condition, "");
    starter.put("events.properties", "spring.kafka.producer.acks=0\n");
    starter.put(LIST, listed ? SETUP : "");

    assertThat(rules().contains("acks-not-all")).isEqualTo(reported);
  }

  @ParameterizedTest
  @CsvSource({"spring.kafka.consumer.isolation-level, false", "logging.level.root, true"})
  void aKeyThatThePostProcessorOfAJarMayAddIsNotMissing(String key, boolean reported)
      throws IOException {
    starter.clear();
    starter.put(
        "shop/orders/defaults/Defaults.java",
        """
        package shop.orders.defaults;
        import org.springframework.core.env.*;
        public class Defaults implements org.springframework.boot.env.EnvironmentPostProcessor {
          public void postProcessEnvironment(ConfigurableEnvironment to, org.springframework.boot.SpringApplication of) {
            to.getPropertySources().addLast(new MapPropertySource("ours", java.util.Map.of("%s", "read_committed")));
          }
        }
        """
            .formatted(key));
    service.setting("spring.kafka.producer.transaction-id-prefix=${HOSTNAME}-");

    assertThat(rules().contains("pipeline-reads-uncommitted")).isEqualTo(reported);
  }

  private void annotation(String name, String annotations) {
    starter.put(
        "platform/events/%s.java".formatted(name),
        "package platform.events;\n%s@java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) %s public @interface %s {}"
            .formatted(Service.IMPORTS, annotations, name));
  }

  @Test
  void aComposedAnnotationOfTheJarMakesAListener() throws IOException {
    annotation("OnPayment", "@KafkaListener(topics = \"payments\")");
    service.listening("@platform.events.OnPayment void paid(String payment) {}", "");

    assertThat(Outcome.of(lint(false)).verdicts())
        .anyMatch(each -> each.startsWith("Orders.paid "));
  }

  @Test
  void anImportCountsThroughSeveralAnnotations() throws IOException {
    starter.clear();
    setup("@Configuration", loggingHandler(""));
    annotation("EnableEvents", "@Import(Setup.class)");
    annotation("Platform", "@EnableEvents");
    service.starting("@SpringBootApplication @platform.events.Platform", "");

    assertThat(rules()).contains(SKIPS);
  }

  @Test
  void aBeanMethodOfABaseClassCallsTheServicesOverride() throws IOException {
    starter.clear();
    starter.put(
        "platform/events/Base.java",
        "package platform.events;\n"
            + Service.IMPORTS
            + """
            public abstract class Base {
              protected abstract String prefix();
              @Bean public ProducerFactory<Object, Object> producers(KafkaProperties properties) {
                var factory = new DefaultKafkaProducerFactory<Object, Object>(properties.buildProducerProperties());
                factory.setTransactionIdPrefix(this.prefix());
                return factory;
              }
            }
            """);
    service.starting(
        "@SpringBootApplication",
        "@Configuration static class Own extends platform.events.Base { protected String prefix() { return \"orders-\"; } }");

    assertThat(rules()).contains("hardcoded-transactional-id");
  }

  @Test
  void theLibrarysOwnListenersAndUnusedMethodsAreNotTheServices() throws IOException {
    setup(
        "@AutoConfiguration",
        """
        @org.springframework.beans.factory.annotation.Autowired KafkaTemplate<String, String> kafka;
        @KafkaListener(topics = "audit") public void audit(String entry) { kafka.send("copy", entry); }
        public void unused(String entry) { kafka.send("copy", entry); }
        """);

    assertThat(Outcome.of(lint(false)))
        .isEqualTo(new Outcome(List.of(), List.of("Orders.on at-least-once")));
  }

  @ParameterizedTest
  @CsvSource({"-100, true", "Integer.MIN_VALUE + 1, true", "100, false"})
  void theOrderOfAutoConfigurationsBeatsTheirNames(String order, boolean skips) throws IOException {
    setup(
        "@AutoConfiguration @org.springframework.boot.autoconfigure.AutoConfigureOrder(%s)"
            .formatted(order),
        loggingHandler("@ConditionalOnMissingBean"));
    starter.put(LIST, SETUP + "\nplatform.events.Halting\n");
    starter.put(
        "platform/events/Halting.java",
        """
        package platform.events;
        %s@AutoConfiguration public class Halting {
          @Bean @ConditionalOnMissingBean CommonErrorHandler halting() {
            return new org.springframework.kafka.listener.CommonContainerStoppingErrorHandler();
          }
        }
        """
            .formatted(Service.IMPORTS));
    service.listening("", "kafka.send(\"invoices\", order).join();");

    assertThat(rules().contains(SKIPS)).isEqualTo(skips);
  }

  @Test
  void theFieldDefaultsOfItsSettingsCount() throws IOException {
    starter.put(
        "platform/events/Settings.java",
        """
        package platform.events;
        @org.springframework.boot.context.properties.ConfigurationProperties("events")
        public class Settings {
          private String isolation = "read_uncommitted";
          private String prefix = "events-";
          public String getIsolation() { return isolation; }
          public void setIsolation(String isolation) { this.isolation = isolation; }
          public String getPrefix() { return prefix; }
          public void setPrefix(String prefix) { this.prefix = prefix; }
        }
        """);
    setup(
        "@AutoConfiguration(before = KafkaAutoConfiguration.class) @org.springframework.boot.context.properties.EnableConfigurationProperties(Settings.class)",
        """
        @Bean ProducerFactory<String, String> producers(Settings settings) {
          var factory = new DefaultKafkaProducerFactory<String, String>(Map.of("acks", "all"));
          factory.setTransactionIdPrefix(settings.getPrefix());
          return factory;
        }
        @Bean ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            ConsumerFactory<String, String> consumers, ProducerFactory<String, String> producers) {
          var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
          factory.setConsumerFactory(consumers);
          factory.getContainerProperties().setKafkaAwareTransactionManager(
              new org.springframework.kafka.transaction.KafkaTransactionManager<>(producers));
          return factory;
        }
        @Bean ConsumerFactory<String, String> consumers(Settings settings) {
          return new DefaultKafkaConsumerFactory<>(Map.of("isolation.level", settings.getIsolation()));
        }
        """);

    assertThat(rules()).contains("hardcoded-transactional-id", "pipeline-reads-uncommitted");
  }

  @Test
  void aPeerThatReadsAbortedRecordsIsNotBlamedOnTheJar() throws Exception {
    Service audit = new Service();
    audit.listening(
        "@KafkaListener(topics = \"invoices\", groupId = \"audit\") void read(String invoice) {}",
        "");
    Path peer = audit.writeTo(folder.resolve("audit"));
    Path pom = peer.resolve("pom.xml");
    Files.writeString(pom, Files.readString(pom).replace(">orders<", ">audit<"));
    Path project = folder.resolve("orders");
    try (OutputStream map = Files.newOutputStream(folder.resolve("audit.json"))) {
      MapFormat.JSON
          .report(new ReportOptions("1", folder))
          .write(Outcome.lint(peer, Outcome.with()), map);
    }
    starter.put(
        "platform/events/Events.java",
        """
        package platform.events;
        public class Events {
          public static void publish(org.springframework.kafka.core.KafkaTemplate<String, String> kafka, String invoice) {
            kafka.send("invoices", invoice);
          }
        }
        """);
    service.listening("", "platform.events.Events.publish(kafka, order);");
    service.setting("spring.kafka.producer.transaction-id-prefix=${HOSTNAME}-");
    Path jar = Packaging.jar(folder.resolve("repository/events-1.0.jar"), starter, false);
    Path settings =
        Files.writeString(
            service.writeTo(project).resolve(".eoslint.yml"), "peers: [../audit.json]\n");

    assertThat(Outcome.lint(project, settings, Outcome.with(jar)).findings())
        .filteredOn(finding -> finding.rule().equals("transactional-topic-read-uncommitted"))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.site().file()).isEqualTo(Service.LISTENER);
          assertThat(finding.fix()).startsWith("Ask its owners");
          assertThat(finding.related())
              .anyMatch(place -> place.label().equals("the send, in events-1.0.jar"));
        });
  }
}
