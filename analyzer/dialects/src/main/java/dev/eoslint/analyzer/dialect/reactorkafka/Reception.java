package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.reactor.ChainObserver;
import dev.eoslint.analyzer.dialect.reactor.ElementContext;
import dev.eoslint.analyzer.dialect.reactor.Publisher;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One subscription to a receiver, and what its chain is seen to do with the records. */
final class Reception implements ChainObserver {

  /** Who acknowledges the records, and when. */
  enum Mode {
    /** The application, with {@code ReceiverOffset}. */
    MANUAL,
    /** The receiver, when it has emitted the records of a poll. */
    AUTO,
    /** The receiver, before it emits a record. */
    AT_MOST_ONCE,
    /** The receiver, in a transaction that it begins for each poll. */
    EXACTLY_ONCE
  }

  /**
   * The receiver and the call that returns its records.
   *
   * @param consumer empty if the receiver comes from code outside the sources
   * @param defersCommits whether {@code maxDeferredCommits} may be set
   * @param complete whether the whole chain is seen, up to its subscriber
   */
  record Source(
      Site site,
      Mode mode,
      Optional<ClientFact> consumer,
      boolean defersCommits,
      boolean complete,
      Frame subscriber) {}

  /** A call that acknowledges or commits the offset of a record. */
  record Acknowledgment(TracedStep step, Frame frame, ElementContext context) {}

  /**
   * A send for a record.
   *
   * @param transaction the innermost transaction, if it is one of the sender
   * @param reportsFailure whether a failed send is known to fail the chain
   * @param merged whether the records of the receiver all go through one call of the sender
   */
  record Output(
      TracedStep step,
      Optional<ClientFact> producer,
      Optional<ScopeFact> transaction,
      Optional<Boolean> reportsFailure,
      boolean merged) {}

  final Source source;
  final PipelineFact pipeline;
  final FlowFact flow;
  final Trace trace;

  final List<Acknowledgment> acknowledgments = new ArrayList<>();
  final List<Output> outputs = new ArrayList<>();
  final Map<Site, ErrorHandler> handlers = new LinkedHashMap<>();
  final Map<Site, ChainWork> awaited = new LinkedHashMap<>();
  final Set<Site> forks = new LinkedHashSet<>();
  final Set<Site> tasks = new LinkedHashSet<>();
  final Set<Site> resuming = new LinkedHashSet<>();
  final Map<Site, String> unknownOperators = new LinkedHashMap<>();

  /**
   * The calls that commit a transaction, each with whether it only follows the success of one poll.
   */
  final Map<Site, Boolean> commits = new LinkedHashMap<>();

  /** The calls that abort a transaction, each with the innermost error handler around it. */
  final Map<Site, Site> aborts = new LinkedHashMap<>();

  /** The calls that abort a transaction although nothing has failed. */
  final Set<Site> deliberateAborts = new LinkedHashSet<>();

  /** The operators that hand the records to any number of subscribers. */
  final Map<Site, String> sharing = new LinkedHashMap<>();

  private boolean subscribed;

  Reception(Source source, PipelineFact pipeline, FlowFact flow, Trace trace) {
    this.source = source;
    this.pipeline = pipeline;
    this.flow = flow;
    this.trace = trace;
  }

  /** Returns the reception of the record that the code of {@code frame} handles. */
  static Optional<Reception> around(Frame frame) {
    return ElementContext.around(frame)
        .flatMap(ElementContext::observer)
        .filter(Reception.class::isInstance)
        .map(Reception.class::cast);
  }

  /** Returns the sends and effects for a record, without those that deal with its failure. */
  List<TracedStep> work() {
    return trace
        .steps(step ->
            step.isWork()
                && !step.frame().handlesException()
                && around(step.frame()).filter(this::equals).isPresent())
        .toList();
  }

  /** Returns whether the chain gives its records to a client whose code is not seen. */
  boolean hasUnseenWork() {
    return trace.events().stream()
        .filter(event -> around(event.frame()).equals(Optional.of(this)))
        .anyMatch(event -> event.what() instanceof Event.Unseen call && call.risk().isWork(true));
  }

  /**
   * Returns the subscription inside the chain that runs {@code step} and that nothing waits for.
   */
  Optional<Site> forkOf(TracedStep step) {
    Optional<Site> merge = ElementContext.around(step.frame()).flatMap(ElementContext::merge);
    return forks.stream()
        .filter(fork -> step.isWithin(fork) || merge.filter(fork::equals).isPresent())
        .findFirst();
  }

  @Override
  public int progress() {
    return (int) trace.steps(step -> true).count();
  }

  private ChainWork extent(Site code, int since) {
    return new ChainWork(
        code,
        trace
            .steps(step -> true)
            .skip(since)
            .map(TracedStep::id)
            .collect(Collectors.toUnmodifiableSet()));
  }

  @Override
  public void awaits(Site function, int since) {
    awaited.computeIfAbsent(function, site -> extent(site, since));
  }

  @Override
  public void forks(Site call) {
    forks.add(call);
  }

  @Override
  public void handles(Publisher operator, State state, int since) {
    handlers.computeIfAbsent(
        operator.site(), site -> ErrorHandler.of(operator, extent(site, since), state));
  }

  @Override
  public void isShared(Publisher operator) {
    sharing.putIfAbsent(operator.site(), operator.operator());
  }

  @Override
  public void isSubscribed() {
    subscribed = true;
  }

  /** Returns whether the chain is seen up to a subscriber. */
  boolean hasSubscriber() {
    return subscribed || source.complete();
  }

  @Override
  public void resumes(Publisher operator) {
    resuming.add(operator.site());
  }

  @Override
  public void passesUnknown(Publisher operator) {
    unknownOperators.putIfAbsent(operator.site(), operator.operator());
  }
}
