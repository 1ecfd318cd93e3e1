package dev.eoslint.mutation;

import static dev.eoslint.analyzer.model.guarantee.Guarantee.AT_LEAST_ONCE;
import static dev.eoslint.analyzer.model.guarantee.Guarantee.AT_MOST_ONCE;
import static dev.eoslint.analyzer.model.guarantee.Guarantee.EFFECTIVELY_ONCE;
import static dev.eoslint.analyzer.model.guarantee.Guarantee.EXACTLY_ONCE;
import static dev.eoslint.analyzer.model.guarantee.Guarantee.NONE;
import static dev.eoslint.analyzer.model.guarantee.Guarantee.UNKNOWN;
import static dev.eoslint.mutation.Variant.RELAY;
import static dev.eoslint.mutation.Variant.before;
import static dev.eoslint.mutation.Variant.member;
import static dev.eoslint.mutation.Variant.replace;

import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Changes to the Spring listener. */
final class ListenerVariants {

  private static final String PROPERTIES = "application.properties";
  private static final String RESOURCES = "src/main/resources/";
  private static final String SOURCES = "src/main/java/example/";
  private static final String SEND = "template.send(\"invoices\", order);";
  private static final String AWAITED = "template.send(\"invoices\", order).join();";
  private static final String LISTENER = "@KafkaListener(";
  private static final Edit NO_TRANSACTION = Edit.removeLines(PROPERTIES, "transaction-id-prefix");
  private static final Edit ACKNOWLEDGMENT =
      replace("String order)", "String order, Acknowledgment ack)");
  private static final String CLAIM =
      "if (jdbc.update(\"INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING\", order) == 0) { return; }";
  private static final String ADD =
      "jdbc.update(\"UPDATE totals SET n = n + 1 WHERE id = ?\", order);";
  private static final Edit IN_DATABASE_TRANSACTION =
      before(LISTENER, "@org.springframework.transaction.annotation.Transactional");

  private ListenerVariants() {}

  private static Edit property(String line) {
    return Edit.replacePattern(PROPERTIES, "\\z", Matcher.quoteReplacement(line + "\n"));
  }

  private static Edit bean(String method) {
    return Edit.replace("Billing.java", "Billing {}", "Billing { @Bean " + method + " }");
  }

  private static Edit factory(String statements) {
    return bean(
        """
        ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            ConsumerFactory<String, String> consumers, KafkaTransactionManager<String, String> manager) {
          var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
          factory.setConsumerFactory(consumers);
        """
            + statements
            + " return factory; }");
  }

