package dev.eoslint.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Advice names what else has to change with it, so that following it breaks nothing. */
final class AdviceSideEffectsTest {
  private static final String KNOWN =
      "if (jdbc.queryForObject(\"SELECT count(*) FROM seen WHERE id = ?\", Long.class, order.eventId()) > 0) { return; } ";
  private static final String MARK =
      " jdbc.update(\"INSERT INTO seen (id) VALUES (?)\", order.eventId());";
  private static final String WITHOUT_MANAGER =
      """
      @Configuration class Containers {
        @Bean org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory<String, Order> kafkaListenerContainerFactory(
            org.springframework.kafka.core.ConsumerFactory<String, Order> consumers) {
          var factory = new org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory<String, Order>();
          factory.setConsumerFactory(consumers);
          return factory;
        }
      }
      """;

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(strings = {"SEND", "kafka.executeInTransaction(it -> it.send(\"billed\", \"\"));"})
  void duplicateCheckChangesBeforeTheContainerGetsATransaction(String send) throws IOException {
    String rule = send.equals("SEND") ? "send-outside-transaction" : "offsets-not-in-transaction";

    assertThat(first(rule, KNOWN + "ADD " + send + MARK, WITHOUT_MANAGER).fix())
        .containsSubsequence("First have the duplicate check", "KafkaTransactionManager");
    assertThat(first(rule, "ADD " + send, WITHOUT_MANAGER).fix()).startsWith("Pass ");
  }

  @Test
  void recordIsPassedThroughTheInterfaceToo() throws IOException {
    Finding write =
        first(
            "external-effect-in-transaction",
            "if (till.book(order)) { SEND } } @Autowired Till till; void unused() {",
            """
            interface Till { boolean book(Order order); }
            @Service class SqlTill implements Till {
              @Autowired JdbcTemplate jdbc;
              @Transactional public boolean book(Order order) { ADD return true; }
            }
            """);

    assertThat(write.fixDetails().snippet().orElseThrow().text())
        .contains(
            "Add a parameter to Till.book()",
            "Add a parameter to SqlTill.book()",
            "To keep Kafka's types out of these methods",
            "Put each generated id that is sent into the outcome");
  }

