package dev.eoslint.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A call of the inbox that changes when or whether a write commits neither passes nor is advised.
 */
final class MovedCommitTest {
  private static final String TYPES =
      """
      class Declined extends Exception {}
      class Tenants { static final ThreadLocal<String> CURRENT = new ThreadLocal<>(); }
      @Configuration class Managers { @Bean @Primary org.springframework.orm.jpa.JpaTransactionManager transactionManager(EntityManagerFactory all) { return new org.springframework.orm.jpa.JpaTransactionManager(all); }
        @Bean org.springframework.jdbc.support.JdbcTransactionManager plainSql(DataSource db) { return new org.springframework.jdbc.support.JdbcTransactionManager(db); } }
      @Service class Till { FIELDS
        final java.util.concurrent.locks.Lock lock = new java.util.concurrent.locks.ReentrantLock();
        @Autowired org.springframework.web.client.RestTemplate rest;
        @Autowired org.redisson.api.RedissonClient redisson;
        @Autowired com.fasterxml.jackson.databind.ObjectMapper json;
        org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger("till");
        METHOD
      }
      """;

  /** Work that a transaction around it changes, and a part of the reason. */
  private static final String CHANGED =
      """
      public synchronized void charge(Order order) { DEBIT }                                                       | after the lock
      public void charge(Order order) { synchronized (this) { DEBIT } }                                            | after the lock
      public void charge(Order order) { lock.lock(); try { DEBIT } finally { lock.unlock(); } }                    | after the lock
      public void charge(Order order) { var shared = redisson.getLock("a"); shared.lock(); try { DEBIT } finally { shared.unlock(); } } | after the lock
      public void charge(Order order) { vendor.Tenants.select(order.customer()); ADD }                             | 'Tenants.select'
      public void charge(Order order) { Tenants.CURRENT.set(order.customer()); ADD }                               | thread's context
      public void charge(Order order) { LOAD account.credit -= order.price(); if (account.credit < 0) { return; } accounts.save(account); } | does not save it
      public void charge(Order order) { LOAD account.setCredit(account.getCredit() - 1); if (order.price() > 0) { accounts.save(account); } } | does not save it
      public void charge(Order order) { LOAD account.setCredit(order.price()); invoices.save(new Invoice("" + account.getCredit())); } | does not save it
      public void charge(Order order) { ADD if (order.price() > 9) { throw new Refusal(); } DEBIT }                | undoes a write
      public void charge(Order order) { ADD check(order); } void check(Order order) { if (order.price() > 9) { throw new Refusal(); } } | undoes a write
      public void charge(Order order) { try { ADD } catch (RuntimeException down) { log.warn("no invoice"); } DEBIT } | can undo all writes
      public void charge(Order order) { ADD rest.put("https://pay.example/" + order.eventId(), order); }           | before the writes have committed
      public void charge(Order order) { ADD CompletableFuture.runAsync(() -> log.info("stored")); }                | before the writes have committed
      public void charge(Order order) { DEBIT jdbc.update("INSERT INTO history SELECT * FROM accounts"); }         | does not see the entity
      """;

  /** Transactions that lose something when they join another. */
  private static final String TUNED =
      """
      @Transactional(isolation = org.springframework.transaction.annotation.Isolation.SERIALIZABLE) public void charge(Order order) { DEBIT } | loses its settings
      @Transactional(timeout = 2) public void charge(Order order) { DEBIT }                                        | loses its settings
      @Transactional public synchronized void charge(Order order) { DEBIT }                                        | after the lock
      @org.springframework.retry.annotation.Retryable @Transactional public void charge(Order order) { DEBIT }     | @Retryable
      @org.springframework.cache.annotation.CacheEvict("credit") @Transactional public void charge(Order order) { DEBIT } | @CacheEvict
      """;

  /** Transactions that no call of the inbox can share. */
  private static final String UNSHARED =
      """
      @Transactional(noRollbackFor = Refusal.class) public void charge(Order order) { ADD if (order.price() > 9) { throw new Refusal(); } } | loses its settings
      @Transactional public void charge(Order order) throws Declined { ADD if (order.price() > 9) { throw new Declined(); } } | undoes a write
      @Transactional("plainSql") public void charge(Order order) { jdbc.update("UPDATE tills SET sum = sum + 1"); } | one of them is JPA's
      """;

