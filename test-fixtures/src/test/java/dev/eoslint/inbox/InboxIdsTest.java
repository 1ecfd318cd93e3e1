package dev.eoslint.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An inbox call passes only if a retry has its id, and no other work has. */
final class InboxIdsTest {
  private static final String CALL = "inbox.runOnce(ID, () -> { ADD }); ";
  private static final String OTHER_CALL = "inbox.runOnce(ID2, () -> { ADD }); ";
  private static final String BYTES = "@Header(\"id\") byte[] id";
  private static final String OPTIONAL = "@Header(name = \"id\", required = false) String id";

  private static final String TYPES =
      """
      @Service class Till { FIELDS
        void debit(String key) { Account account = accounts.findById(key).orElseThrow(); account.credit -= 5; accounts.save(account); }
        void debit(Debit debit) { debit(debit.account()); }
      }
      record Debit(String account) {}
      @Entity class Receipt { @Id @GeneratedValue Long id; String eventId; Receipt(String eventId) { this.eventId = eventId; } }
      interface Receipts extends org.springframework.data.jpa.repository.JpaRepository<Receipt, Long> {
        boolean existsByEventId(String eventId);
        Optional<Receipt> findByEventId(String eventId);
      }
      interface Credits extends org.springframework.data.jpa.repository.JpaRepository<Account, String> {
        @org.springframework.data.jpa.repository.Modifying
        @org.springframework.data.jpa.repository.Query("UPDATE Account a SET a.credit = a.credit - :sum WHERE a.id = :key")
        void debit(String key, long sum);
      }
      """;

  @TempDir private Path root;

  static Stream<Arguments> repeatedIds() {
    return forEachForm(
        CALL + CALL + "SEND }",
        CALL + "if (order.price() > 9) { " + CALL + "} SEND }",
        "if (order.items().isEmpty()) { "
            + CALL
            + "} if (order.price() > 9) { "
            + CALL
            + "} SEND }",
        "inbox.runOnce(ID, () -> { ADD " + CALL + "}); SEND }",
        "add(order, record); add(order, record); SEND } void add(Order order, ConsumerRecord<?, ?> record) { "
            + CALL
            + "}",
        "for (String item : order.items()) { " + CALL + "} SEND }",
        "order.items().forEach(item -> { " + CALL + "}); SEND }",
        "for (int at = 0; at < order.items().size(); at++) { " + CALL + "} SEND }",
        "for (String item : jdbc.queryForList(\"SELECT name FROM items WHERE owner = ?\", String.class, order.customer())) { "
            + CALL
            + "} SEND }");
  }

  @ParameterizedTest
  @MethodSource("repeatedIds")
  void reportsAnIdThatTheRecordHasStored(Inbox inbox, boolean jpa, String code) throws Exception {
    assertThat(failing(inbox, jpa, "void bill(Order order) { " + code))
        .filteredOn(finding -> finding.rule().equals("duplicate-check-skips-work"))
        .singleElement()
        .satisfies(finding -> assertThat(finding.fix()).contains("its own step"));
  }

  static Stream<Arguments> idsThatMayBeRepeated() {
    return forEachForm(
        "if (order.customer().equals(\"a\")) { "
            + CALL
            + "} if (order.customer().equals(\"b\")) { "
            + CALL
            + "} SEND }",
        "for (String item : order.items()) { if (item.isEmpty()) { " + CALL + "break; } } SEND }",
        CALL
            + "try { Files.readString(Path.of(\"rate\")); } catch (IOException none) { "
            + CALL
            + "} SEND }");
  }

  @ParameterizedTest
  @MethodSource("idsThatMayBeRepeated")
  void doubtsAnIdThatTheRecordMayHaveStored(Inbox inbox, boolean jpa, String code)
      throws Exception {
    assertSays(failing(inbox, jpa, "void bill(Order order) { " + code), "may have stored the id");
  }

