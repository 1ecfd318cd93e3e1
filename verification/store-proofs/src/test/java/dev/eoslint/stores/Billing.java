package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;

import dev.eoslint.stores.Surroundings.Decision;
import dev.eoslint.stores.Surroundings.Local;
import dev.eoslint.stores.Surroundings.Second;
import dev.eoslint.stores.Surroundings.Transaction;
import dev.eoslint.stores.Surroundings.Visibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The classes of a generated service. Its listener debits an account, inserts a payment, and sends
 * 'paid' or 'declined'.
 */
record Billing(Surroundings choices) {

  private static final String REJECTED = "public class Rejected extends RuntimeException {}\n";

  /** Returns the classes by name, with this body of the listener. */
  Map<String, String> classes(String body) {
    Map<String, String> classes = new TreeMap<>();
    classes.put("Billing", listener(body));
    classes.put("Wiring", new Wiring(choices).source());
    if (choices.transaction().hasService()) {
      classes.put("Cashier", cashier());
    }
    if (choices.decision() == Decision.REJECTION) {
      classes.put("Rejected", REJECTED);
    }
    boolean withId = choices.input().hasEventId();
    classes.put(
        "Order",
        "public record Order(%sString account, long amount) {}\n"
            .formatted(withId ? "String eventId, " : ""));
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
            .formatted(withId ? "fields[0], " : ""));
    return classes;
  }

  /** Returns the source of a class with one more field or method. */
  static String withMember(String source, String member) {
    return source.substring(0, source.lastIndexOf('}')) + member.indent(2) + "}\n";
  }

  /** Returns the body of the listener before its repair. */
  String body() {
    return forEachOrder(locals() + handling(UnaryOperator.identity()));
  }

  /** Returns the code in the listener's loop, if it gets a batch. */
  String forEachOrder(String code) {
    if (!choices.input().isBatch()) {
      return code;
    }
    return (choices.input().hasRecord()
            ? "for (ConsumerRecord<String, Order> record : records) {\n"
            : "for (Order order : orders) {\n")
        + code.indent(2)
        + "}\n";
  }

  /** Returns the variable that holds one record or payload. */
  String element() {
    return choices.input().hasRecord() ? "record" : "order";
  }

  /** Returns the declarations that precede the work. */
  String locals() {
    return (choices.input().hasRecord() ? "Order order = record.value();\n" : "")
        + switch (choices.local()) {
          case NO_LOCAL -> "";
          case ID -> "String id = order.account();\n";
          case OUTCOME -> "String outcome = \"amount \" + order.amount();\n";
        };
  }

  /** Returns the checks, writes and sends, with the writes passed through {@code around}. */
  String handling(UnaryOperator<String> around) {
    if (choices.decision() == Decision.BRANCH && choices.transaction().hasService()) {
      // Its one call both decides and writes, so that skipping it leaves the default.
      String call = "charged[0] = " + cashierCall() + ";\n";
      return around.apply(call).equals(call)
          ? branches(cashierCall(), send("paid"), send("declined"))
          : "boolean[] charged = {true};\n"
              + around.apply(call)
              + branches("charged[0]", send("paid"), send("declined"));
    }
    return deciding(around, this::send);
  }

  /** Returns the checks and writes, which end by returning "paid" or "declined". */
  String returningOutcome() {
    return deciding(UnaryOperator.identity(), "return \"%s\";\n"::formatted);
  }

  /** Returns the sends for the outcome in a variable. */
  String sending(String outcome) {
    return choices.decision() == Decision.ALWAYS_PAID
        ? send("paid")
        : branches(outcome + ".equals(\"paid\")", send("paid"), send("declined"));
  }

  /** Returns the checks and writes, which throw a rejection or return "paid". */
  String throwingOrReturning() {
    return throwing() + work() + "return \"paid\";\n";
  }

  /** Returns the code in a try block, after which a rejection is sent as 'declined'. */
  String catchingAround(String code) {
    return catching(code, send("declined"));
  }

  private String deciding(UnaryOperator<String> around, UnaryOperator<String> end) {
    String paid = around.apply(work()) + end.apply("paid");
    return switch (choices.decision()) {
      case ALWAYS_PAID -> paid;
      case BRANCH ->
          choices.transaction().hasService()
              ? branches(cashierCall(), end.apply("paid"), end.apply("declined"))
              : branches(credit() + " >= order.amount()", paid, end.apply("declined"));
      case REJECTION -> catching(throwing() + paid, end.apply("declined"));
    };
  }

  private String work() {
    return choices.transaction().hasService() ? cashierCall() + ";\n" : writes();
  }

  /** Returns the listener's check that throws a rejection, unless the service makes it. */
  private String throwing() {
    return choices.transaction().hasService() ? "" : refusal("throw new Rejected();");
  }

  private static String catching(String code, String handler) {
    return "try {\n%s} catch (Rejected rejected) {\n%s}\n"
        .formatted(code.indent(2), handler.indent(2));
  }

  private static String branches(String condition, String then, String otherwise) {
    return "if (%s) {\n%s} else {\n%s}\n".formatted(condition, then.indent(2), otherwise.indent(2));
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

  private String cashierCall() {
    return "cashier.charge(order)";
  }

  private String credit() {
    return client().text("credit");
  }

  private String refusal(String statement) {
    return "if (%s < order.amount()) {\n  %s\n}\n".formatted(credit(), statement);
  }

  private String writes() {
    String terms =
        choices.checked()
            ? "String terms = Files.readString(Path.of(\"terms\", order.account()));\n"
            : "";
    String debit = client().text("debit").strip() + "\n";
    String insert = client().text("insert").replace("TERMS", terms.isEmpty() ? "\"net\"" : "terms");
    return choices.transaction() == Transaction.OTHER_THREAD
        ? terms
            + "CompletableFuture.runAsync(() -> {\n"
            + (debit + insert).indent(2)
            + "}).join();\n"
        : debit + terms + insert + "\n";
  }

  private String listener(String body) {
    List<String> fields =
        new ArrayList<>(
            choices.transaction().hasService() ? List.of("Cashier cashier") : clientFields());
    for (String name :
        choices.second() == Second.SECOND_TEMPLATE
            ? List.of("billingTemplate", "auditTemplate")
            : List.of("kafka")) {
      fields.add("KafkaTemplate<String, String> " + name);
    }
    return bean(
        "Billing",
        fields,
        "@KafkaListener(topics = \"orders\", groupId = \"billing\")\n"
            + (choices.transaction().isOnListener() ? annotation() : "")
            + (choices.visibility() == Visibility.PACKAGE
                ? ""
                : choices.visibility().name().toLowerCase(Locale.ROOT) + " ")
            + "void bill(%s)".formatted(choices.input().parameter),
        body);
  }

  private String cashier() {
    boolean answers = choices.decision() == Decision.BRANCH;
    return bean(
        "Cashier",
        clientFields(),
        annotation() + "public %s charge(Order order)".formatted(answers ? "boolean" : "void"),
        switch (choices.decision()) {
          case ALWAYS_PAID -> writes();
          case BRANCH -> refusal("return false;") + writes() + "return true;\n";
          case REJECTION -> refusal("throw new Rejected();") + writes();
        });
  }

  private String annotation() {
    return switch (choices.transaction()) {
      case UNANNOTATED, PLAIN_SERVICE, OTHER_THREAD -> "";
      case SPRING, JTA, SERVICE -> "@Transactional\n";
      case SPRING_WITH_NAME, SERVICE_WITH_NAME ->
          "@Transactional(\"%s\")\n".formatted(new Wiring(choices).manager());
      case REQUIRES_NEW -> "@Transactional(propagation = Propagation.REQUIRES_NEW)\n";
    };
  }

  private List<String> clientFields() {
    String qualified = choices.hasSecondDatabase() ? client().text("ledgerField") : "";
    return List.of((qualified.isEmpty() ? client().text("field") : qualified).split(", ", 0));
  }

  /** Returns a bean with one method. The constructor sets all fields but an entity manager. */
  private String bean(String name, List<String> fields, String head, String body) {
    List<String> parameters =
        fields.stream().filter(field -> !field.startsWith("@PersistenceContext")).toList();
    return """
        @Component
        public class %1$s {
        %2$s
          public %1$s(%3$s) {
        %4$s  }

          %5$s%6$s {
        %7$s  }
        }
        """
        .formatted(
            name,
            fields.stream()
                .map(
                    field ->
                        parameters.contains(field)
                            ? "private final " + field.replaceFirst("@\\S+ ", "")
                            : field)
                .map("  %s;\n"::formatted)
                .collect(joining()),
            String.join(", ", parameters),
            parameters.stream()
                .map(field -> field.substring(field.lastIndexOf(' ') + 1))
                .map("    this.%1$s = %1$s;\n"::formatted)
                .collect(joining()),
            head.indent(2).strip(),
            choices.checked() ? " throws IOException" : "",
            body.indent(4));
  }

  private Parts client() {
    return new Wiring(choices).client();
  }
}