  private static final String UNCHANGED =
      """
      public void charge(Order order) { DEBIT ADD log.info("charged {}", order); }
      public void charge(Order order) { LOAD if (account.credit < order.price()) { throw new Refusal(); } account.credit -= order.price(); accounts.save(account); }
      public void charge(Order order) { LOAD account.credit -= order.price(); if (account.credit < 0) { throw new Refusal(); } accounts.save(account); }
      public void charge(Order order) { LOAD account.credit -= order.price(); if (order.price() > 9) { accounts.save(account); return; } accounts.save(account); }
      public void charge(Order order) { int rows = jdbc.update("UPDATE tills SET sum = sum - 1 WHERE sum > 0"); if (rows == 0) { throw new Refusal(); } }
      public void charge(Order order) { rest.put("https://pay.example/" + order.eventId(), order); ADD }
      public void charge(Order order) throws Exception { DEBIT invoices.save(new Invoice(json.writeValueAsString(order))); }
      public void charge(Order order) { for (String item : order.items()) { invoices.save(new Invoice(item.trim())); } }
      @Transactional public void charge(Order order) { ADD if (order.price() > 9) { throw new Refusal(); } }
      @Transactional public void charge(Order order) { LOAD account.credit -= order.price(); if (account.credit < 0) { return; } ADD }
      """;

  @TempDir private Path root;

  static Stream<Arguments> changedWork() {
    return rows(CHANGED);
  }

  static Stream<Arguments> tunedTransactions() {
    return rows(TUNED);
  }

  static Stream<Arguments> unsharedTransactions() {
    return rows(UNSHARED);
  }

  static Stream<String> unchangedWork() {
    return UNCHANGED.lines();
  }

  private static Stream<Arguments> rows(String table) {
    return table.lines().map(row -> Arguments.of((Object[]) row.split("\\s+\\| ", -1)));
  }

  @ParameterizedTest
  @MethodSource({"changedWork", "tunedTransactions", "unsharedTransactions"})
  void doesNotPassACallAround(String method, String reason) throws Exception {
    for (Inbox inbox : List.of(Inbox.BY_RECORD, Inbox.RELEASED)) {
      assertThat(wrapped(inbox, method).failing())
          .anySatisfy(finding -> assertThat(finding.why()).contains(reason));
    }
  }

