package dev.eoslint.stores;

import dev.eoslint.stores.Surroundings.Decision;
import dev.eoslint.stores.Surroundings.Local;
import dev.eoslint.stores.Surroundings.Second;
import dev.eoslint.stores.Surroundings.Transaction;
import dev.eoslint.stores.Surroundings.Visibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The classes of a generated service. Its listener debits an account, inserts a payment, and sends
 * 'paid' or 'declined'.
 *
 * @param audits whether the listener has the write that is added later
 * @param pasted the snippets in it: that for the debit, and then that for the later write
 */
record Billing(Surroundings choices, boolean audits, List<Snippet> pasted) {

  static final String LISTENER = "Billing.bill";
  static final String SERVICE = "Cashier.charge";

  private static final String LOCK = "private final ReentrantLock lock = new ReentrantLock();\n\n";

  /** Returns the classes by name. */
  Map<String, String> classes() {
    Map<String, String> classes = new TreeMap<>(new Wiring(choices).classes());
    classes.put("Billing", listener());
    if (choices.transaction().hasService()) {
      classes.put("Cashier", cashier());
    }
    if (choices.decision() == Decision.REJECTION) {
      classes.put("Rejected", "public class Rejected extends RuntimeException {}\n");
    }
    boolean withId = choices.input().hasEventId();
    String order =
        "public record Order(%sString account, long amount) {\n}\n"
            .formatted(withId ? "String eventId, " : "");
    String tenant = "String tenant() { return account.startsWith(\"a\") ? \"north\" : \"south\"; }";
    classes.put("Order", choices.twist() == Twist.ROUTING ? Bean.withMember(order, tenant) : order);
    classes.put(
        "OrderDeserializer",
        """
        public class OrderDeserializer implements Deserializer<Order> {
          @Override
          public Order deserialize(String topic, byte[] bytes) {
            String[] fields = new String(bytes, StandardCharsets.UTF_8).split(",");
            return new Order(%sfields[1], Long.parseLong(fields[2]));
          }
        }
        """
            .formatted(withId ? "fields[0].isEmpty() ? null : fields[0], " : ""));
    return classes;
  }

  private String listener() {
    List<String> fields = new ArrayList<>();
    if (choices.transaction().hasService()) {
      fields.add("Cashier cashier");
    } else {
      fields.addAll(workFields());
    }
    if (audits || choices.twist().writesInListener()) {
      auditFields().stream().filter(field -> !fields.contains(field)).forEach(fields::add);
    }
    for (String name :
        choices.second() == Second.SECOND_TEMPLATE
            ? List.of("billingTemplate", "auditTemplate")
            : List.of("kafka")) {
      fields.add("KafkaTemplate<String, String> " + name);
    }
    String head =
        "@KafkaListener(topics = \"orders\", groupId = \"billing\")\n"
            + (choices.transaction().isOnListener() ? annotation(LISTENER) : "")
            + (choices.visibility() == Visibility.PACKAGE
                ? ""
                : choices.visibility().name().toLowerCase(Locale.ROOT) + " ")
            + "void bill(%s)"
                .formatted(parameters(LISTENER, changedBatch().orElse(choices.input().parameter)));
    String body = forEachOrder(locals() + handling() + laterWrite());
    return bean("Billing", fields, (locksInListener() ? LOCK : "") + method(head, body));
  }

  private String forEachOrder(String code) {
    if (!choices.input().isBatch()) {
      return code;
    }
    String records =
        changedBatch()
            .map(batch -> batch.replaceFirst("List<(.*)> (\\w+)", "$1 record : $2"))
            .orElse("ConsumerRecord<String, Order> record : records");
    return "for (%s) {\n%s}\n"
        .formatted(getsRecord() ? records : "Order order : orders", code.indent(2));
  }

  private Optional<String> changedBatch() {
    return asked(remarks -> remarks.changedParameter(LISTENER)).findFirst();
  }

  /** Returns whether the listener takes its order out of the variable {@code record}. */
  private boolean getsRecord() {
    return choices.input().hasRecord() || changedBatch().isPresent();
  }

  /** Returns the declarations that precede the work. */
  private String locals() {
    return (getsRecord() ? "Order order = record.value();\n" : "")
        + switch (choices.local()) {
          case NO_LOCAL -> "";
          case ID -> "String id = order.account();\n";
          case OUTCOME -> "String outcome = \"amount \" + order.amount();\n";
        };
  }

  /** Returns the listener's checks, writes and sends for one order. */
  private String handling() {
    Work work =
        choices.transaction().hasService()
            ? serviceWork().calledBy("cashier.charge(%s)".formatted(arguments()))
            : debit();
    if (choices.twist() == Twist.TWO_TRANSACTIONS) {
      work = work.followedBy("cashier.note(order);\n");
    } else if (choices.twist().writesInListener()) {
      work = work.followedBy(new Debit(choices).audit("paid"));
    }
    work = guarded(work, LISTENER, /* inCallback= */ false);
    String code = work.then(send("paid"), send("declined"));
    if (work.decision() == Decision.REJECTION) {
      code = Work.catchingRejection(code, send("declined"));
    }
    return locksInListener() ? locked(code) : code;
  }

  /**
   * Returns what the listener passes to the service: the order, and the record if that needs it.
   */
  private String arguments() {
    if (asked(remarks -> remarks.addedParameter(SERVICE)).findAny().isEmpty()) {
      return "order";
    }
    return "order, "
        + asked(remarks -> remarks.addedParameter(LISTENER))
            .map(Bean::nameIn)
            .findFirst()
            .orElse("record");
  }