  static List<Variant> transactional() {
    String manage = "factory.getContainerProperties().setKafkaAwareTransactionManager(manager);";
    return List.of(
        new Variant("unchanged", EXACTLY_ONCE, "No failure outlasts the retries"),
        new Variant(
            "reply",
            EXACTLY_ONCE,
            "read with read_committed",
            before(
                LISTENER, "@org.springframework.messaging.handler.annotation.SendTo(\"invoices\")"),
            replace("void run", "String run"),
            replace(SEND, "return order;")),
        new Variant(
            "own container factory", EXACTLY_ONCE, "read with read_committed", factory(manage)),
        new Variant(
            "manager under a condition",
            UNKNOWN,
            "under a condition",
            factory("if (Boolean.getBoolean(\"tx\")) {" + manage + "}")),
        new Variant(
            "own container factory without the manager", UNKNOWN, "no transaction", factory("")),
        new Variant(
            "container factory outside the sources",
            UNKNOWN,
            "missing or ambiguous",
            replace("groupId", "containerFactory = \"elsewhere\", groupId")),
        new Variant(
            "random group in the annotation",
            UNKNOWN,
            "new at each start",
            replace("groupId = \"", "groupId = \"#{T(java.util.UUID).randomUUID()}")),
        new Variant(
            "duplicate check against the last record",
            AT_MOST_ONCE,
            "records that were not processed",
            before(SEND, "if (order.equals(last)) { return; } last = order;"),
            member("private String last;")),
        new Variant(
            "last record kept for a status page",
            EXACTLY_ONCE,
            "read with read_committed",
            before(SEND, "if (order.isBlank()) { return; } last = order;"),
            member("private String last;")),
        new Variant(
            "read uncommitted",
            AT_LEAST_ONCE,
            "read_uncommitted",
            Edit.removeLines(PROPERTIES, "isolation-level")),
        new Variant(
            "auto-commit",
            NONE,
            "enable.auto.commit is true",
            property("spring.kafka.consumer.enable-auto-commit=true")),
        new Variant("profile reads uncommitted", AT_LEAST_ONCE, "activates the profile 'fast'")
            .withFile(
                RESOURCES + "application-fast.properties",
                "spring.kafka.consumer.isolation-level=read_uncommitted\n"),
        new Variant("only a profile has transactions", UNKNOWN, "every profile", NO_TRANSACTION)
            .withFile(
                RESOURCES + "application-prod.properties",
                "spring.kafka.producer.transaction-id-prefix=billing-${HOSTNAME}-\n"),
        new Variant(
            "imported configuration",
            EXACTLY_ONCE,
            "outside the sources",
            property("spring.config.import=configserver:http://config")),
        new Variant("configuration class that cannot be parsed", UNKNOWN, "was not analyzed")
            .withFile(
                SOURCES + "Setup.java",
                "package example; import org.springframework.kafka.core.KafkaTemplate; class Setup { KafkaTemplate = ; }"),
        new Variant("configuration class in Kotlin", UNKNOWN, "was not analyzed")
            .withFile(
                "src/main/kotlin/Setup.kt",
                "import org.springframework.kafka.core.KafkaTemplate\nclass Setup\n"),
        new Variant(
                "replicas share the prefix",
                AT_MOST_ONCE,
                "fence each other",
                Edit.replace(PROPERTIES, "${HOSTNAME}-", ""))
            .withFile(
                "compose.yaml",
                "services:\n  billing:\n    build: .\n    deploy:\n      replicas: 2\n"),
        new Variant(
            "failure is logged",
            AT_MOST_ONCE,
            "skipped",
            replace(
                SEND,
                "try { template.send(\"invoices\", order.substring(1)); } catch (Exception e) { e.printStackTrace(); }")),
        new Variant(
            "failure of a send of text is logged",
            EXACTLY_ONCE,
            "",
            replace(SEND, "try {" + SEND + "} catch (Exception e) { e.printStackTrace(); }")),
        new Variant(
            "malformed record is skipped",
            EXACTLY_ONCE,
            "cannot be parsed",
            replace(
                SEND,
                "try { Long.parseLong(order);"
                    + SEND
                    + "} catch (NumberFormatException e) { e.printStackTrace(); }")),
        new Variant(
            "failure before the send is logged",
            AT_MOST_ONCE,
            "swallowed",
            before(
                SEND,
                "try { jdbc.queryForObject(\"SELECT 1 FROM orders WHERE id = ?\", Long.class, order); } catch (Exception e) { return; }")),
        new Variant(
            "error handler only logs",
            AT_MOST_ONCE,
            "only logs",
            bean("CommonErrorHandler handler() { return new CommonLoggingErrorHandler(); }")),
        new Variant(
            "error handler outside the sources",
            UNKNOWN,
            "error handler",
            bean("CommonErrorHandler handler() { return com.vendor.Handlers.standard(); }")),
        new Variant(
            "error handler commits partial output",
            AT_LEAST_ONCE,
            "commits what a failed attempt",
            bean(
                "DefaultErrorHandler handler(KafkaTemplate<Object, Object> t) { return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(t)); }"),
            replace(SEND, SEND + "Long.parseLong(order);")),
        new Variant(
            "retry topics",
            UNKNOWN,
            "Retry topics",
            before(LISTENER, "@org.springframework.kafka.annotation.RetryableTopic")),
        new Variant(
            "immediate mode without an acknowledgment",
            UNKNOWN,
            "commits no offset",
            property("spring.kafka.listener.ack-mode=manual_immediate")),
        new Variant(
            "immediate mode with an early return",
            UNKNOWN,
            "without an acknowledgment",
            property("spring.kafka.listener.ack-mode=manual_immediate"),
            ACKNOWLEDGMENT,
            replace(SEND, SEND + "if (order.isEmpty()) { return; } ack.acknowledge();")),
        new Variant(
            "nested transaction",
            AT_LEAST_ONCE,
            "without the offset of its record",
            replace(SEND, "template.executeInTransaction(t -> t.send(\"invoices\", order));")),
        new Variant(
            "new transaction",
            AT_LEAST_ONCE,
            "without the offset of its record",
            before(
                LISTENER,
                "@org.springframework.transaction.annotation.Transactional(propagation = Propagation.REQUIRES_NEW)")),
        new Variant(
            "send on another thread",
            UNKNOWN,
            "no transaction was found around this send",
            replace(
                SEND,
                "java.util.concurrent.CompletableFuture.runAsync(() -> template.send(\"invoices\", order));")),
        new Variant(
            "wait past the timeout",
            UNKNOWN,
            "waits for longer",
            replace("String order)", "String order) throws Exception"),
            replace(SEND, SEND + "Thread.sleep(90_000);")),
        new Variant(
            "upsert",
            EFFECTIVELY_ONCE,
            "idempotent",
            before(SEND, "jdbc.update(\"UPDATE orders SET billed = TRUE WHERE id = ?\", order);")),
        new Variant("increment", AT_LEAST_ONCE, "no idempotency key", before(SEND, ADD)),
        new Variant(
            "duplicate check skips the send", AT_MOST_ONCE, "skips a send", before(SEND, CLAIM)),
        new Variant(
                "port without an implementation",
                UNKNOWN,
                "'Audit.note' could not be traced to an implementation",
                before(SEND, "audit.note(order);"),
                member("@org.springframework.beans.factory.annotation.Autowired Audit audit;"))
            .withFile(
                SOURCES + "Audit.java",
                "package example; interface Audit { void note(String order); }"),
        new Variant(
            "event that is handled after the commit",
            UNKNOWN,
            "listeners of this event",
            before(SEND, "events.publishEvent(new Billed(order));"),
            member(
                "@org.springframework.beans.factory.annotation.Autowired org.springframework.context.ApplicationEventPublisher events; record Billed(String order) {} @org.springframework.transaction.event.TransactionalEventListener public void on(Billed billed) { bank.charge(billed.order()); }")),
        new Variant(
            "no output",
            AT_LEAST_ONCE,
            "processed again",
            replace(SEND, "System.out.println(order);")));
  }

