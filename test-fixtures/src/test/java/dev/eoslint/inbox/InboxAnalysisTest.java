package dev.eoslint.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The analysis accepts an inbox class for what it does, and only where it covers the work. */
final class InboxAnalysisTest {
  private static final String DECIDES =
      "String outcome = inbox.once(ID, () -> { if (LOW) { return \"declined\"; } DEBIT return \"paid\"; }); ";
  private static final String CHOOSES =
      "void bill(Order order) { "
          + DECIDES
          + "if (outcome.equals(\"paid\")) { SEND } else { kafka.send(\"declined\", order.customer()); } }";
  private static final String TYPES =
      """
      enum Status { PAID, DECLINED }
      @Service class Till { FIELDS
        Status charge(Order order) { if (LOW) { return Status.DECLINED; } DEBIT return Status.PAID; }
        void add(Order order) { ADD }
        boolean pay(Order order) { if (LOW) { return false; } DEBIT return true; }
        void demand(Order order) { if (LOW) { throw new Refusal(); } DEBIT }
      }
      """;

  @TempDir private Path root;

  static Stream<Arguments> safeListeners() {
    return forEachForm(
        CHOOSES,
        "private void bill(Order order) { inbox.runOnce(ID, () -> { ADD }); SEND }",
        "void bill(Order order) { "
            + DECIDES
            + "kafka.send(\"billed\", order.customer(), outcome); }",
        "void bill(Order order) { "
            + DECIDES
            + "kafka.send(\"paid\".equals(outcome) ? \"paid\" : \"declined\", order.customer()); }",
        "void bill(Order order) { "
            + DECIDES
            + "switch (outcome) { case \"paid\" -> { SEND } default -> kafka.send(\"declined\", \"\"); } }",
        "void bill(Order order) { Status status = Status.valueOf(inbox.once(ID, () -> till.charge(order).name())); if (status == Status.PAID) { SEND } else { kafka.send(\"declined\", \"\"); } }",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> till.pay(order) ? \"paid\" : \"declined\"); if (outcome.equals(\"paid\")) { SEND } }",
        "void bill(Order order) { if (Boolean.parseBoolean(inbox.once(ID, () -> String.valueOf(till.pay(order))))) { SEND } else { kafka.send(\"declined\", \"\"); } }",
        "void bill(Order order) { try { inbox.runOnce(ID, () -> till.demand(order)); SEND } catch (Refusal low) { kafka.send(\"declined\", \"\"); } }",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> { DEBIT return UUID.randomUUID().toString(); }); kafka.send(\"billed\", outcome); }",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> { if (LOW) { return null; } DEBIT return \"paid\"; }); if (outcome != null) { SEND } }",
        "void bill(Order order) { inbox.runOnce(ID, () -> { ADD }); inbox.runOnce(ID2, () -> { DEBIT }); SEND }",
        "void bill(Order order) { try { inbox.runOnce(ID, () -> till.demand(order)); SEND } catch (Refusal low) { inbox.runOnce(ID2, () -> { ADD }); kafka.send(\"declined\", \"\"); } }",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> { ADD return luck.nextDouble() > 0.1 ? \"paid\" : \"declined\"; }); if (outcome.equals(\"paid\")) { SEND } } Random luck = new Random(); ",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> { try { rest.put(\"https://pay.example/\" + order.eventId(), order); ADD return \"paid\"; } catch (org.springframework.web.client.HttpClientErrorException refused) { return \"declined\"; } }); kafka.send(outcome.equals(\"paid\") ? \"paid\" : \"declined\", order.customer()); } @Autowired org.springframework.web.client.RestTemplate rest; ",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> { try { rest.put(\"https://pay.example/\" + order.eventId(), order); ADD return \"paid\"; } catch (org.springframework.web.client.ResourceAccessException down) { return \"failed\"; } }); if (outcome.equals(\"paid\")) { SEND } else { kafka.send(\"billed\", \"failed\"); } } @Autowired org.springframework.web.client.RestTemplate rest; ",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> { if (jdbc.update(\"INSERT INTO seen (id) VALUES (?) ON CONFLICT DO NOTHING\", order.eventId()) == 0) { return \"known\"; } ADD return \"paid\"; }); if (outcome.equals(\"paid\")) { SEND } }",
        "void bill(Order order) throws IOException { inbox.runOnce(ID, () -> { ADD Files.readString(Path.of(\"rate\")); DEBIT }); SEND }",
        "void bill(Order order) { inbox.runOnce(ID, () -> { for (String item : order.items()) { ADD } }); SEND }",
        "void bill(List<ConsumerRecord<?, Order>> orders) { for (ConsumerRecord<?, Order> record : orders) { Order order = record.value(); "
            + DECIDES
            + "if (outcome.equals(\"paid\")) { SEND } } }",
        "void bill(List<ConsumerRecord<?, Order>> orders) { for (ConsumerRecord<?, Order> record : orders) { Order order = record.value(); "
            + DECIDES
            + "if (outcome.equals(\"paid\")) { inbox.runOnce(ID2, () -> { ADD }); SEND } } }",
        "void bill(List<ConsumerRecord<?, Order>> orders) { orders.forEach(record -> { Order order = record.value(); inbox.runOnce(ID, () -> { ADD }); SEND }); }");
  }

  static Stream<Arguments> harmfulListeners() {
    return forEachForm(
        "void bill(Order order) { inbox.runOnce(ID, () -> { ADD SEND }); }",
        "void bill(Order order) { inbox.runOnce(ID, () -> { DEBIT }); ADD SEND }",
        "void bill(Order order) { String outcome = inbox.once(ID, () -> { try { rest.put(\"https://pay.example/\" + order.eventId(), order); ADD return \"paid\"; } catch (org.springframework.web.client.ResourceAccessException down) { return \"paid\"; } }); if (outcome.equals(\"paid\")) { SEND } } @Autowired org.springframework.web.client.RestTemplate rest; ",
        "void bill(Order order) { inbox.runOnce(ID, () -> { DEBIT }); inbox.runOnce(ID, () -> { ADD }); SEND }",
        "void bill(Order order) { if (LOW) { kafka.send(\"declined\", \"\"); return; } inbox.runOnce(ID, () -> { DEBIT }); SEND }",
        "void bill(Order order) { boolean[] paid = {false}; inbox.runOnce(ID, () -> { DEBIT paid[0] = true; }); if (paid[0]) { SEND } }",
        "void bill(Order order) { inbox.runOnce(ID, () -> { CompletableFuture.runAsync(() -> { ADD }); }); SEND }",
        "void bill(Order order) { inbox.runOnce(ID, () -> apart.add(order)); SEND }",
        "void bill(List<ConsumerRecord<?, Order>> orders) { ConsumerRecord<?, Order> record = orders.get(0); { Order order = record.value(); inbox.runOnce(ID, () -> { for (ConsumerRecord<?, Order> each : orders) { till.add(each.value()); } }); } }");
  }

  private static Stream<Arguments> forEachForm(String... listeners) {
    return Stream.of(listeners)
        .flatMap(listener ->
            Stream.of(
                Arguments.of(Inbox.BY_RECORD, true, listener),
                Arguments.of(Inbox.BY_EVENT, false, listener),
                Arguments.of(Inbox.RELEASED, true, listener),
                Arguments.of(Inbox.RELEASED, false, listener)));
  }

  @ParameterizedTest
  @MethodSource("safeListeners")
  void passesWorkThatTheInboxCovers(Inbox inbox, boolean jpa, String listener) throws Exception {
    assertThat(with(inbox, jpa, listener).failing()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("harmfulListeners")
  void failsWorkThatItDoesNotCover(Inbox inbox, boolean jpa, String listener) throws Exception {
    assertThat(with(inbox, jpa, listener).failing()).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RELEASED | UUID.randomUUID().toString()
          RELEASED | "Billing.bill"
          BY_EVENT | UUID.randomUUID().toString(), "Billing.bill"
          BY_EVENT | "order", "Billing.bill"
          """)
  void failsAnIdThatIsNotOfTheRecord(Inbox inbox, String id) throws Exception {
    String listener = "void bill(Order order) { inbox.runOnce(" + id + ", () -> { ADD }); SEND }";

    assertThat(with(inbox, false, listener).failing()).isNotEmpty();
  }

  @Test
  void passesThePositionAsTheIdOfTheReleasedClass() throws Exception {
    String listener =
        "void bill(Order order) { inbox.runOnce(\"Billing.bill:\" + record.topic() + \"-\" + record.partition() + \"-\" + record.offset(), () -> { ADD }); SEND }";

    assertThat(with(Inbox.RELEASED, false, listener).failing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          return jdbc.queryForObject("SELECT outcome FROM kafka_inbox WHERE id = ?", String.class, id); | return "declined";
          connection.rollback(before);                                               | before.hashCode();
          WHERE id = ?", outcome, id)                                                | WHERE id = ?", id, outcome)
          WHERE id = ?", outcome, id)                                                | WHERE id = ?", "paid", id)
          SET outcome = ? WHERE id = ?", outcome, id)                                | SET outcome = ? WHERE id = ?", outcome, "x" + id)
          SET outcome = ? WHERE id = ?                                               | SET note = ? WHERE id = ?
          transaction.execute(status -> recallOrRun(id, (Work<RuntimeException>) work, status)) | recallOrRun(id, (Work<RuntimeException>) work, null)
          catch (DuplicateKeyException known)                                        | catch (BadSqlGrammarException known)
          throw (E) wrapped.getCause();                                              | throw (E) wrapped.getCause(); } catch (RuntimeException down) { return "declined";
          """)
  void failsAnInboxWithOnePartChanged(String right, String wrong) throws Exception {
    Billing service = with(Inbox.BY_RECORD, false, CHOOSES);
    String inbox = service.read(Billing.INBOX);
    assertThat(inbox).containsOnlyOnce(right);
    service.write(Billing.INBOX, inbox.replace(right, wrong));

    assertThat(service.failing()).isNotEmpty();
  }

  @Test
  void passesItUnderOtherNames() throws Exception {
    Billing service = with(Inbox.BY_RECORD, false, CHOOSES);
    for (String file : List.of(Billing.INBOX, "src/main/java/shop/Billing.java")) {
      service.write(
          file,
          service
              .read(file)
              .replace("KafkaInbox", "Ledger")
              .replace("kafka_inbox", "slips")
              .replace("inbox", "ledger")
              .replace("once(", "enter("));
    }

    assertThat(service.failing()).isEmpty();
  }

  @Test
  void passesItOnlyOnTheDatabaseOfTheWrite() throws Exception {
    String listener =
        "void bill(Order order) { %s SEND } @Autowired @Qualifier(\"ledger\") JdbcTemplate ledger; ";
    String write =
        "ledger.update(\"UPDATE books SET sum = sum + 1 WHERE id = ?\", order.customer());";
    Billing service =
        new Billing(root, false).listening(listener.formatted(write), Billing.TWO_DATABASES);
    service.writeInbox();
    service.listening(
        listener.formatted(
                "inbox.runOnce(order.eventId(), \"Billing.bill\", () -> { " + write + " });")
            + "@Autowired LedgerKafkaInbox inbox;",
        Billing.TWO_DATABASES);
    assertThat(service.failing()).isEmpty();

    String file = "src/main/java/shop/LedgerKafkaInbox.java";
    service.write(file, service.read(file).replace("@Qualifier(\"ledgerDb\") ", ""));
    assertThat(service.failing()).isNotEmpty();
  }

  private Billing with(Inbox inbox, boolean jpa, String listener)
      throws IOException, CheckException {
    Billing service =
        new Billing(root, jpa)
            .with("3.5.6", listener.contains("orders") ? "spring.kafka.listener.type=batch" : "");
    String apart =
        listener.contains("apart")
            ? """
            @Service class Apart { FIELDS
              @Transactional(propagation = Propagation.REQUIRES_NEW) public void add(Order order) { ADD }
            }
            @Configuration class Managers { @Bean @Primary %s }
            """
                .formatted(
                    jpa
                        ? "org.springframework.orm.jpa.JpaTransactionManager transactionManager(EntityManagerFactory all) { return new org.springframework.orm.jpa.JpaTransactionManager(all); }"
                        : "org.springframework.jdbc.support.JdbcTransactionManager transactionManager(DataSource db) { return new org.springframework.jdbc.support.JdbcTransactionManager(db); }")
            : "";
    return inbox.addTo(
        service,
        spelled(jpa, listener)
            + "@Autowired Till till; "
            + (apart.isEmpty() ? "" : "@Autowired Apart apart;"),
        spelled(jpa, TYPES) + apart);
  }

  /** Spells the test of the credit, {@code LOW}, and its change, {@code DEBIT}. */
  private static String spelled(boolean jpa, String code) {
    String account = "accounts.findById(order.customer()).orElseThrow()";
    return code.replace(
            "LOW",
            jpa
                ? account + ".credit < order.price()"
                : "jdbc.queryForObject(\"SELECT credit FROM accounts WHERE id = ?\", Long.class, order.customer()) < order.price()")
        .replace(
            "DEBIT",
            jpa
                ? "Account account = "
                    + account
                    + "; account.credit -= order.price(); accounts.save(account);"
                : "jdbc.update(\"UPDATE accounts SET credit = credit - ? WHERE id = ?\", order.price(), order.customer());");
  }
}