  private String laterWrite() {
    if (!audits) {
      return "";
    }
    String write = new Debit(choices).audit("seen");
    Work work = Work.of(Decision.ALWAYS_PAID, (paid, declined) -> write + paid);
    return (pasted.size() > 1 ? pasted.get(1).around(work) : work).asBody();
  }

  private String send(String topic) {
    String arguments =
        (choices.local() == Local.ID ? "id, " : "order.account(), ")
            + (choices.local() == Local.OUTCOME ? "outcome" : "\"amount \" + order.amount()");
    String template = "kafka";
    if (choices.second() == Second.SECOND_TEMPLATE) {
      template = topic.equals("paid") ? "billingTemplate" : "auditTemplate";
    }
    return "%s.send(\"%s\", %s);\n".formatted(template, topic, arguments);
  }

  private String cashier() {
    Work work = serviceWork();
    String head =
        "%spublic %s%s charge(%s)"
            .formatted(
                annotation(SERVICE),
                choices.twist().isSynchronized() ? "synchronized " : "",
                work.decision() == Decision.BRANCH ? "boolean" : "void",
                parameters(SERVICE, "Order order"));
    String body = work.asBody();
    if (choices.twist() == Twist.ROUTING) {
      body =
          Work.between("Tenants.CURRENT.set(order.tenant());", body, "Tenants.CURRENT.remove();");
    }
    String members =
        choices.twist().hasLock() && !locksInListener()
            ? LOCK + method(head, locked(body))
            : method(head, body);
    if (choices.twist() == Twist.TWO_TRANSACTIONS) {
      members +=
          "\n%spublic void note(Order order) {\n%s}\n"
              .formatted(annotation("Cashier.note"), new Debit(choices).audit("paid").indent(2));
    }
    return bean("Cashier", workFields(), members);
  }

  private Work serviceWork() {
    return guarded(debit(), SERVICE, /* inCallback= */ false);
  }

  /** Returns the debit, in its template if it has one. */
  private Work debit() {
    Work debit = new Debit(choices);
    String method = choices.transaction().hasService() ? SERVICE : LISTENER;
    return choices.transaction().hasTemplate()
        ? guarded(debit, method, /* inCallback= */ true).inTemplate()
        : debit;
  }

  /** Returns the work in the first snippet, if that is for this place. */
  private Work guarded(Work work, String method, boolean inCallback) {
    return !pasted.isEmpty() && pasted.get(0).isFor(method, inCallback)
        ? pasted.get(0).around(work)
        : work;
  }

  /** Returns whether the listener has the lock, which it takes around a service's annotation. */
  private boolean locksInListener() {
    return choices.twist() == Twist.LOCK_AROUND_TRANSACTION
        && choices.transaction() != Transaction.SERVICE_TEMPLATE;
  }

  private static String locked(String code) {
    return Work.between("lock.lock();", code, "lock.unlock();");
  }

  private String annotation(String method) {
    Transaction transaction = choices.transaction();
    if (!transaction.isAnnotated()) {
      return "";
    }
    List<String> attributes = new ArrayList<>();
    if (transaction == Transaction.REQUIRES_NEW) {
      attributes.add("propagation = Propagation.REQUIRES_NEW");
    } else if (choices.twist() == Twist.SERIALIZABLE) {
      attributes.add("isolation = Isolation.SERIALIZABLE");
    } else if (choices.twist() == Twist.NO_ROLLBACK_FOR) {
      attributes.add("noRollbackFor = Rejected.class");
    }
    asked(remarks -> remarks.addedAttribute(method)).forEach(attributes::add);
    if (transaction.namesManager()) {
      String name = '"' + new Wiring(choices).manager() + '"';
      attributes.add(0, attributes.isEmpty() ? name : "value = " + name);
    }
    return attributes.isEmpty()
        ? "@Transactional\n"
        : "@Transactional(%s)\n".formatted(String.join(", ", attributes));
  }

  private String parameters(String method, String own) {
    return String.join(
        ", ",
        Stream.concat(Stream.of(own), asked(remarks -> remarks.addedParameter(method))).toList());
  }

  /** Returns the edits of one kind that the pasted snippets ask for. */
  private Stream<String> asked(Function<Remarks, Optional<String>> edit) {
    return pasted.stream().map(Snippet::remarks).map(edit).flatMap(Optional::stream);
  }

  private String method(String head, String body) {
    return "%s%s {\n%s}\n"
        .formatted(head, choices.checked() ? " throws IOException" : "", body.indent(2));
  }

  private String bean(String name, List<String> fields, String members) {
    return asked(remarks -> remarks.addedField(name))
        .reduce(Bean.source(name, fields, members), Bean::withMember);
  }

  /** Returns the fields of the bean that makes the debit. */
  private List<String> workFields() {
    List<String> fields = new ArrayList<>(clientFields());
    if (choices.transaction().hasTemplate()) {
      fields.add("TransactionTemplate transactions");
    }
    if (List.of(Twist.TWO_TRANSACTIONS, Twist.NO_ROLLBACK_FOR, Twist.WRITE_BEFORE_REJECTION)
        .contains(choices.twist())) {
      auditFields().stream().filter(field -> !fields.contains(field)).forEach(fields::add);
    }
    return fields;
  }

  private List<String> auditFields() {
    String own = client().text("auditField");
    return own.isEmpty() ? clientFields() : List.of(own);
  }

  private List<String> clientFields() {
    String qualified = choices.hasSecondDatabase() ? client().text("ledgerField") : "";
    return List.of((qualified.isEmpty() ? client().text("field") : qualified).split(", ", 0));
  }

  private Parts client() {
    return new Wiring(choices).client();
  }
}
