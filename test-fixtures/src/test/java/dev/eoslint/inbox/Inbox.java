package dev.eoslint.inbox;

import dev.eoslint.analyzer.check.CheckException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/** An inbox class, and a way to call it. In a listener, {@code (ID} stands for its arguments. */
enum Inbox {
  BY_RECORD("record, \"Billing.%s\""),
  BY_EVENT("order.eventId(), \"Billing.%s\""),

  /** The class of the first release, whose calls take a finished id. */
  RELEASED("\"Billing.%s:\" + order.eventId()");

  private final String arguments;

  Inbox(String arguments) {
    this.arguments = arguments;
  }

  /**
   * Gives a service the class, and a listener that calls it. {@code (ID2} is another step, and a
   * method that gets an {@code Order} also gets the record.
   */
  Billing addTo(Billing service, String listener, String types) throws IOException, CheckException {
    Files.deleteIfExists(service.root().resolve(Billing.INBOX));
    service.listening("void bill(Order order) { ADD SEND }", "");
    if (this == RELEASED) {
      String name = service.jpa() ? "released-jpa.java.txt" : "released-jdbc.java.txt";
      try (InputStream source = Inbox.class.getResourceAsStream(name)) {
        service.write(Billing.INBOX, new String(source.readAllBytes(), StandardCharsets.UTF_8));
      }
    } else {
      service.writeInbox();
    }
    String field = "@Autowired KafkaInbox inbox; ";
    return service.listening(
        spelled(listener)
                .replace("bill(Order order)", "bill(Order order, ConsumerRecord<?, ?> record)")
            + field,
        spelled(types).replace("FIELDS", "FIELDS " + field));
  }

  private String spelled(String code) {
    return code.replace("(ID2", "(" + arguments.formatted("refund"))
        .replace("(ID", "(" + arguments.formatted("bill"));
  }
}
