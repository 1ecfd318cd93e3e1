package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.kafka.transaction.FlagDefaults;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.EvidentScope;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What the interpreter meets in one {@link Span}, and the facts that refute its transaction. */
final class SpanRun implements EvidentScope.Transaction {
  private final Span span;
  private final FactCollector facts;
  private final Predicate<Span> isBegunElsewhere;
  private final Set<Action> effects = new LinkedHashSet<>();
  private final Set<ClientFact> consumers = new LinkedHashSet<>();

  /** The producers of this execution that were seen in the transaction. */
  private final Set<Integer> followed = new HashSet<>();

  private int execution = -1;
  private boolean switchedOn;
  private boolean lost;

  /** Takes whether a method that the span depends on has run and left a transaction open. */
  SpanRun(Span span, FactCollector facts, Predicate<Span> isBegunElsewhere) {
    this.span = span;
    this.facts = facts;
    this.isBegunElsewhere = isBegunElsewhere;
  }

  Span span() {
    return span;
  }

  boolean isSwitchedOn() {
    return switchedOn;
  }

  void starts(State state) {
    execution = facts.execution();
    followed.clear();
    switchedOn |= !FlagDefaults.areOverridden(state);
  }

  /** Returns the scope of one of its statements, unless the interpreter knows better. */
  Optional<Frame.EnclosingScope> around(State state, Frame frame) {
    if (execution != facts.execution() && span.kind() != Span.Kind.AFTER_POSSIBLE_BEGIN) {
      starts(state);
    }
    followed.addAll(state.protocol().idsOf(InTransaction.class));
    // A listener takes the effects of a transaction that its own code begins.
    boolean isSeen =
        frame.isIn(ScopeFact.class)
            || (KafkaTransactions.surround(state, frame) && !frame.isIn(PipelineFact.class));
    if (execution != facts.execution()
        || isSeen
        || (!KafkaTransactions.surround(state, frame) && isKnownToBeOutside(state))) {
      return Optional.empty();
    }
    lost = true;
    state.protocol().idsOf(ConsumerTypestate.Polled.class).stream()
        .filter(id ->
            state.statuses(id, ConsumerTypestate.Polled.class).stream()
                .anyMatch(poll ->
                    poll.detachments() == frame.detachments()
                        && !poll.loops().isEmpty()
                        && poll.watches(frame)))
        .forEach(id -> facts.client(id).ifPresent(consumers::add));
    return Optional.of(new EvidentScope(this, frame.path()));
  }

  /** Other code has ended the transaction, or this way has not begun it. */
  private boolean isKnownToBeOutside(State state) {
    return !followed.isEmpty()
        && followed.stream()
            .flatMap(id -> state.statuses(id).stream())
            .noneMatch(status ->
                status instanceof ProducerTypestate.Unseen
                    || (status instanceof InTransaction && span.kind() == Span.Kind.AFTER_BEGIN));
  }

  @Override
  public Site site() {
    return span.call().site();
  }

  @Override
  public boolean stands() {
    if (span.kind() == Span.Kind.AFTER_BEGIN) {
      return true;
    }
    Set<Site> sends = span.sends().map(Expression::site).collect(Collectors.toSet());
    return switchedOn
        && facts.plainSends().stream().noneMatch(send -> sends.contains(send.site()))
        && (span.syntax().begins(span.call()) || isBegunElsewhere.test(span));
  }

  @Override
  public void add(Effect effect) {
    // The send of a vendor's producer looks like the call of an unknown client.
    if (span.sends().noneMatch(send -> send.site().equals(effect.site()))) {
      effects.add(effect);
    }
  }

  /** Returns the consumers in whose poll loops it runs without a producer that is followed. */
  Set<ClientFact> consumers() {
    return stands() ? consumers : Set.of();
  }

  /**
   * Returns the transaction to report, if the span needs one. {@code unreached} says why it did not
   * run.
   */
  Optional<EvidentTransaction> result(
      boolean leftOpen, Supplier<EvidentTransaction.Reach> unreached) {
    boolean needed = lost && stands();
    if (span.kind() != Span.Kind.AFTER_BEGIN && !needed) {
      return Optional.empty();
    }
    EvidentTransaction.Reach reach =
        switchedOn ? EvidentTransaction.Reach.RUN : EvidentTransaction.Reach.SWITCHED_OFF;
    return Optional.of(
        new EvidentTransaction(
            span.call().site(),
            span.kind() == Span.Kind.BESIDE_SEND,
            leftOpen,
            span.method().part(span.call()).callsNamesake()
                ? leftOpen || span.statements().isEmpty()
                : leftOpen && !span.syntax().begins(span.call()),
            execution < 0 ? unreached.get() : reach,
            span.sends()
                .filter(send -> needed && !send.name().equals(ProducerSyntax.SEND_OFFSETS))
                .map(Expression::site)
                .toList(),
            facts.flows().withGuards(List.copyOf(effects)).stream()
                .map(Effect.class::cast)
                .toList()));
  }
}
