package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.FixContext.RecordVariable;
import dev.eoslint.analyzer.model.InboxCall;
import dev.eoslint.analyzer.model.InboxCall.Sender;
import dev.eoslint.analyzer.model.InboxClass;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the call of the inbox class with the user's names.
 *
 * <p>Source: {@code verification/store-proofs} pastes it into generated services, and runs them.
 *
 * @param decidesSends whether the work decides what is sent
 */
record InboxCode(InboxCall call, InboxCall.Id id, EventKey key, boolean decidesSends) {
  private static final String EVENT_ID = "<a text that only this event has>";

  /** Returns the fix, with these remarks as comments after its code. */
  CandidateFix fix(List<String> remarks) {
    String work = decidesSends ? "checks and database writes" : "database writes";
    String adding =
        call.type().exists()
            ? ""
            : "Add the class %s with '%s'. ".formatted(call.type().name(), InboxClass.COMMAND);
    String text =
        "%sIn %s(), %smove the %s into %s()%s."
            .formatted(
                adding,
                call.method(),
                call.joined().isPresent() ? "inside the transaction, " : "",
                work,
                method(),
                ending());
    List<String> lines = new ArrayList<>(preparations());
    lines.addAll(statements(work));
    for (String sender : call.sends().withinWork()) {
      lines.add("// Move the sends out of %s(): a retry skips the lambda".formatted(sender));
    }
    if (id.hasOtherCallers()) {
      lines.add(
          "// Callers without a record need a copy of %s() as it is".formatted(call.method()));
    }
    if (id.receivers().size() > 2) {
      lines.add("// To keep Kafka's types out of these methods, pass the event's own id instead");
    }
    if (returnsOutcome()) {
      lines.add(
          "// Put each generated id that is sent into the outcome: a retry generates another");
    }
    remarks.forEach(remark -> lines.add("// " + remark));
    return CandidateFix.inJava(text, String.join("\n", lines), call.needs()).calling(call.type());
  }

  private String method() {
    return call.field().name() + (returnsOutcome() ? ".once" : ".runOnce");
  }

  /** Returns whether the sends need a result. A method without one tells by its exceptions. */
  private boolean returnsOutcome() {
    return decidesSends && call.sends().sender() != Sender.CALLER_WITHOUT_RESULT;
  }

  private boolean sendsItself() {
    return key.sends() && call.sends().sender() == Sender.SAME_METHOD;
  }

  private String ending() {
    if (returnsOutcome()) {
      return sendsItself() ? ", and then send its outcome" : ", and return its outcome";
    }
    return sendsItself() ? ", and then send" : "";
  }

  private List<String> preparations() {
    List<String> lines = new ArrayList<>();
    if (!call.field().exists()) {
      lines.add(
          "@Autowired private %s %s; // a new field of %s"
              .formatted(
                  call.type().name(),
                  call.field().name(),
                  call.method().replaceFirst("\\.[^.]*$", "")));
    }
    String listener = key.flow().map(flow -> flow.origin().name()).orElse(call.method());
    id.batchParameter()
        .ifPresent(batch ->
            lines.add("// Change the parameter of %s() to: %s".formatted(listener, batch)));
    id.receivers()
        .forEach(method -> lines.add(EventKey.parameterOf(method, id.record().orElseThrow())));
    for (InboxCall.Joined joined : call.joined().stream().toList()) {
      if (joined.method().isEmpty()) {
        lines.add("// Inside the callback of the TransactionTemplate:");
      } else if (joined.rollback().isPresent()) {
        lines.add(
            "// Add to the @Transactional of %s(): %s"
                .formatted(joined.method().get(), joined.rollback().get()));
      }
    }
    if (id.inBatch()) {
      lines.add("// For each record of the batch:");
    }
    return lines;
  }

  private List<String> statements(String work) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s%s(%s, () -> {"
            .formatted(
                returnsOutcome() ? "String " + call.outcome() + " = " : "", method(), arguments()));
    lines.add("  <" + work + ">");
    if (returnsOutcome()) {
      lines.addAll(
          List.of(
              "  return <the outcome>;",
              "});",
              sendsItself() ? "<send the outcome>" : "<return the outcome>"));
    } else {
      lines.addAll(sendsItself() ? List.of("});", "<sends>") : List.of("});"));
    }
    return lines;
  }

  private String arguments() {
    return call.type().makesId()
        ? "%s, \"%s\"".formatted(id.record().orElse(EVENT_ID), id.step())
        : "\"%s:\" + %s"
            .formatted(id.step(), id.record().map(RecordVariable::positionOf).orElse(EVENT_ID));
  }
}
