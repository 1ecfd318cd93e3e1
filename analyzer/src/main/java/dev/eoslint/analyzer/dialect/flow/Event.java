package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Step;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Something that an execution does and that bears on a verdict.
 *
 * @param order its position in the execution
 * @param starters for code on another thread, the frames that led to it, innermost first
 */
record Event(int order, What what, Site site, Frame frame, List<Frame> starters) {

  /** What happens. */
  sealed interface What {}

  /** A step of the trace: a send, write, wait or acknowledgment. */
  record Traced(Step step) implements What {}

  /** An effect or a guarded send, which is judged once all code has run. */
  record Judged(Supplier<Optional<? extends Action>> action) implements What {}

  /**
   * A call of a producer or consumer of kafka-clients.
   *
   * @param object the client in this execution
   * @param transactions the transactions of the producer that are certainly open
   * @param grounds what the typestates before the call say against the pipeline
   */
  record ClientCall(
      String method,
      int object,
      Optional<ClientFact> client,
      List<ScopeFact> transactions,
      Set<Trait> traits,
      Grounds grounds)
      implements What {}

  /** What the arguments of a {@link ClientCall} and the state show. */
  enum Trait {
    /** The producer is not certainly in a transaction, but may be. */
    PERHAPS_IN_TRANSACTION,
  }

  /**
   * A call whose code is not seen.
   *
   * @param call class and method for people
   */
  record Unseen(String call, Risk risk, Optional<String> type) implements What {
    Unseen(String call, Risk risk) {
      this(call, risk, Optional.empty());
    }
  }

  /** What unseen code is taken to be able to do. */
  enum Risk {
    /** It looks like a computation or a lookup. */
    COMPUTES,
    /** It has an effect if its result is dropped, and otherwise computes. */
    EFFECT_IF_DROPPED,
    /** It can have an effect. */
    EFFECT,
    /** It gets a client or an acknowledgment, so it can send and commit. */
    HOLDS_CLIENT,
    /** It is code of the project past a limit of the analysis. */
    PAST_A_LIMIT
  }

  /**
   * A call that puts record data into the collection in a variable.
   *
   * @param local whether it is a local variable, and not a field that outlives the record
   * @param claims whether the result of the call says if the data was there before
   */
  record Remembers(String variable, boolean local, boolean claims) implements What {}

  /** Events without details. */
  enum Plain implements What {
    READS_RECORD,
    /** Enters a method without statements, which is what a syntax error can leave of it. */
    ENTERS_EMPTY_METHOD,

    /** Puts record data into a queue for another thread. */
    ENQUEUES,
  }

  <T extends What> Optional<T> as(Class<T> form) {
    return form.isInstance(what) ? Optional.of(form.cast(what)) : Optional.empty();
  }

  Optional<Step> step() {
    return as(Traced.class).map(Traced::step);
  }

  boolean is(Operation.Basic operation) {
    return step().filter(step -> step.is(operation)).isPresent();
  }

  boolean isSend() {
    return step().filter(Step::isSend).isPresent();
  }

  /** Returns whether it sends or changes something outside the process. */
  boolean isWork() {
    return step().filter(Step::isWork).isPresent();
  }

  /** Returns whether it calls one of these methods of a client. */
  boolean calls(String... methods) {
    return what instanceof ClientCall call && Arrays.asList(methods).contains(call.method());
  }

  boolean has(Trait trait) {
    return what instanceof ClientCall call && call.traits().contains(trait);
  }

  /** Returns whether it is in {@code code}, or in a method called from there. */
  boolean isWithin(Site code) {
    return code.contains(site)
        || frame.path().stream().anyMatch(call -> code.contains(call.site()));
  }

  /** Returns whether both are the same call, reached over the same calls. */
  boolean isAt(Site other, List<CallStep> path) {
    return site.equals(other) && frame.path().equals(path);
  }
}
