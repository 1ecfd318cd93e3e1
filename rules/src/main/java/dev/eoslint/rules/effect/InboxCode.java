package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Cure;
import dev.eoslint.analyzer.model.FixContext.EventId;
import dev.eoslint.analyzer.model.InboxCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes the call of the inbox class with the user's names.
 *
 * <p>Source: {@code verification/store-proofs} pastes it into generated services, and runs them.
 *
 * @param outcome the variable for the outcome; empty if the call returns none
 */
record InboxCode(InboxCall call, EventKey key, Optional<String> outcome) {

  /** Returns the cure, with these remarks as comments after its code. */
  Cure cure(List<String> remarks) {
    String work = outcome.isPresent() ? "checks and database writes" : "database writes";
    String adding =
        call.type().exists()
            ? ""
            : "Add the class %s with 'eoslint add-inbox' (mvn eoslint:add-inbox, gradle eoslintAddInbox). "
                .formatted(call.type().name());
    String sending =
        outcome.isPresent() ? ", and then send its outcome" : key.sends() ? ", and then send" : "";
    String text =
        "%sIn %s(), move the %s into %s()%s."
            .formatted(adding, call.method().replaceFirst(".*\\.", ""), work, method(), sending);
    List<String> lines = new ArrayList<>(declarations());
    lines.addAll(inLoop(statements(work)));
    for (String sender : call.senders()) {
      lines.add("// Move the sends out of %s(): a retry skips the lambda".formatted(sender));
    }
    remarks.forEach(remark -> lines.add("// " + remark));
    return Cure.inJava(text, String.join("\n", lines), call.needs()).calling(call.type());
  }

  private String method() {
    return call.field().name() + (outcome.isPresent() ? ".once" : ".runOnce");
  }

  private List<String> declarations() {
    List<String> lines = new ArrayList<>();
    if (!call.field().exists()) {
      lines.add(
          "@Autowired private %s %s; // a new field of %s"
              .formatted(
                  call.type().name(),
                  call.field().name(),
                  call.method().replaceFirst("\\.[^.]*$", "")));
    }
    call.id()
        .parameter()
        .ifPresent(
            parameter ->
                lines.add("// Add a parameter to %s(): %s".formatted(call.method(), parameter)));
    if (call.id().batch() && call.id().code().isEmpty()) {
      lines.add("// Without an event id, receive ConsumerRecords and use topic-partition-offset");
    }
    return lines;
  }

  private List<String> statements(String work) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s%s(%s, () -> {"
            .formatted(
                outcome.map("String %s = "::formatted).orElse(""),
                method(),
                key.of(call.id().code().map(EventId::code))));
    lines.add("  <" + work + ">");
    if (outcome.isPresent()) {
      lines.addAll(List.of("  return <the outcome>;", "});", "<send the outcome>"));
    } else {
      lines.addAll(key.sends() ? List.of("});", "<sends>") : List.of("});"));
    }
    return lines;
  }

  private List<String> inLoop(List<String> statements) {
    List<String> lines = new ArrayList<>();
    if (call.id().loop().isPresent()) {
      lines.add(call.id().loop().get() + " {");
      statements.forEach(line -> lines.add("  " + line));
      lines.add("}");
    } else {
      if (call.id().batch()) {
        lines.add("// For each record of the batch:");
      }
      lines.addAll(statements);
    }
    return lines;
  }
}
