package dev.eoslint.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The inbox class settles the undecided writes that join its transaction, and no others. */
final class UndecidedWritesTest {
  private static final String CALL = "jdbc.update(\"CALL assign_berth(?)\", order.customer());";
  private static final String STAMP =
      "jdbc.update(\"UPDATE fees SET luck = ? WHERE id = ?\", Math.random() < 0.5 ? \"heads\" : \"tails\", order.customer());";
  private static final String UPSERT =
      "jdbc.update(\"INSERT INTO fees (id) VALUES (?) ON CONFLICT DO NOTHING\", org.slf4j.MDC.get(\"request\"));";
  private static final String TYPES =
      """
      @Configuration class Managers {
        @Bean @Primary org.springframework.jdbc.datasource.DataSourceTransactionManager transactionManager(DataSource db) {
          return new org.springframework.jdbc.datasource.DataSourceTransactionManager(db);
        }
      }
      @Service class Till { FIELDS
        void berth(Order order) { %s }
        @Transactional(propagation = Propagation.REQUIRES_NEW) public void apart(Order order) { %s }
        @Transactional(propagation = Propagation.REQUIRES_NEW) public void stamp(Order order) { %s }
        static String text(String name) { return ResourceBundle.getBundle("sql").getString(name); }
      }
      """
          .formatted(CALL, CALL, STAMP);

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(
      strings = {
        CALL,
        STAMP,
        "till.berth(order);",
        "jdbc.update(Till.text(\"fee\"), order.customer());",
        UPSERT,
        "try { " + CALL + " } catch (Refusal low) { till.berth(order); }",
      })
  void classIsWrittenForThemAndSettlesThem(String work) throws Exception {
    Billing service = listening("", work);
    assertThat(service.failing()).extracting(Finding::rule).containsOnly("not-checked");

    service.writeInbox();

    assertThat(service.read(Billing.INBOX)).contains("class KafkaInbox");
    assertThat(wrapping(work).failing()).extracting(Finding::why).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "void bill(Order order, ConsumerRecord<?, ?> record) { inbox.runOnce(record, \"a\", () -> { ADD }); SEND } @Autowired KafkaInbox inbox;",
        "void bill(Order order, ConsumerRecord<?, ?> record) { desk.book(order, record); } @Autowired Desk desk;"
      })
  void classIsWrittenForACallThatWasPastedFirst(String listener) throws Exception {
    Billing service =
        new Billing(root, false)
            .listening(
                listener,
                listener.contains("desk")
                    ? "@Service class Desk { FIELDS @Autowired KafkaInbox inbox; void book(Order order, ConsumerRecord<?, ?> record) { inbox.runOnce(record, \"b\", () -> { ADD }); } }"
                    : "");

    assertThat(service.writeInbox().written()).containsExactly(Billing.INBOX);
    assertThat(service.failing()).isEmpty();
  }

  @Test
  void noClassIsWrittenForTheInboxOfALibrary() throws Exception {
    Billing service =
        new Billing(root, false)
            .listening(
                "void bill(Order order) { inbox.accept(order); SEND } @Autowired KafkaInbox inbox;",
                "");
    String source = "src/main/java/shop/Billing.java";
    service.write(
        source,
        service.read(source).replace("package shop;", "package shop; import vendor.KafkaInbox;"));

    assertThat(service.writeInbox().written()).isEmpty();
  }

  @Test
  void reviewOfAnOutcomeThatMayDifferShowsTheCall() throws Exception {
    Billing service =
        new Billing(root, true)
            .listening(
                "void bill(Order order) { Answer answer = desk.lock(order); answers.send(\"locked\", answer); } @Autowired Desk desk; @Autowired KafkaTemplate<String, Object> answers;",
                """
                @Entity class Slot { @Id String id; String state; void setState(String next) { state = next; } }
                interface Slots extends org.springframework.data.jpa.repository.JpaRepository<Slot, String> { Optional<Slot> findByIdAndState(String id, String state); }
                record Answer(boolean locked, String reason) {}
                @Service class Desk { @Autowired Slots slots; @Value("${rate}") double rate;
                  Answer lock(Order order) {
                    if (ThreadLocalRandom.current().nextDouble() < rate) { return new Answer(false, "FAILED"); }
                    Slot slot = slots.findByIdAndState(order.customer(), "FREE").orElse(null);
                    if (slot == null) { return new Answer(false, "NONE"); }
                    slot.setState("LOCKED"); slots.save(slot);
                    return new Answer(true, null);
                  }
                }
                """);

    assertThat(service.failing())
        .filteredOn(finding -> finding.why().contains("different outcome"))
        .singleElement()
        .satisfies(finding ->
            assertThat(finding.fixDetails().place().orElseThrow().fix().orElseThrow().text())
                .contains("inbox.once()"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "try (java.sql.Connection own = db.getConnection()) { own.prepareCall(\"CALL assign_berth()\").execute(); }",
        "try (java.sql.Connection own = db.getConnection()) { own.prepareStatement(\"UPDATE fees SET n = n + 1\").executeUpdate(); }",
        "CompletableFuture.runAsync(() -> till.berth(order)).join();",
        "till.apart(order);",
        "till.stamp(order);",
        "CompletableFuture.runAsync(() -> { " + STAMP + " }).join();",
        "CompletableFuture.runAsync(() -> { " + UPSERT + " }).join();",
        "mail.send(new SimpleMailMessage());",
        "gateway.charge(order);",
      })
  void workOutsideItsTransactionDoesNotPass(String work) throws Exception {
    listening("", CALL).writeInbox();

    assertThat(wrapping(work).failing())
        .extracting(Finding::rule)
        .containsAnyOf("not-checked", "external-effect-in-transaction");
  }

  @ParameterizedTest
  @ValueSource(strings = {CALL, STAMP, UPSERT})
  void writeToASecondDatabaseDoesNotPass(String work) throws Exception {
    Billing service = listening("", CALL);
    service.write(
        "src/main/java/shop/Databases.java",
        service.read("src/main/java/shop/Billing.java").split("@SpringBootApplication", 2)[0]
            + Billing.TWO_DATABASES);
    service.writeInbox();
    assertThat(wrapping(work).failing()).isEmpty();

    assertThat(wrapping(work.replace("jdbc.", "ledger.")).failing()).isNotEmpty();
  }

  @Test
  void noClassIsWrittenWhereItWouldNotCoverTheWrite() throws Exception {
    Billing service = listening("", "CompletableFuture.runAsync(() -> till.berth(order)).join();");

    assertThat(service.writeInbox().written()).isEmpty();
  }

  private Billing wrapping(String work) throws IOException {
    return listening(
        "@Autowired KafkaInbox inbox; @Autowired @Qualifier(\"ledger\") JdbcTemplate ledger; ",
        "inbox.runOnce(order.eventId(), \"Billing.bill\", () -> { %s });".formatted(work));
  }

  private Billing listening(String fields, String work) throws IOException {
    return new Billing(root, /* jpa= */ false)
        .listening(
            "void bill(Order order) throws Exception { %s SEND } %s@Autowired Till till; @Autowired DataSource db; @Autowired MailSender mail; @Autowired vendor.Gateway gateway; "
                .formatted(work, fields),
            TYPES);
  }
}
