package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The code that findings give for a container or a send works as it is printed. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class PastedHandlersTest {
  private static final String SWALLOWED = "error-swallowed-in-transaction";
  private static final String SKIPPED = "failure-skipped-then-committed";

  /** Their recoverers get no consumer, write to ".DLT", and write to "-dlt". */
  static final List<BootRelease> ALL =
      List.of(new BootRelease("2.7.18"), new BootRelease("3.1.12"), new BootRelease("4.2.0"));

  static final List<BootRelease> SINCE_3 = ALL.subList(1, 3);

  private static final String LISTENER =
      """
      @Component
      public class Relay {
        @Autowired KafkaTemplate<String, String> textTemplate;
        @Value("${input}-out") String output;

        @KafkaListener(topics = "${input}")
        public void relay(String value) throws Exception {
          try {
            forward(value);
          } catch (Exception e) {
            /* rethrow */
          }
        }

        void forward(String value) throws Exception {
          if (value.equals("bad")) {
            throw new IllegalStateException(value);
          }
          textTemplate.send(output, value).get();
        }
      }
      """;

  private static final String DROPPING_HANDLER =
      "@Bean DefaultErrorHandler dropping() { return new DefaultErrorHandler(); }\n";

  private static final String BYTES_TEMPLATE =
      """
      @Bean @Primary
      KafkaTemplate<byte[], byte[]> bytesTemplate(@Value("${spring.kafka.bootstrap-servers}") String servers) {
        return new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(
            Map.of("bootstrap.servers", servers), new ByteArraySerializer(), new ByteArraySerializer()));
      }
      """;

  private static final String TWO_TEMPLATES =
      BYTES_TEMPLATE
          + """
          @Bean
          KafkaTemplate<String, String> textTemplate(ProducerFactory<String, String> producers) {
            return new KafkaTemplate<>(producers);
          }
          """;

  /** Its variables have the names that the code would like to use. */
  private static final String FACTORY =
      """
      @Bean
      ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
          ConsumerFactory<String, String> consumer, /* parameters */ ProducerFactory<?, ?> tx) {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(consumer);
        /* setters */
        return factory;
      }
      """;

  private Broker broker;
  private Path folder;
  private BootRelease release;
  private PastedService service;

  @BeforeEach
  void prepare(Broker shared, @TempDir Path root) {
    broker = shared;
    folder = root;
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void processorWithTheOnlyTemplate(BootRelease boot) throws Exception {
    create(boot, "").transactional();

    insert("beans", quick(codeAfterRethrow()));

    assertKeepsBadRecord(boot.isAtLeast("3.0"));
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void processorBesidePrimaryTemplateWithoutTransactions(BootRelease boot) throws Exception {
    create(boot, TWO_TEMPLATES).transactional();

    insert("beans", quick(codeAfterRethrow()));

    assertKeepsBadRecord(boot.isAtLeast("3.0"));
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void processorWithoutFittingTemplate(BootRelease boot) throws Exception {
    create(boot, BYTES_TEMPLATE).transactional();
    service.replace(
        "Relay",
        "@Autowired KafkaTemplate<String, String> textTemplate;",
        """
        final KafkaTemplate<String, String> textTemplate;
        Relay(ProducerFactory<String, String> producers) {
          textTemplate = new KafkaTemplate<>(producers);
        }\
        """);

    insert("beans", quick(codeAfterRethrow()));

    assertKeepsBadRecord(boot.isAtLeast("3.0"));
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void processorOnOwnFactory(BootRelease boot) throws Exception {
    create(boot, TWO_TEMPLATES + FACTORY).transactional();
    insert("parameters", "KafkaTransactionManager<?, ?> recoverer,");
    insert(
        "setters",
        "factory.getContainerProperties().set%sTransactionManager(recoverer);"
            .formatted(boot.isAtLeast("3.3") ? "KafkaAware" : ""));

    setOnFactory(codeAfterRethrow());

    assertKeepsBadRecord(boot.isAtLeast("3.0"));
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void processorKeepsTheFunctionOfAnErrorHandler(BootRelease boot) throws Exception {
    String function =
        "(record, failure) -> new DeadLetterPublishingRecoverer(kafka).accept(record, failure)";
    String handler =
        """
        @Bean DefaultErrorHandler handler(KafkaTemplate<?, ?> kafka) {
          return new DefaultErrorHandler(%s, new FixedBackOff(0, 1));
        }
        """
            .formatted(function);
    create(boot, handler).transactional();
    String code = codeAfterRethrow();

    service.replace("Wiring", handler, "");
    insert("beans", quick(code.replace("<your recoverer>", function)));

    assertKeepsBadRecord(boot.isAtLeast("3.0"));
  }

  @ParameterizedTest
  @FieldSource("SINCE_3")
  void recovererSendsTheOffset(BootRelease boot) throws Exception {
    create(
            boot,
            """
            @Bean AfterRollbackProcessor<Object, Object> processor(KafkaTemplate<?, ?> template) {
              var recoverer = new DeadLetterPublishingRecoverer(template);
              /* recoverer */
              return new DefaultAfterRollbackProcessor<>(recoverer, new FixedBackOff(0, 1));
            }
            """)
        .transactional();
    service.replace("Relay", "/* rethrow */", "throw e;");
    String code = service.codeOf("recovered-record-not-committed");

    insert(
        "recoverer",
        code.replace("<your recoverer>", "recoverer").replace("<template>", "template"));
    service.replace("Wiring", "<>(recoverer,", "<>(" + find("processor '(\\w+)'", code) + ",");

    assertThat(service.findings())
        .extracting(Finding::rule)
        .doesNotContain("recovered-record-not-committed");
    assertKeepsBadRecord(/* commitsOffset= */ true);
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void errorHandlerBesideTemplateOfOtherTypes(BootRelease boot) throws Exception {
    create(boot, TWO_TEMPLATES + DROPPING_HANDLER);

    service.replace("Wiring", DROPPING_HANDLER, quick(codeAfterRethrow()));

    assertKeepsBadRecord(/* commitsOffset= */ true);
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void errorHandlerOnOwnFactory(BootRelease boot) throws Exception {
    create(boot, TWO_TEMPLATES + FACTORY);

    setOnFactory(codeAfterRethrow());

    assertKeepsBadRecord(/* commitsOffset= */ true);
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void errorHandlerOfBatchListener(BootRelease boot) throws Exception {
    create(boot, DROPPING_HANDLER).with("spring.kafka.listener.type=batch");
    service.replace("Relay", "relay(String value)", "relay(List<String> values)");
    service.replace("Relay", "try {", "for (String value : values) try {");
    String code = codeAfterRethrow();
    assertThat(code).contains("Throw BatchListenerFailedException");

    service.replace(
        "Relay",
        "throw e;",
        "throw new org.springframework.kafka.listener.BatchListenerFailedException(\"Not sent\", e, values.indexOf(value));");
    service.replace("Wiring", DROPPING_HANDLER, quick(code));

    assertKeepsBadRecord(/* commitsOffset= */ true);
  }

  @ParameterizedTest
  @FieldSource("SINCE_3")
  void customizerReachesTheContainer(BootRelease boot) throws Exception {
    create(
            boot,
            """
            @Bean CommandLineRunner tell(KafkaListenerEndpointRegistry all, Relay relay) {
              return arguments -> {
                var settings = all.getListenerContainers().iterator().next().getContainerProperties();
                relay.textTemplate.executeInTransaction(
                    own -> own.send(relay.output, "stops: " + settings.isStopContainerWhenFenced()));
              };
            }
            """)
        .transactional();
    service.replace("Relay", "/* rethrow */", "throw e;");
    service.createTopic("");
    Topic output = service.createTopic("-out");

    insert("beans", service.codeOf("abort-without-rewind"));

    service.start().close();
    assertThat(output.committed()).containsExactly("stops: true");
  }

  @ParameterizedTest
  @FieldSource("ALL")
  void sendGetsTransactionWhereItHasNone(BootRelease boot) throws Exception {
    create(boot, "").transactional();
    service.add(
        "Relay",
        """
        @Component
        public class Relay implements CommandLineRunner {
          @Autowired KafkaTemplate<String, String> kafka;
          @Value("${input}-out") String output;

          @KafkaListener(topics = "${input}")
          public void relay(String value) {
            shared(value);
            /* fault */
          }

          @Override
          public void run(String... arguments) {
            String ops = "alone";
            kafka.send(output, ops);
            shared("shared");
          }

          void shared(String value) {
            kafka.send(output, value);
          }
        }
        """);
    List<Finding> sends = service.failing();
    assertThat(sends).hasSize(2);
    service.replace("Relay", "kafka.send(output, value);", PastedService.codeOf(sends.get(1)));
    service.replace("Relay", "kafka.send(output, ops);", PastedService.codeOf(sends.get(0)));
    assertThat(service.failing()).isEmpty();
    service.replace("Relay", "/* fault */", Faults.FIRST_ATTEMPT);
    service.add("Attempts", Faults.ATTEMPTS);
    Topic input = service.createTopic("");
    Topic output = service.createTopic("-out");

    AutoCloseable running = service.start();
    try (running) {
      input.write("retried");
      Until.holds("the input is committed", () -> service.committedOffset(input) == 1);
    }

    assertThat(output.committed()).containsExactly("alone", "shared", "retried");
  }

  private PastedService create(BootRelease boot, String beans) {
    release = boot;
    service = new PastedService(boot, broker, folder);
    service.add("Relay", LISTENER);
    service.add("Wiring", "@Configuration\npublic class Wiring {\n" + beans + "/* beans */\n}\n");
    return service;
  }

  /**
   * Lets the listener's failures out, and returns the code for the handling that then drops them.
   */
  private String codeAfterRethrow() throws IOException {
    service.replace("Relay", "/* rethrow */", "throw e;");
    return service.codeOf(SKIPPED);
  }

  private void setOnFactory(String code) {
    insert("parameters", find("The template is the bean (.*)", code) + " template,");
    insert(
        "setters", quick(code).replace("<factory>", "factory").replace("<template>", "template"));
  }

  /** Returns the code with one retry and no pause, in place of a minute of retries. */
  private static String quick(String code) {
    assertThat(code).contains("5_000, 12");
    return code.replace("5_000, 12", "0, 1");
  }

  private void insert(String comment, String code) {
    String mark = "/* " + comment + " */";
    service.replace("Wiring", mark, code + "\n" + mark);
  }

  private static String find(String pattern, String code) {
    Matcher found = Pattern.compile(pattern).matcher(code);
    assertThat(found.find()).as("%s in %s", pattern, code).isTrue();
    return found.group(1);
  }

  private static String suffixOf(BootRelease boot) {
    return boot.isAtLeast("3.4") ? "-dlt" : ".DLT";
  }

  /**
   * Confirms that the build is green, and that the service sets one bad record aside.
   *
   * @param commitsOffset whether its offset is committed without a later record
   */
  private void assertKeepsBadRecord(boolean commitsOffset) throws Exception {
    assertThat(service.findings())
        .allMatch(each -> each.severity() == Severity.INFO)
        .noneMatch(each -> each.rule().equals(SWALLOWED) || each.rule().equals(SKIPPED));
    Topic input = service.createTopic("");
    Topic output = service.createTopic("-out");
    Topic deadLetters = service.createTopic(suffixOf(release));
    input.write("before", "bad");

    AutoCloseable running = service.start();
    try (running) {
      Until.holds("the dead letter is sent", () -> deadLetters.end() > 0);
      if (commitsOffset) {
        Until.holds("its offset is committed", () -> service.committedOffset(input) == 2);
      }
      input.write("after");
      Until.holds("the input is committed", () -> service.committedOffset(input) == 3);
    }

    assertThat(output.committed()).containsExactly("before", "after");
    assertThat(deadLetters.committed()).containsExactly("bad");
  }
}