  @ParameterizedTest
  @CsvSource({"Early, Late", "Late, Early"})
  void sharedSendHasTheCheckTheStepsAndTheFixOfOneListener(String first, String second)
      throws IOException {
    assertThat(ofSharedSend(marking("Amber", first, ""), marking("Blue", second, "")))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.message()).contains("AmberMarks.existsById");
          assertThat(finding.fix()).contains(first + ".receive()");
          assertThat(finding.counterexample().steps())
              .anyMatch(step -> step.text().contains("AmberMarks"))
              .noneMatch(step -> step.text().contains("BlueMarks"));
          assertThat(finding.related())
              .filteredOn(place -> place.label().equals("checks for a duplicate"))
              .hasSize(2);
        });
  }

  @Test
  void catchThatWouldUndoTheWritesIsNamed() throws IOException {
    Finding write =
        first(
            "external-effect-in-transaction",
            "try { till.book(order); } catch (org.springframework.dao.DataAccessException failed) {} ADD SEND } @Autowired Till till; void unused() {",
            "@Service class Till { @Autowired JdbcTemplate jdbc; @Transactional public void book(Order order) { ADD } }");

    assertThat(write.fix()).containsPattern("Keep the catch \\(Billing.java:\\d+\\) out of");
  }

  @Test
  void ownCheckThatNoInboxFitsSendsAgainWithoutNewEvents() throws IOException {
    Finding send =
        first(
            "duplicate-check-skips-send",
            KNOWN
                + "try { till.book(order); } catch (org.springframework.dao.DuplicateKeyException known) { return; } SEND } @Autowired Till till; void unused() {",
            "@Service class Till { @Autowired JdbcTemplate jdbc; @Transactional public void book(Order order) { ADD"
                + MARK
                + " } }");

    assertThat(send.fix())
        .contains(
            "under the same id each time", "partition and offset", "only if both are the same");
  }

  @ParameterizedTest
  @CsvSource({"Amber, Blue", "Blue, Amber"})
  void sharedSendDescribesTheListenerWhoseLossIsProven(String assumed, String proven)
      throws IOException {
    assertThat(
            ofSharedSend(
                marking(assumed, assumed, " && marks.count() > 5"), marking(proven, proven, "")))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.message()).contains(proven + "Marks.existsById");
          assertThat(finding.fix()).contains(proven + ".receive()");
        });
  }

  @Test
  void documentThatARecordChangesTwiceNeedsAnIdForEachChange() throws IOException {
    String loop =
        """
        for (String item : order.items()) {
          mongo.findAndModify(
              org.springframework.data.mongodb.core.query.Query.query(org.springframework.data.mongodb.core.query.Criteria.where("_id").is(item)),
              new org.springframework.data.mongodb.core.query.Update().inc("left", -1), Object.class);
        } } @Autowired org.springframework.data.mongodb.core.MongoTemplate mongo; void unused() {
        """;

    assertThat(first("external-effect-in-transaction", loop, "").fix())
        .contains("with a suffix for each item", "$slice");
  }

  @Test
  void mailMovesOnlyIfItCanWait() throws IOException {
    String mail = "mails.send(new SimpleMailMessage()); ";
    String field = " } @Autowired MailSender mails; void unused() {";

    assertThat(first("external-effect-in-transaction", mail + "SEND" + field, "").fix())
        .startsWith("If it can wait");
  }

  @Test
  void changeIsAnnouncedAgainOnlyToReadersThatDropDuplicates() throws IOException {
    String closing =
        """
        @org.springframework.web.bind.annotation.RestController class Days {
          @Autowired JdbcTemplate jdbc; @Autowired KafkaTemplate<String, String> kafka;
          @Bean @Primary org.springframework.jdbc.support.JdbcTransactionManager transactionManager(DataSource db) { return null; }
          @org.springframework.web.bind.annotation.PostMapping @Transactional public void close(String day) {
            if (jdbc.queryForObject("SELECT count(*) FROM closed WHERE day = ?", Long.class, day) > 0) { return; }
            jdbc.update("INSERT INTO closed (day) VALUES (?)", day);
            kafka.send("closed", day);
          }
        }
        """;

    assertThat(first("database-commit-in-transaction", "", closing).fix())
        .startsWith("If its readers drop duplicates")
        .endsWith("outbox table.");
  }

  @ParameterizedTest
  @CsvSource({
    "duplicate-check-skips-send, redis-key-without-transaction, Keep its event id the same",
    "duplicate-check-skips-send, memoized-set-of-seen-keys, under the same id each time",
    "external-effect-in-transaction, mail-before-other-work-in-a-check, If it is urgent"
  })
  void fixSaysWhatARepeatNeeds(String rule, String fixture, String words) {
    Path folder = Repository.ruleFixtures().resolve(rule).resolve("fires").resolve(fixture);

    assertThat(
            ShippedLinter.INSTANCE
                .lint(new LintRequest(folder, List.of(folder), LintSettings.defaults()))
                .findings())
        .anySatisfy(finding -> assertThat(finding.fix()).contains(words));
  }

  /** Returns a listener that stores each id in its own table, and then sends through a helper. */
  private static String marking(String table, String listener, String furtherCondition) {
    return """
    @Entity class %1$sMark { @Id String id; %1$sMark(String id) { this.id = id; } }
    interface %1$sMarks extends org.springframework.data.jpa.repository.JpaRepository<%1$sMark, String> {}
    @Component class %2$s {
      @Autowired %1$sMarks marks; @Autowired Invoices invoices; @Autowired Publisher publisher;
      @KafkaListener(topics = "%2$s") void receive(Order order) {
        if (marks.existsById(order.eventId())%3$s) { return; }
        marks.save(new %1$sMark(order.eventId()));
        publisher.publish(order);
      }
    }
    """
        .formatted(table, listener, furtherCondition);
  }

  private List<Finding> ofSharedSend(String... listeners) throws IOException {
    String types =
        String.join("", listeners)
            + "@Component class Publisher { @Autowired KafkaTemplate<String, String> kafka; void publish(Order order) { SEND } }";
    return new Billing(root, true)
        .listening("void bill(Order order) {}", types).failing().stream()
            .filter(finding -> finding.rule().equals("duplicate-check-skips-send"))
            .toList();
  }

  private Finding first(String rule, String body, String types) throws IOException {
    return new Billing(root, false)
        .listening("void bill(Order order) { " + body + " }", types).failing().stream()
            .filter(finding -> finding.rule().equals(rule))
            .findFirst()
            .orElseThrow();
  }
}
