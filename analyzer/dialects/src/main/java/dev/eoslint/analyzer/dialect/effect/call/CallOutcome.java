package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.program.WriteDetails.Answer;
import dev.eoslint.analyzer.dialect.effect.catalogue.Receiver;
import dev.eoslint.analyzer.dialect.effect.guard.StoredConstants;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a library call turns out to do, and what its answer tells. */
public final class CallOutcome {

  private final Invocation invocation;
  private final Receiver receiver;
  private final Draft draft;
  private final EffectReporter reporter;

  private boolean waits;
  private Map<String, Optional<String>> columns = Map.of();
  private Map<String, Answer> answers = Map.of(WriteDetails.RESULT, Answer.UNKNOWN);

  private Optional<AbstractValue> returned = Optional.empty();

  public CallOutcome(
      Invocation invocation, Receiver receiver, Draft draft, EffectReporter reporter) {
    this.invocation = invocation;
    this.receiver = receiver;
    this.draft = draft;
    this.reporter = reporter;
  }

  /** Returns what kind of effect the call has, if that is known. */
  public Optional<EffectKind> kind() {
    return draft.kind().or(receiver::kind);
  }

  /** Says that what follows happens when somebody asks for the result. */
  public void waits() {
    waits = true;
  }

  /** Says which columns the write sets, each with its value if that is a constant. */
  public void sets(Map<String, Optional<String>> assigned) {
    columns = assigned;
  }

  /** Says what the result of the write tells a retry, by its accessors. */
  public void answers(Map<String, Answer> byAccessor) {
    answers = byAccessor;
  }

  /** Returns what the write stores and returns. The answer of one that waits is not followed. */
  WriteDetails details() {
    WriteDetails details = StoredConstants.setting(columns);
    return draft.has(Draft.Mark.ONLY_ONCE)
            || Syntax.isDropped(invocation.site(), invocation.frame())
        ? details
        : waits ? details.answering(Answer.UNKNOWN) : details.answering(answers);
  }

  public void returns(AbstractValue value) {
    returned = Optional.of(value);
  }

  /** Returns what the call returns, if a step has said so. */
  public Optional<AbstractValue> returned() {
    return returned;
  }

  public void report(EffectKind kind, WriteDescription write) {
    String call = call();
    if (waits) {
      draft.call(call);
      draft.defer(kind, write);
    } else {
      reporter.happens(kind, call, write, invocation);
    }
  }

  /** Returns class and method, for messages. */
  public String call() {
    return draft.call().orElseGet(() -> EffectReporter.callOf(invocation));
  }

  /** Returns the result so far; by default a value into which all operands flow. */
  public AbstractValue result() {
    List<AbstractValue> operands = new ArrayList<>(invocation.arguments());
    invocation.receiver().ifPresent(operands::add);
    return returned.orElseGet(
        () -> AbstractValue.derivedFrom(Sources.ofAll(operands, invocation.state())));
  }

  boolean isWaiting() {
    return waits;
  }

  public boolean waitsAsCheck() {
    return waits && isCheck();
  }

  /** Returns whether the result is that of a check, which later steps must not replace. */
  public boolean isCheck() {
    return returned.flatMap(AbstractValue::reply).isPresent();
  }
}
