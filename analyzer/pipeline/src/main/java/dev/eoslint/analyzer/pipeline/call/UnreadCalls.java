package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.SynchronizedTransactions;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Records the calls in transactions that were not followed, so that each gets an outcome. */
public final class UnreadCalls {
  private final FactCollector facts;
  private final UnseenCalls unseen;
  private final InProcessCalls inProcess;
  private final IdleCode idleCode;

  /** The calls in database transactions, where a later send may open a Kafka transaction. */
  private final Set<InDatabase> waiting = new LinkedHashSet<>();

  /**
   * The calls in topologies and tasks, which an abort repeats if their pipeline is transactional.
   */
  private final Map<Site, UnreadCall> outside = new HashMap<>();

  private final Set<MethodSymbol> followed = new HashSet<>();

  private final Map<UnreadCall, List<MethodSymbol>> cleanups = new LinkedHashMap<>();
  private final Map<Site, List<MethodSymbol>> cleanupsOutside = new HashMap<>();

  private record InDatabase(UnreadCall call, List<TransactionBoundary> boundaries) {}

  public UnreadCalls(
      FactCollector facts, UnseenCalls unseen, Commands commands, IdleCode idleCode) {
    this.facts = facts;
    this.unseen = unseen;
    this.inProcess = new InProcessCalls(commands, idleCode);
    this.idleCode = idleCode;
  }

  /**
   * Records a call if it may have an effect in a transaction. A call inside a jar is judged where
   * the application enters it.
   */
  void add(UnfollowedCall call) {
    Frame frame = call.frame();
    boolean inTopology = frame.isIn(KafkaTransactions.Topology.class);
    if (call.site().library().isPresent()) {
      return;
    }
    Optional<List<MethodSymbol>> cleanup = cleanupOf(call);
    if (!inTopology && KafkaTransactions.surround(call.state(), frame)) {
      describe(call)
          .map(unread -> unread.in(KafkaTransactions.beginsAround(call.state(), frame)))
          .ifPresent(unread ->
              cleanup.ifPresentOrElse(
                  callees -> cleanups.put(unread, callees), () -> facts.see(unread)));
      return;
    }
    cleanup.ifPresent(callees -> cleanupsOutside.put(call.site(), callees));
    if (inTopology || frame.detachments() > 0) {
      describe(call)
          .ifPresent(unread ->
              outside.merge(call.site(), unread, (one, other) -> one.inProcess() ? other : one));
    }
    List<TransactionBoundary> boundaries = SynchronizedTransactions.boundariesAround(frame);
    if (!boundaries.isEmpty()) {
      describe(call).ifPresent(unread -> waiting.add(new InDatabase(unread, boundaries)));
    }
  }

  /** Notes the methods around {@code call}, if they run in a transaction. */
  void noteFollowed(Invocation call) {
    if (KafkaTransactions.surround(call)) {
      followed.addAll(call.frame().entered());
    }
  }

  /**
   * Returns the own method that a catch block calls past a limit and without record data, as it
   * does a shutdown. If that is followed in a transaction elsewhere, what it does has its rows from
   * there.
   */
  private static Optional<List<MethodSymbol>> cleanupOf(UnfollowedCall call) {
    if (call.reason() != UnfollowedCall.Reason.PAST_A_LIMIT
        || !call.frame().handlesException()
        || !Sources.ofAll(call.arguments(), call.state()).isEmpty()
        || call.arguments().stream()
            .anyMatch(each -> each.isDecided() || call.state().isCode(each))) {
      return Optional.empty();
    }
    return Syntax.expressionsAround(call.site(), call.frame()).stream()
        .filter(code -> code.site().equals(call.site()))
        .map(code -> Syntax.typed(code, call.frame()).ownCallees())
        .filter(callees -> !callees.isEmpty())
        .findFirst();
  }

