package dev.eoslint.stores;

import dev.eoslint.stores.Surroundings.Decision;
import java.util.function.UnaryOperator;

/**
 * The innermost work: it checks the credit, debits the account, and inserts a payment.
 *
 * @param wrapper what the two writes are passed through
 */
record Debit(Surroundings choices, UnaryOperator<String> wrapper) implements Work {

  Debit(Surroundings choices) {
    this(choices, UnaryOperator.identity());
  }

  @Override
  public Decision decision() {
    return choices.decision();
  }

  @Override
  public String then(String paid, String declined) {
    String accepted = wrapper.apply(writes()) + paid;
    return reads()
        + switch (decision()) {
          case ALWAYS_PAID -> accepted;
          case BRANCH ->
              declined.equals(RETURN_FALSE)
                  ? refusal(declined) + accepted
                  : Work.branches(creditIs(">="), accepted, declined);
          case REJECTION -> refusal(beforeRejection() + "throw new Rejected();\n") + accepted;
        };
  }

  @Override
  public Work withWritesIn(UnaryOperator<String> outer) {
    return new Debit(choices, outer);
  }

  /** Returns a statement that inserts a row with this note into the audit log. */
  String audit(String note) {
    return statements("audit").replace("NOTE", '"' + note + '"');
  }

  private String reads() {
    return switch (choices.twist()) {
      case ROW_LOCK -> statements("lock");
      case UNSAVED_CHANGE -> statements("change");
      default -> "";
    };
  }

  private String creditIs(String operator) {
    return choices.twist() == Twist.UNSAVED_CHANGE
        ? "account.getCredit() %s 0".formatted(operator)
        : "%s %s order.amount()".formatted(client().text("credit"), operator);
  }

  private String refusal(String statements) {
    return "if (%s) {\n%s}\n".formatted(creditIs("<"), statements.indent(2));
  }

  private String beforeRejection() {
    return switch (choices.twist()) {
      case NO_ROLLBACK_FOR, WRITE_BEFORE_REJECTION -> audit("declined");
      default -> "";
    };
  }

  private String writes() {
    String terms =
        choices.checked()
            ? "String terms = Files.readString(Path.of(\"terms\", order.account()));\n"
            : "";
    String number = choices.twist() == Twist.ROW_LOCK ? " + (earlier + 1)" : "";
    String insert =
        statements("insert").replace("TERMS", (terms.isEmpty() ? "\"net\"" : "terms") + number);
    return choices.twist() == Twist.ASYNCHRONOUS
        ? terms
            + "CompletableFuture.runAsync(() -> {\n"
            + (debit() + insert).indent(2)
            + "}).join();\n"
        : debit() + terms + insert;
  }

  /** Returns the first write. Where a twist isolates the work, the write relies on that. */
  private String debit() {
    if (choices.twist() == Twist.UNSAVED_CHANGE) {
      return statements("save");
    }
    return choices.twist().isolates() && choices.client().debitsAtomically()
        ? "long credit = %s;\n%s".formatted(client().text("credit"), statements("overwrite"))
        : statements("debit");
  }

  private String statements(String key) {
    return client().text(key).strip() + "\n";
  }

  private Parts client() {
    return new Wiring(choices).client();
  }
}