  static Stream<Arguments> separateCalls() {
    return forEachForm(
        CALL + OTHER_CALL + "SEND }",
        "if (order.price() > 9) { " + CALL + "} else { " + CALL + "} SEND }",
        "if (order.price() > 9) { " + CALL + "SEND return; } " + CALL + "SEND }",
        "switch (order.customer()) { case \"a\" -> { "
            + CALL
            + "} default -> { "
            + CALL
            + "} } SEND }",
        "for (int attempt = 1; ; attempt++) { try { "
            + CALL
            + "break; } catch (org.springframework.dao.CannotAcquireLockException busy) { if (attempt == 3) { throw busy; } } } SEND }");
  }

  @ParameterizedTest
  @MethodSource("separateCalls")
  void passesCallsThatNeverShareAnId(Inbox inbox, boolean jpa, String code) throws Exception {
    assertThat(failing(inbox, jpa, "void bill(Order order) { " + code)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Inbox.class)
  void passesANestedCallWithItsOwnStep(Inbox inbox) throws Exception {
    String listener = "void bill(Order order) { inbox.runOnce(ID, () -> { ADD %s }); SEND }";

    assertThat(failing(inbox, true, listener.formatted(OTHER_CALL))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Inbox.class)
  void passesANestedCallBesideAManagerOfAnotherKind(Inbox inbox) throws Exception {
    String listener = "void bill(Order order) { inbox.runOnce(ID, () -> { ADD %s }); SEND }";
    String managers =
        "@Configuration class Managers { @Bean @Primary org.springframework.orm.jpa.JpaTransactionManager transactionManager() { return null; } @Bean org.springframework.jdbc.support.JdbcTransactionManager sql() { return null; } }";

    assertThat(
            inbox
                .addTo(
                    new Billing(root, true),
                    listener.formatted("inbox.runOnce(ID2, () -> { ADD });"),
                    managers)
                .failing())
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Inbox.class)
  void doubtsAnIdOfOneRecordAroundItsBatch(Inbox inbox) throws Exception {
    String listener =
        "void bill(List<ConsumerRecord<?, Order>> all) { ConsumerRecord<?, Order> record = all.get(0); Order order = record.value(); inbox.runOnce(ID, () -> all.forEach(each -> add(each.value()))); } void add(Order order) { ADD }";
    Billing service = new Billing(root, false).with("3.5.6", "spring.kafka.listener.type=batch");

    assertSays(inbox.addTo(service, listener, "").failing(), "is for several records");
  }

  static Stream<Arguments> spellingsOfOneId() {
    return Stream.of(
        Arguments.of(
            Inbox.RELEASED, "\"a:\" + order.eventId()", "String.format(\"a:%s\", order.eventId())"),
        Arguments.of(
            Inbox.RELEASED,
            "\"a:%s\".formatted(order.eventId())",
            "String.join(\":\", STEP, order.eventId())"),
        Arguments.of(
            Inbox.RELEASED,
            "idOf(order)",
            "new StringBuilder(\"a:\").append(order.eventId()).toString()"),
        Arguments.of(Inbox.BY_RECORD, "record, STEP", "record, \"a\""));
  }

  @ParameterizedTest
  @MethodSource("spellingsOfOneId")
  void reportsOneIdInTwoSpellings(Inbox inbox, String first, String second) throws Exception {
    assertSays(withTwoCalls(inbox, first, second), "has the id of an earlier call");
  }

  static Stream<Arguments> differentIds() {
    return Stream.of(
        Arguments.of(Inbox.BY_RECORD, "record, \"Billing.bill\"", "record, \"Billing.bill.2\""),
        Arguments.of(Inbox.BY_EVENT, "order.eventId(), STEP", "order.eventId(), STEP + \".2\""),
        Arguments.of(Inbox.RELEASED, "idOf(order)", "\"a.2:\" + order.eventId()"));
  }

  @ParameterizedTest
  @MethodSource("differentIds")
  void passesIdsThatOnlyStartAlike(Inbox inbox, String first, String second) throws Exception {
    assertThat(withTwoCalls(inbox, first, second)).isEmpty();
  }

  private List<Finding> withTwoCalls(Inbox inbox, String first, String second) throws Exception {
    return failing(
        inbox,
        false,
        "void bill(Order order) { "
            + CALL.replace("ID", first)
            + CALL.replace("ID", second)
            + "SEND } static final String STEP = \"a\"; String idOf(Order order) { return \"a:\" + order.eventId(); }");
  }

  static Stream<String> loopsWithOwnIds() {
    return Stream.of(
        "for (String item : order.items()) { ONCE }",
        "for (int at = 0; at < order.items().size(); at++) { String item = order.items().get(at); ONCE }",
        "for (int item = 0; item < order.items().size(); item++) { ONCE }",
        "int item = 0; for (String each : order.items()) { item++; ONCE }",
        "Iterator<String> items = order.items().iterator(); while (items.hasNext()) { String item = items.next(); ONCE }",
        "for (String item : List.of(\"tax\", \"fee\")) { ONCE }");
  }

  @ParameterizedTest
  @MethodSource("loopsWithOwnIds")
  void passesALoopWhoseIdsDependOnTheElement(String loop) throws Exception {
    String call = CALL.replace("ID", "record, \"Billing.bill.\" + item");

    assertThat(
            failing(
                Inbox.BY_RECORD,
                false,
                "void bill(Order order) { " + loop.replace("ONCE", call) + " SEND }"))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Inbox.class)
  void doubtsOneIdInTwoListenersUnlessItHasTheGroup(Inbox inbox) throws Exception {
    List<Finding> failing = withSecondListener(inbox, "orders", CALL);

    if (inbox == Inbox.BY_RECORD) {
      assertThat(failing).isEmpty();
    } else {
      assertSays(failing, "reads the same topic");
    }
  }

  @ParameterizedTest
  @EnumSource(Inbox.class)
  void passesAListenerWithAnotherStepOrTopic(Inbox inbox) throws Exception {
    assertThat(withSecondListener(inbox, "orders", OTHER_CALL)).isEmpty();
    assertThat(withSecondListener(inbox, "refunds", CALL)).isEmpty();
  }

  private List<Finding> withSecondListener(Inbox inbox, String topic, String call)
      throws Exception {
    return failing(
        inbox,
        false,
        "void bill(Order order) { %s SEND } @KafkaListener(topics = \"%s\", groupId = \"audit\") void audit(ConsumerRecord<?, Order> record) { Order order = record.value(); %s SEND }"
            .formatted(CALL, topic, call));
  }

  static Stream<Arguments> unstableIds() {
    String header = "record.headers().lastHeader(\"id\").value()";
    return Stream.of(
        Arguments.of(Inbox.RELEASED, BYTES, "\"a:\" + id", "array"),
        Arguments.of(Inbox.RELEASED, BYTES, "String.format(\"a:%s\", id)", "array"),
        Arguments.of(Inbox.RELEASED, BYTES, "\"a:\" + " + header, "array"),
        Arguments.of(Inbox.RELEASED, BYTES, "\"a:\" + order.eventId().getBytes()", "array"),
        Arguments.of(Inbox.RELEASED, BYTES, "\"a:\" + record.key()", "array"),
        Arguments.of(Inbox.BY_EVENT, BYTES, "id.toString(), \"a\"", "array"),
        Arguments.of(Inbox.BY_EVENT, BYTES, "String.valueOf(id), \"a\"", "array"),
        Arguments.of(Inbox.BY_EVENT, BYTES, header + ".toString(), \"a\"", "array"),
        Arguments.of(Inbox.RELEASED, OPTIONAL, "\"a:\" + id", "may be absent"),
        Arguments.of(Inbox.RELEASED, OPTIONAL, "\"a:%s\".formatted(id)", "may be absent"),
        Arguments.of(Inbox.BY_EVENT, OPTIONAL, "\"a:\" + id, \"a\"", "may be absent"));
  }

  @ParameterizedTest
  @MethodSource("unstableIds")
  void doubtsAnArrayOrAnOptionalHeader(Inbox inbox, String header, String id, String reason)
      throws Exception {
    assertSays(withHeader(inbox, header, id), reason);
  }

  static Stream<Arguments> stableIds() {
    return Stream.of(
        Arguments.of(
            Inbox.RELEASED,
            BYTES,
            "\"a:\" + new String(id, java.nio.charset.StandardCharsets.UTF_8)"),
        Arguments.of(Inbox.RELEASED, BYTES, "\"a:\" + Arrays.toString(id)"),
        Arguments.of(
            Inbox.BY_EVENT,
            BYTES,
            "new String(record.headers().lastHeader(\"id\").value()), \"a\""),
        Arguments.of(Inbox.BY_EVENT, BYTES, "HexFormat.of().formatHex(id), \"a\""),
        Arguments.of(Inbox.BY_EVENT, OPTIONAL, "id, \"a\""),
        Arguments.of(Inbox.RELEASED, "@Header(\"id\") String id", "\"a:\" + id"),
        Arguments.of(Inbox.RELEASED, OPTIONAL, "\"a:\" + Objects.requireNonNull(id)"),
        Arguments.of(
            Inbox.RELEASED, OPTIONAL, "id == null ? \"b:\" + order.eventId() : \"a:\" + id"),
        Arguments.of(
            Inbox.RELEASED, OPTIONAL, "id + \":\" + record.partition() + \"-\" + record.offset()"));
  }

  @ParameterizedTest
  @MethodSource("stableIds")
  void passesAHeaderThatIsDecodedAndPresent(Inbox inbox, String header, String id)
      throws Exception {
    assertThat(withHeader(inbox, header, id)).isEmpty();
  }

  private List<Finding> withHeader(Inbox inbox, String header, String id) throws Exception {
    return failing(
        inbox,
        false,
        "void bill(Order order, ConsumerRecord<byte[], ?> record, %s) { %s SEND }"
            .formatted(
                header.replace("@", "@org.springframework.messaging.handler.annotation."),
                CALL.replace("ID", id)));
  }

  static Stream<Arguments> workOnTheRowOfTheId() {
    return withIdOfEvent(
        "till.debit(order.eventId());",
        "till.debit(new Debit(order.eventId().trim()));",
        "String key = order.eventId(); accounts.findById(key).ifPresent(found -> found.setCredit(found.getCredit() - 5));",
        "if (accounts.existsById(order.eventId())) { ADD }",
        "Account account = accounts.findById(order.eventId()).orElseGet(Account::new); account.credit += 5; accounts.save(account);",
        "credits.debit(order.eventId(), order.price());",
        "jdbc.update(\"UPDATE seats SET free = free - ? WHERE id = ? AND free >= ?\", order.price(), order.eventId(), order.price());",
        "jdbc.queryForObject(\"SELECT price FROM concerts WHERE id = ?\", Long.class, order.eventId()); ADD",
        "jdbc.update(\"INSERT INTO sold (id, seats) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET seats = sold.seats + 1\", order.eventId());");
  }

  @ParameterizedTest
  @MethodSource("workOnTheRowOfTheId")
  void doubtsAnIdByWhichTheWorkFindsARow(Inbox inbox, String work) throws Exception {
    assertSays(withWork(inbox, "ID", work), "finds an existing row");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "String.valueOf(order.price())",
        "\"a:%d\".formatted(order.price())",
        "record.topic() + order.price()"
      })
  void doubtsTheKeyOfARowInAnySpelling(String id) throws Exception {
    String work = "jdbc.update(\"UPDATE seats SET free = free - 1 WHERE id = ?\", order.price());";

    assertSays(withWork(Inbox.BY_EVENT, id + ", \"a\"", work), "finds an existing row");
  }

  static Stream<Arguments> workThatOnlyStoresTheId() {
    return withIdOfEvent(
        "till.debit(order.customer()); receipts.save(new Receipt(order.eventId()));",
        "if (!receipts.existsByEventId(order.eventId())) { receipts.save(new Receipt(order.eventId())); ADD }",
        "if (receipts.findByEventId(order.eventId()).isPresent()) { return; } receipts.save(new Receipt(order.eventId())); ADD",
        "jdbc.update(\"UPDATE seats SET free = free - 1, last_event = ? WHERE id = ?\", order.eventId(), order.customer());",
        "jdbc.update(\"UPDATE seats SET free = free - 1 WHERE id = ? AND last_event <> ?\", order.customer(), order.eventId());",
        "jdbc.update(\"INSERT INTO slips (id) VALUES (?)\", order.eventId()); jdbc.update(\"UPDATE slips SET state = 'DONE' WHERE id = ?\", order.eventId());");
  }

  @ParameterizedTest
  @MethodSource("workThatOnlyStoresTheId")
  void passesAnIdThatTheWorkStores(Inbox inbox, String work) throws Exception {
    assertThat(withWork(inbox, "ID", work)).isEmpty();
  }

  static Stream<Arguments> idsWithMoreThanAKey() {
    return Stream.of(
        Arguments.of(Inbox.BY_RECORD, "ID"),
        Arguments.of(Inbox.BY_EVENT, "order.eventId() + \"/\" + order.customer(), \"a\""),
        Arguments.of(
            Inbox.RELEASED,
            "order.eventId() + \"/\" + record.partition() + \"-\" + record.offset()"));
  }

  @ParameterizedTest
  @MethodSource("idsWithMoreThanAKey")
  void passesTheKeyOfARowBesideAnotherPart(Inbox inbox, String id) throws Exception {
    assertThat(withWork(inbox, id, "till.debit(order.eventId());")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void passesOnlyTheIdOfTheEventWhereARetryGetsACopyOfTheRecord(boolean jpa) throws Exception {
    String listener =
        "@org.springframework.kafka.annotation.RetryableTopic void bill(Order order) { "
            + CALL
            + "}";

    assertThat(failing(Inbox.BY_RECORD, jpa, listener))
        .anySatisfy(each -> assertThat(each.rule()).startsWith("external-effect"));
    assertThat(failing(Inbox.BY_EVENT, jpa, listener))
        .noneSatisfy(each -> assertThat(each.rule()).matches("external-effect.*|not-checked"));
  }

  private List<Finding> withWork(Inbox inbox, String id, String work) throws Exception {
    String listener =
        "void bill(Order order) { inbox.runOnce(%s, () -> { %s }); SEND } @Autowired Till till; @Autowired Receipts receipts; @Autowired Credits credits;";
    return inbox.addTo(new Billing(root, true), listener.formatted(id, work), TYPES).failing();
  }

  private static Stream<Arguments> withIdOfEvent(String... work) {
    return Stream.of(work)
        .flatMap(each ->
            Stream.of(Arguments.of(Inbox.BY_EVENT, each), Arguments.of(Inbox.RELEASED, each)));
  }

  private static Stream<Arguments> forEachForm(String... code) {
    return Stream.of(code)
        .flatMap(each ->
            Stream.of(
                Arguments.of(Inbox.BY_RECORD, true, each),
                Arguments.of(Inbox.BY_EVENT, false, each),
                Arguments.of(Inbox.RELEASED, true, each),
                Arguments.of(Inbox.RELEASED, false, each)));
  }

  private List<Finding> failing(Inbox inbox, boolean jpa, String listener)
      throws IOException, CheckException {
    return inbox.addTo(new Billing(root, jpa), listener, "").failing();
  }

  private static void assertSays(List<Finding> findings, String words) {
    assertThat(findings)
        .anySatisfy(each -> assertThat(each.message() + each.why()).contains(words));
  }
}
