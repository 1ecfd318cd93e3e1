package dev.eoslint.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The call of the inbox is shown in the user's names, and only where it would cover the writes. */
final class InboxAdviceTest {
  private static final String MANAGER =
      "@Configuration class Managers { @Bean @Primary org.springframework.jdbc.support.JdbcTransactionManager transactionManager(DataSource db) { return new org.springframework.jdbc.support.JdbcTransactionManager(db); } }";
  private static final String TILL =
      """
      @Service class Till { FIELDS
        public void charge(Order order) { ADD SEND }
        public boolean pay(Order order) { ADD return order.price() > 0; }
        public void chargeTo(String customer) { jdbc.update("UPDATE accounts SET points = points + 1 WHERE id = ?", customer); kafka.send("billed", customer); }
        @Transactional(propagation = Propagation.REQUIRES_NEW) public void apart(Order order) { ADD }
        @Transactional public void book(Order order) { ADD }
        @Transactional public boolean decide(Order order) throws IOException { ADD return order.price() > 0; }
        public void forward(Order order) { other.book(order); } @Autowired Till other;
      }
      """;

  @TempDir private Path root;

  @Test
  void namesTheClassAndShowsItsCall() throws IOException {
    Finding finding = findingOf("private void bill(Order order) { ADD SEND }");

    assertThat(finding.fix())
        .isEqualTo(
            "Add the class KafkaInbox with 'eoslint add-inbox'."
                + " In Billing.bill(), move the database writes into inbox.runOnce(), and then send.");
    assertThat(codeOf(finding))
        .isEqualTo(
            """
            @Autowired private KafkaInbox inbox; // a new field of Billing
            // Add a parameter to Billing.bill(): ConsumerRecord<?, ?> record
            inbox.runOnce(record, "Billing.bill", () -> {
              <database writes>
            });
            <sends>
            // If producers may publish an event twice, pass its own id in place of the record\
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          void bill(Order order) { KNOWN ADD SEND }                          | .once(record, "Billing.bill",
          void bill(Order order, ConsumerRecord<?, ?> in) { KNOWN ADD SEND } | .once(in, "Billing.bill",
          void bill(List<Order> all) { for (Order order : all) { KNOWN ADD SEND } } | .once(record, "Billing.bill",
          """)
  void leavesAnEventThatIsPublishedTwiceToTheCheckOfTheListener(String listener, String call)
      throws IOException {
    String known =
        "if (jdbc.update(\"INSERT INTO seen (id) VALUES (?) ON CONFLICT DO NOTHING\", order.eventId()) == 0) { %s; }"
            .formatted(listener.contains("for (") ? "continue" : "return");

    Billing service = new Billing(root, false).listening(listener.replace("KNOWN", known), "");

    assertThat(service.failing())
        .filteredOn(finding -> finding.rule().equals("duplicate-check-skips-send"))
        .singleElement()
        .satisfies(
            finding -> assertThat(codeOf(finding)).contains(call, "only what is sent today"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          void bill(Order order) { if (jdbc.queryForObject("SELECT credit FROM accounts", Long.class) > 0) { ADD } SEND } | String outcome = inbox.once(
          void bill(Order order) { String outcome, inbox; try { ADD SEND } catch (Refusal low) { kafka.send("no", ""); } } | String outcome2 = inbox2.once(
          void bill(Order order) { try { ADD SEND } catch (Refusal low) { kafka.send("no", ""); } }                 | Catch a rejection around this call
          @Transactional public void bill(Order order) { try { ADD SEND } catch (Refusal low) { kafka.send("no", ""); } } | Return a rejection as the outcome
          void bill(Order order) { if (till.pay(order)) { SEND } }                                | String outcome = inbox.once(
          void bill(Order order) { till.charge(order); }                                          | a new field of Till
          void bill(Order order) { till.chargeTo(order.customer()); ADD }                         | Move the sends out of Till.chargeTo()
          void bill(Order order) { ADD tell(order); ADD } void tell(Order order) { SEND }         | Move the sends out of Billing.tell()
          void bill(String record) { till.chargeTo(record); }                                     | Add a parameter to Billing.bill(): ConsumerRecord<?, ?> record2
          void bill(Order order, org.springframework.kafka.listener.adapter.ConsumerRecordMetadata at) { ADD } | ConsumerRecord<?, ?> record
          void bill(List<Order> all) { all.forEach(order -> { ADD }); }                           | Change the parameter of Billing.bill() to: List<ConsumerRecord<?, Order>> records
          void bill(ConsumerRecords<String, Order> all) { all.forEach(in -> { Order order = in.value(); ADD }); } | runOnce(in, "Billing.bill"
          void bill(List<Order> all) { for (Order order : all) { ADD } }                          | For each record of the batch
          void bill(Order order) { till.book(order); SEND }                                       | Add a parameter to Till.book(): ConsumerRecord<?, ?> record
          void bill(Order order) { till.book(order); SEND }                                       | Callers without a record need a copy of Till.book()
          void bill(Order order) { try { till.book(order); SEND } catch (Refusal low) { kafka.send("no", ""); } } | <checks and database writes>
          void bill(Order order) { till.forward(order); SEND }                                    | Add a parameter to Till.forward()
          void bill(Order order) { till.apart(order); SEND }                                      | runOnce(record, "Till.apart"
          void bill(Order order) throws IOException { if (till.decide(order)) { SEND } }          | <return the outcome>
          void bill(Order order) throws IOException { if (till.decide(order)) { SEND } }          | @Transactional of Till.decide(): rollbackFor = IOException.class
          @jakarta.transaction.Transactional public void bill(Order order) throws IOException { ADD } | rollbackOn = IOException.class
          void bill(Order order) { till.book(order); ADD SEND }                                   | runOnce(record, "Billing.bill"
          void bill(Order order) { for (String item : order.items()) { till.book(order); } }      | runOnce(record, "Billing.bill"
          void bill(Order order) { if (jdbc.queryForObject("SELECT points FROM accounts", Long.class) > 0) { till.book(order); } SEND } | once(record, "Billing.bill"
          void bill(Order order) { tx.executeWithoutResult(status -> { ADD }); SEND } @Autowired org.springframework.transaction.support.TransactionTemplate tx; | Inside the callback of the TransactionTemplate
          """)
  void fitsTheCallToTheListener(String listener, String part) throws IOException {
    assertThat(codeOf(findingOf(listener))).contains(part);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          void bill(Order order) { CompletableFuture.runAsync(() -> { ADD }); }                   | on the listener's own thread
          void bill(Order order) { till.apart(order); ADD SEND }                                  | The writes of Till.apart() commit on their own
          void bill(Order order) { retries.run(() -> { ADD }); } @Autowired vendor.Retries retries; | on the listener's own thread
          void bill(List<Order> all) { Order order = all.get(0); ADD }                            | In one transaction of the database
          void bill(Order order) throws Exception { db.getConnection().prepareStatement("UPDATE tills SET sum = sum + 1").executeUpdate(); } @Autowired DataSource db; | The writes of Billing.bill() commit on their own
          """)
  void givesOnlyTheGoalWhereTheWritesLeaveTheTransaction(String listener, String words)
      throws IOException {
    Finding finding = findingOf(listener);

    assertThat(finding.fix()).contains(words);
    assertThat(finding.fixDetails().snippet()).isEmpty();
  }

  @Test
  void judgesAnAnnotationAsItWillBeWithTheDatabasesManager() throws IOException {
    String catching =
        "@Transactional public void bill(Order order) { try { ADD SEND } catch (Refusal low) { kafka.send(\"no\", \"\"); } }";
    assertThat(codeOf(firstWriteOf(new Billing(root, false).listening(catching, ""))))
        .contains("Return a rejection as the outcome");

    String apart = "void bill(Order order) { till.apart(order); ADD SEND } @Autowired Till till;";
    assertThat(firstWriteOf(new Billing(root, false).listening(apart, TILL)).fixDetails().snippet())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          BY_RECORD | runOnce(record, "Billing.bill.2", ()
          RELEASED  | runOnce("Billing.bill.2:" + record.topic() + "-" + record.partition() + "-" + record.offset() + "@" + record.timestamp(), ()
          """)
  void givesAWriteThatIsAddedLaterAStepOfItsOwn(Inbox inbox, String call) throws Exception {
    String listener = "void bill(Order order) { inbox.runOnce(ID, () -> { ADD }); %s SEND }";
    String write = "jdbc.update(\"UPDATE days SET sum = sum + 1\");";
    Billing service = inbox.addTo(new Billing(root, false), listener.formatted(write), "");
    assertThat(codeOf(firstWriteOf(service))).contains(call);

    inbox.addTo(service, listener.formatted("inbox." + call + " -> { " + write + " });"), "");
    assertThat(service.failing()).isEmpty();
  }

  @Test
  void leavesTheIdToTheUserWhereARetryGetsACopyOfTheRecord() throws IOException {
    Finding finding =
        findingOf(
            "@org.springframework.kafka.annotation.RetryableTopic void bill(Order order, ConsumerRecord<?, ?> in) { ADD }");

    assertThat(codeOf(finding))
        .contains("runOnce(<a text that only this event has>, \"Billing.bill\"", "a retry topic");
  }

  @Test
  void givesOnlyTheGoalForWritesToTwoDatabases() throws IOException {
    Finding finding =
        firstWriteOf(
            new Billing(root, false)
                .listening(
                    "void bill(Order order) { ADD ledger.update(\"UPDATE books SET sum = sum + 1\"); } @Autowired @Qualifier(\"ledger\") JdbcTemplate ledger;",
                    Billing.TWO_DATABASES));

    assertThat(finding.fix()).startsWith("In each database that it writes to");
    assertThat(finding.fixDetails().snippet()).isEmpty();
  }

  @Test
  void plansForTheTransactionThatTheCureOfAnAmbiguousManagerOpens() throws IOException {
    Billing service =
        new Billing(root, false)
            .with(
                "4.2.0",
                "",
                "org.springframework.boot:spring-boot-starter-kafka",
                "org.springframework.boot:spring-boot-starter-jooq")
            .listening(
                "@Transactional public void bill(Order order) throws IOException { ledger.update(\"UPDATE books SET sum = sum + 1\"); } @Autowired @Qualifier(\"ledger\") JdbcTemplate ledger;",
                Billing.TWO_DATABASES);

    assertThat(service.failing())
        .extracting(Finding::rule)
        .contains("transaction-manager-mismatch");
    assertThat(codeOf(firstWriteOf(service))).contains("rollbackFor = IOException.class");
  }

  @Test
  void statesThatAWriteOfAnUnknownDatabaseMustGoToThePrimaryOne() throws IOException {
    Billing service =
        new Billing(root, true).listening("void bill(Order order) { ADD }", Billing.TWO_DATABASES);

    assertThat(firstWriteOf(service).fix()).endsWith("the writes go to the primary database.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          basePackages = "shop"             | private LedgerKafkaInbox inbox
          basePackageClasses = Invoice.class | In each database that it writes to
          """)
  void followsRepositoriesToTheirFactoryOrGivesNoCode(String scope, String part)
      throws IOException {
    String factory =
        """
        @Configuration @org.springframework.data.jpa.repository.config.EnableJpaRepositories(%s, entityManagerFactoryRef = "books")
        class Ledger {
          @Bean LocalContainerEntityManagerFactoryBean books(@Qualifier("ledgerDb") DataSource db) { return null; }
        }
        """;
    Finding finding =
        firstWriteOf(
            new Billing(root, true)
                .listening(
                    "void bill(Order order) { ADD }",
                    Billing.TWO_DATABASES + factory.formatted(scope)));

    assertThat(finding.fix() + finding.fixDetails().snippet()).contains(part);
  }

  @Test
  void followsAnEntityManagerToTheFactoryOfItsUnit() throws IOException {
    Billing service =
        new Billing(root, true)
            .listening(
                "void bill(Order order) { em.persist(new Invoice(order.customer())); } @PersistenceContext(unitName = \"ledger\") EntityManager em;",
                Billing.TWO_DATABASES
                    + "@Configuration class Ledger { @Bean LocalContainerEntityManagerFactoryBean books(Builder of, @Qualifier(\"ledgerDb\") DataSource db) { return of.dataSource(db).persistenceUnit(\"ledger\").build(); } }");

    assertThat(codeOf(firstWriteOf(service))).contains("LedgerKafkaInbox");
  }

  @Test
  void changeOfAnEntityCommitsWithItsOwnDatabaseInsideATransactionOfAnother() throws Exception {
    String types =
        Billing.TWO_DATABASES
            + """
            @Configuration @org.springframework.data.jpa.repository.config.EnableJpaRepositories(entityManagerFactoryRef = "books", transactionManagerRef = "booking")
            class Ledger {
              @Bean org.springframework.orm.jpa.JpaTransactionManager booking(@Qualifier("books") EntityManagerFactory books) { return null; }
              @Bean LocalContainerEntityManagerFactoryBean books(@Qualifier("ledgerDb") DataSource db) { return null; }
              @Bean @Primary org.springframework.jdbc.support.JdbcTransactionManager shop(DataSource db) { return null; }
            }
            @Component class Till {
              @Autowired Accounts accounts; @Autowired Invoices invoices;
              @Transactional public boolean charge(Order order) {
                if (accounts.findById(order.customer()).orElseThrow().getCredit() < order.price()) { return false; }
                Account account = accounts.findById(order.customer()).orElseThrow();
                account.setCredit(account.getCredit() - order.price()); accounts.save(account); ADD
                return true;
              }
            }
            """;
    Billing service = new Billing(root, true);
    service
        .listening("void bill(Order order) { till.charge(order); } @Autowired Till till;", types)
        .writeInbox();

    service.listening(
        "void bill(Order order) { inbox.runOnce(order.eventId(), \"bill\", () -> { till.charge(order); }); }"
            + " @Autowired Till till; @Autowired LedgerKafkaInbox inbox;",
        types);

    assertThat(service.failing()).isEmpty();
  }

  @Test
  void givesOnlyTheGoalUnderJta() throws IOException {
    Billing service =
        new Billing(root, true)
            .with("3.5.6", "", "com.atomikos:transactions-spring-boot3-starter")
            .listening("void bill(Order order) { ADD }", "");

    assertThat(firstWriteOf(service).fixDetails().snippet()).isEmpty();
  }

  @Test
  void usesTheClassAndTheFieldThatExist() throws Exception {
    Billing service = new Billing(root, false).listening("void bill(Order order) { ADD }", "");
    service.writeInbox();
    service.listening("void bill(Order order) { ADD } @Autowired KafkaInbox known;", "");

    Finding finding = firstWriteOf(service);
    assertThat(finding.fix())
        .isEqualTo("In Billing.bill(), move the database writes into known.runOnce().");
    assertThat(codeOf(finding)).contains("\nknown.runOnce(").doesNotContain("@Autowired");
  }

  private Finding findingOf(String listener) throws IOException {
    return firstWriteOf(
        new Billing(root, false).listening(listener + " @Autowired Till till;", TILL + MANAGER));
  }

  private static Finding firstWriteOf(Billing service) {
    return service.failing().stream()
        .filter(finding -> finding.rule().equals("external-effect-in-transaction"))
        .filter(finding -> finding.message().startsWith("Database write"))
        .findFirst()
        .orElseThrow();
  }

  private static String codeOf(Finding finding) {
    assertThat(finding.fixDetails().snippet()).as(finding.fix()).isPresent();
    return finding.fixDetails().snippet().orElseThrow().text();
  }
}
