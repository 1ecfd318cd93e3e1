package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.FixContext.RecordVariable;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.rule.FixDetails;
import java.util.Optional;

/**
 * Spells the key by which a store or a receiver recognizes a retry. It starts with the name of the
 * listener, since two listeners may get the same event.
 *
 * @param flow the flow that makes the call, if it is known and only runs for consumed records
 * @param ofRecord whether the call always runs for a consumed record, unlike one of an endpoint or
 *     a job
 */
record EventKey(Optional<Flow> flow, boolean ofRecord) {

  FixContext context() {
    return flow.map(known -> known.fixContext()).orElse(FixContext.NONE);
  }

  /** Returns what the key identifies, as a noun. */
  String subject() {
    return ofRecord ? "event" : "operation";
  }

  Optional<FixContext.Call> callOf(Effect effect) {
    return context().calls().stream()
        .filter(call -> call.effect().site().equals(effect.site()))
        .findFirst();
  }

  /** Returns whether the flow may send to Kafka. */
  boolean sends() {
    return flow.map(known -> !known.outputs().isEmpty()).orElse(true);
  }

  /** Returns the expression for the method of a call. */
  String at(Effect effect) {
    return prefixed(idAt(effect)) + suffixOf(effect);
  }

  /** Returns code that uses {@link #at}, after the lines on how the record gets to the call. */
  String withRecord(Effect effect, String code) {
    StringBuilder lines = new StringBuilder();
    Optional<RecordVariable> record = context().record();
    if (record.isPresent() && ownRecord(effect).isEmpty()) {
      if (!record.get().exists()) {
        lines.append(parameterOf(flow.orElseThrow().origin().name(), record.get().name()) + "\n");
      }
      if (!effect.path().isEmpty()) {
        lines.append("// Pass '%s' on to the method of the call\n".formatted(record.get().name()));
      }
    }
    return lines + code;
  }

  static String parameterOf(String method, String record) {
    return "// Add a parameter to %s(): ConsumerRecord<?, ?> %s".formatted(method, record);
  }

  /** Returns a sentence on which id to take, for a fix without code. */
  String choice(Effect effect) {
    return "Use %s%s."
        .formatted(
            context().record().isPresent()
                ? "the record's topic, partition, offset and timestamp"
                : description(),
            partOf(effect).map(", with a suffix for each %s"::formatted).orElse(""));
  }

  /** Returns the cause that the findings of this flow share. */
  Optional<FixDetails.Cause> cause(String fault) {
    return flow.map(known ->
        new FixDetails.Cause(known.entry(), "'%s' %s.".formatted(known.origin().name(), fault)));
  }

  private Optional<String> ownRecord(Effect effect) {
    return callOf(effect).flatMap(FixContext.Call::record);
  }

  private String idAt(Effect effect) {
    return ownRecord(effect)
        .or(() -> context().record().map(RecordVariable::name))
        .map(RecordVariable::positionOf)
        .orElseGet(this::blank);
  }

  private String prefixed(String id) {
    return flow.map(known -> "\"%s:\" + %s".formatted(known.origin().name(), id)).orElse(id);
  }

  private String suffixOf(Effect effect) {
    return partOf(effect).map(" + \":\" + <which %s>"::formatted).orElse("");
  }

  /**
   * Returns what else the key needs if one record makes several such calls, all but one of which
   * would be dropped.
   */
  Optional<String> partOf(Effect effect) {
    boolean inLoop =
        callOf(effect).filter(FixContext.Call::inLoop).isPresent() || effect.call().endsWith("All");
    boolean several =
        context().calls().stream().filter(call -> call.effect().kind() == effect.kind()).count()
            > 1;
    return inLoop
        ? Optional.of(several ? "call and item" : "item")
        : Optional.of("call").filter(any -> several);
  }

  private String blank() {
    return "<" + description() + ">";
  }

  /** Describes the id to take where the code has no position that a retry keeps. */
  private String description() {
    return ofRecord
        ? "an id that is unique to the event"
        : "a business key, or an id from the caller";
  }
}