  /** Records a function of unknown code that a library runs in a transaction, or as its task. */
  void addFunction(Invocation call) {
    Event.Obstacle obstacle = UnseenReasons.UNKNOWN_FUNCTION;
    add(
        call,
        "The function given to '%s' %s.".formatted(call.method(), obstacle.predicate()),
        obstacle.remedy());
  }

  /** Records that a transaction puts record data into a queue, which a retry does again. */
  void addQueue(Invocation call) {
    add(
        call,
        "A retry puts the record into this queue again, and what takes it from there was not followed.",
        "Do that work in the listener, or check that it is safe to repeat and suppress 'not-checked' here.");
  }

  private void add(Invocation call, String reason, String remedy) {
    if (call.site().library().isEmpty() && KafkaTransactions.surround(call)) {
      facts.see(
          new UnreadCall(
              call.site(),
              reason,
              remedy,
              /* inProcess= */ false,
              KafkaTransactions.beginsAround(call.state(), call.frame()),
              Optional.empty()));
    }
  }

  /**
   * Records a method that a transaction would call if its bean were selected. One that does no work
   * needs no review.
   */
  void addSwitchedOff(SwitchedOffCall call, Optional<MethodSymbol> method) {
    boolean matters = call.mayBeSelected() && method.filter(idleCode::isIdle).isEmpty();
    facts.see(new SwitchedOffCall(call.site(), call.name(), matters));
  }

  /** Records the calls whose transaction is only known once all pipelines have been analyzed. */
  public void finish() {
    cleanups.values().removeIf(followed::containsAll);
    cleanups.keySet().forEach(facts::see);
    cleanupsOutside.values().removeIf(callees -> !followed.containsAll(callees));
    outside.keySet().removeAll(cleanupsOutside.keySet());
    facts.flows().all().stream()
        .filter(flow ->
            flow.claims().stream().anyMatch(claim -> claim.fact() == Claim.Commit.IN_TRANSACTION))
        .forEach(flow ->
            Stream.concat(
                    flow.unseenWork().gaps().stream().flatMap(gap -> callOf(gap).stream()),
                    flow.grounds().gaps().stream()
                        .flatMap(gap -> Stream.ofNullable(outside.get(gap.site()))))
                .forEach(call -> facts.see(call.in(List.of(flow.entry())))));
    for (InDatabase each : waiting) {
      List<Site> begins = facts.synchronizedTransactions().beginsAmong(each.boundaries());
      if (!begins.isEmpty()) {
        facts.see(each.call().in(begins));
      }
    }
  }

  /**
   * Returns the call that a gap is about: one outside the transaction, or one whose handlers were
   * not followed.
   */
  private Optional<UnreadCall> callOf(Grounds.Gap gap) {
    return gap.kind() == Grounds.GapKind.ANALYSIS_LIMIT && gap.site().library().isEmpty()
        ? Optional.of(
            new UnreadCall(
                gap.site(),
                gap.reason(),
                gap.remedy(),
                /* inProcess= */ false,
                List.of(),
                Optional.empty()))
        : Optional.ofNullable(outside.get(gap.site()));
  }

  private Optional<UnreadCall> describe(UnfollowedCall call) {
    return unseen
        .describe(call, /* command= */ false)
        .filter(what ->
            what.risk() == Event.Risk.PAST_A_LIMIT
                || what.risk() == Event.Risk.HOLDS_CLIENT
                || what.risk().mayHaveEffect(Syntax.isDropped(call.site(), call.frame())))
        .map(what ->
            new UnreadCall(
                call.site(),
                "%s runs in a transaction, and %s."
                    .formatted(
                        what.isFunction() ? "This function" : "'" + what.call() + "'",
                        what.obstacle().predicate()),
                what.obstacle().remedy(),
                what.risk() != Event.Risk.HOLDS_CLIENT && inProcess.include(call),
                List.of(),
                call.type()
                    .filter(type -> type.symbol().isEmpty() && !type.isVariable())
                    .map(JavaType::name)
                    .filter(name -> !name.startsWith("java."))));
  }
}