  static List<Variant> plain() {
    Edit immediate = property("spring.kafka.listener.ack-mode=manual_immediate");
    return Stream.of(
            new Variant(
                "send is awaited",
                AT_LEAST_ONCE,
                "No transaction holds both",
                replace(SEND, AWAITED)),
            new Variant("send is not awaited", NONE, "Nothing waits"),
            new Variant(
                "callback only logs",
                NONE,
                "Nothing waits",
                replace(
                    SEND,
                    "template.send(\"invoices\", order).whenComplete((r, e) -> System.out.println(e));")),
            new Variant(
                "callback acknowledges",
                NONE,
                "Nothing waits",
                immediate,
                ACKNOWLEDGMENT,
                replace(
                    SEND, "template.send(\"invoices\", order).thenRun(() -> ack.acknowledge());")),
            new Variant(
                "acknowledgment last",
                AT_LEAST_ONCE,
                "No transaction holds both",
                immediate,
                ACKNOWLEDGMENT,
                replace(SEND, AWAITED + "ack.acknowledge();")),
            new Variant(
                "acknowledgment first",
                NONE,
                "committed before the writes and sends",
                immediate,
                ACKNOWLEDGMENT,
                replace(SEND, "ack.acknowledge();" + AWAITED)),
            new Variant(
                "acknowledgment in finally",
                NONE,
                "even if its processing fails",
                immediate,
                ACKNOWLEDGMENT,
                replace(SEND, "try {" + AWAITED + "} finally { ack.acknowledge(); }")),
            new Variant(
                "call with a key",
                EFFECTIVELY_ONCE,
                "honors it",
                replace(SEND, "bank.chargeOnce(order);")),
            new Variant(
                "call with a key and an unknown library",
                AT_LEAST_ONCE,
                "is not in the sources",
                replace(SEND, "bank.chargeOnce(order); com.vendor.Ledger.book(order);")),
            new Variant(
                "plain insert",
                AT_LEAST_ONCE,
                "not shown to be idempotent",
                replace(SEND, "jdbc.update(\"INSERT INTO invoices (body) VALUES (?)\", order);")),
            new Variant(
                "conflict on a random key",
                AT_LEAST_ONCE,
                "generates its key",
                replace(SEND, insertUnlessConflictOn("id"))),
            new Variant(
                "conflict on the record beside a random key",
                EFFECTIVELY_ONCE,
                "same data",
                replace(SEND, insertUnlessConflictOn("body"))),
            new Variant(
                "inbox in the same transaction",
                EFFECTIVELY_ONCE,
                "honors it",
                IN_DATABASE_TRANSACTION,
                replace(SEND, CLAIM + ADD)),
            new Variant(
                "inbox without a transaction",
                AT_MOST_ONCE,
                "marked as done separately",
                replace(SEND, CLAIM + ADD)),
            new Variant(
                "inbox for a remote call",
                AT_LEAST_ONCE,
                "not one atomic step",
                IN_DATABASE_TRANSACTION,
                replace(SEND, CLAIM + "bank.charge(order);")),
            new Variant(
                "duplicate check in memory",
                AT_MOST_ONCE,
                "marked as done separately",
                replace(SEND, "if (seen.add(order)) { bank.chargeOnce(order); }"),
                member("private final Set<String> seen = new HashSet<>();")))
        .map(variant -> variant.after(NO_TRANSACTION))
        .toList();
  }