  @ParameterizedTest
  @MethodSource("unchangedWork")
  void passesACallAround(String method) throws Exception {
    for (Inbox inbox : List.of(Inbox.BY_RECORD, Inbox.RELEASED)) {
      assertThat(wrapped(inbox, method).failing()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource({"changedWork", "unsharedTransactions"})
  void givesOnlyTheGoalFor(String method) throws Exception {
    assertThat(writesOf(method))
        .isNotEmpty()
        .allSatisfy(finding -> assertThat(finding.fixDetails().snippet()).isEmpty());
  }

  @Test
  void goalGivesThePlaceOfACallWithoutAClass() throws Exception {
    String method = "public void charge(Order order) { ADD jdbc.unknown().or(order); }";
    String known =
        "public void charge(Order order) { ADD rest.put(\"https://pay.example/\", order); }";

    assertThat(writesOf(method).get(0).fix())
        .containsPattern("Keep 'or' \\(\\w+\\.java:\\d+\\) out of that transaction")
        .hasSizeLessThanOrEqualTo(240);
    assertThat(writesOf(known).get(0).fix()).contains("Keep 'RestTemplate.put' out of");
  }

  @ParameterizedTest
  @MethodSource("unchangedWork")
  void givesCodeFor(String method) throws Exception {
    assertThat(writesOf(method))
        .isNotEmpty()
        .allSatisfy(finding -> assertThat(finding.fixDetails().snippet()).isPresent());
  }

  @ParameterizedTest
  @MethodSource("tunedTransactions")
  void advisesAndPassesACallInside(String method) throws Exception {
    assertThat(writesOf(method).get(0).fix()).contains("In Till.charge(), inside the transaction");

    String inside = method.replace("DEBIT", "inbox.runOnce(ID, () -> { DEBIT });");
    assertThat(service(Inbox.BY_EVENT, "till.charge(order); SEND", inside).failing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          public synchronized void charge(Order order) { inbox.runOnce(ID, () -> { DEBIT }); }
          public void charge(Order order) { lock.lock(); try { inbox.runOnce(ID, () -> { DEBIT }); } finally { lock.unlock(); } }
          public void charge(Order order) { Tenants.CURRENT.set(order.customer()); inbox.runOnce(ID, () -> { ADD }); }
          public void charge(Order order) { inbox.runOnce(ID, () -> { LOAD account.credit -= order.price(); }); }
          public void charge(Order order) { inbox.runOnce(ID, () -> { LOAD account.credit -= order.price(); ADD }); }
          public void charge(Order order) { inbox.runOnce(ID, () -> { ADD }); if (order.price() > 9) { throw new Refusal(); } }
          @Transactional(noRollbackFor = Refusal.class) public void charge(Order order) { if (inbox.once(ID, () -> { ADD return "" + (order.price() > 9); }).equals("true")) { throw new Refusal(); } }
          """)
  void passesACallThatIsInsideOfWhatMatters(String method) throws Exception {
    for (Inbox inbox : List.of(Inbox.BY_EVENT, Inbox.RELEASED)) {
      assertThat(service(inbox, "till.charge(order); SEND", method).failing()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @Transactional("plainSql") public void charge(Order order) { inbox.runOnce(ID, () -> { jdbc.update("UPDATE tills SET sum = sum + 1"); }); }
          @Transactional(noRollbackFor = Refusal.class) public void charge(Order order) { inbox.runOnce(ID, () -> { ADD if (order.price() > 9) { throw new Refusal(); } }); }
          @Transactional public void charge(Order order) { try { inbox.runOnce(ID, () -> { ADD if (order.price() > 9) { throw new Refusal(); } }); } catch (Refusal low) { log.info("low"); } }
          """)
  void doesNotPassACallInATransactionThatItCannotShare(String method) throws Exception {
    for (Inbox inbox : List.of(Inbox.BY_EVENT, Inbox.RELEASED)) {
      assertThat(service(inbox, "till.charge(order); SEND", method).failing()).isNotEmpty();
    }
  }

  @Test
  void showsItsOwnStepInPlaceOfAReviewOfTheListener() throws Exception {
    assertThat(
            wrapped(Inbox.RELEASED, "public synchronized void charge(Order order) { DEBIT }")
                .failing())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.fix()).startsWith("Open and commit that transaction inside the lock");
          assertThat(finding.fixDetails().place()).isEmpty();
        });
  }

  @Test
  void needsARollbackOnACheckedExceptionBetweenTheWrites() throws Exception {
    String method =
        "@Transactional%s public void charge(Order order) throws IOException { inbox.runOnce(ID, () -> { ADD Files.readString(Path.of(\"rate\")); DEBIT }); }";
    String body = "till.charge(order); SEND";

    assertThat(service(Inbox.BY_EVENT, body, method.formatted("")).failing()).isNotEmpty();
    assertThat(service(Inbox.RELEASED, body, method.formatted("")).failing()).isEmpty();
    assertThat(
            service(Inbox.BY_EVENT, body, method.formatted("(rollbackFor = IOException.class)"))
                .failing())
        .isEmpty();
  }

  @Test
  void passesARejectionThatIsCaughtInTheOpenTransaction() throws Exception {
    String method =
        "@Transactional public void charge(Order order) { try { inbox.runOnce(ID, () -> { if (order.price() > 9) { throw new Refusal(); } ADD }); SEND } catch (Refusal low) { kafka.send(\"declined\", \"\"); } }";

    assertThat(service(Inbox.BY_EVENT, "till.charge(order);", method).failing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"RELEASED, FOR UPDATE, false", "RELEASED, '', true", "BY_RECORD, FOR UPDATE, true"})
  void doubtsAQueryAfterARowLockOnMysqlIfTheClassReadsFirst(Inbox inbox, String lock, boolean green)
      throws Exception {
    Billing service = new Billing(root, false).with("3.5.6", "");
    String settings = Billing.RESOURCES + "application.properties";
    service.write(settings, service.read(settings).replace("postgresql", "mysql"));
    String work =
        "long size = jdbc.queryForObject(\"SELECT size FROM halls WHERE id = ? %s\", Long.class, order.customer()); if (jdbc.queryForObject(\"SELECT count(*) FROM seats WHERE hall = ?\", Long.class, order.customer()) < size) { ADD }";

    inbox.addTo(
        service,
        "void bill(Order order) { inbox.runOnce(ID, () -> { "
            + work.formatted(lock)
            + " }); SEND }",
        "");

    assertThat(service.failing().isEmpty()).isEqualTo(green);
  }

  @Test
  void givesOnlyTheGoalWhereTheDatabaseIsChosenAtRunTime() throws Exception {
    Billing service =
        new Billing(root, false)
            .listening(
                "void bill(Order order) { ADD SEND }",
                "class Tenants extends org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource {}");

    assertThat(service.failing())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.fix()).contains("after the tenant is set");
          assertThat(finding.fixDetails().snippet()).isEmpty();
        });
  }

  private Billing wrapped(Inbox inbox, String method) throws Exception {
    return service(inbox, "inbox.runOnce(ID, () -> till.charge(order)); SEND", method);
  }

  private Billing service(Inbox inbox, String body, String method) throws Exception {
    return inbox.addTo(new Billing(root, true), listener(body), types(method));
  }

  private List<Finding> writesOf(String method) throws Exception {
    return new Billing(root, true)
        .listening(listener("till.charge(order); SEND"), types(method)).failing().stream()
            .filter(finding -> finding.message().startsWith("Database write"))
            .toList();
  }

  private static String listener(String body) {
    return "void bill(Order order) throws Exception { " + body + " } @Autowired Till till; ";
  }

  private static String types(String method) {
    return TYPES
        .replace("METHOD", method)
        .replace("DEBIT", "LOAD account.credit -= order.price(); accounts.save(account);")
        .replace("LOAD", "Account account = accounts.findById(order.customer()).orElseThrow();");
  }
}