  private static String insertUnlessConflictOn(String column) {
    return "jdbc.update(\"INSERT INTO invoices (id, body) VALUES (?, ?) ON CONFLICT ("
        + column
        + ") DO NOTHING\", UUID.randomUUID(), order);";
  }

  static List<Variant> producerOnly() {
    Edit noListener = Edit.removeLines(RELAY, LISTENER);
    return Stream.of(
            new Variant(
                "transaction",
                AT_LEAST_ONCE,
                "The caller repeats",
                replace(SEND, "template.executeInTransaction(t -> t.send(\"invoices\", order));")),
            new Variant(
                "send is awaited",
                AT_LEAST_ONCE,
                "The caller repeats",
                NO_TRANSACTION,
                replace(SEND, AWAITED)),
            new Variant(
                "result is returned",
                AT_LEAST_ONCE,
                "Whoever gets the result",
                NO_TRANSACTION,
                replace("void run", "Object run"),
                replace(SEND, "return " + SEND)),
            new Variant("fire and forget", NONE, "Nothing waits", NO_TRANSACTION),
            new Variant(
                "fire and forget without idempotence",
                NONE,
                "not idempotent",
                NO_TRANSACTION,
                property("spring.kafka.producer.properties.enable.idempotence=false")),
            new Variant(
                "database first",
                NONE,
                "The database commits first",
                NO_TRANSACTION,
                replace(SEND, ADD + AWAITED)))
        .map(variant -> variant.after(noListener))
        .toList();
  }
}
