package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.config.microprofile.ConfigProperty;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.ContainerFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Numerals;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One call of a listener with the records of a Kafka channel, and what is seen during it. */
public final class ListenerRun implements Frame.EnclosingScope {

  static final String FAILURE_STRATEGY = "failure-strategy";
  static final String DEAD_LETTERS = "dead-letter-queue.topic";

  private final Channel channel;
  private final Signature signature;
  private final PipelineFact pipeline;
  private final Trace trace;
  private final List<OffsetTransaction> offsetTransactions = new ArrayList<>();
  private final Set<TracedStep> chainedSends = new LinkedHashSet<>();
  private final Set<TracedStep> transactionalSends = new LinkedHashSet<>();
  private final Map<TracedStep, Optional<Claim.Confirmation>> confirmations = new LinkedHashMap<>();
  private final Set<ScopeFact> awaitedTransactions = new HashSet<>();
  private Optional<Site> unseenCommand = Optional.empty();
  private boolean passesMessageOn;
  private boolean hasAcknowledgmentCallback;
  private final Set<Integer> droppedSends = new HashSet<>();

  /**
   * A transaction that commits the offset of the record.
   *
   * @param once whether it runs at most once in a call of the listener, which waits for it
   */
  record OffsetTransaction(ScopeFact scope, boolean once) {}

  ListenerRun(Channel channel, Signature signature, PipelineFact pipeline, Trace trace) {
    this.channel = channel;
    this.signature = signature;
    this.pipeline = pipeline;
    this.trace = trace;
  }

  /** Returns the call that {@code frame} belongs to, on the listener's own thread. */
  public static Optional<ListenerRun> around(Frame frame) {
    return frame.scopes(ListenerRun.class).findFirst();
  }

  Channel channel() {
    return channel;
  }

  Signature signature() {
    return signature;
  }

  Trace trace() {
    return trace;
  }

  /** Returns the annotation that names the channel. */
  Site entry() {
    return pipeline.entry();
  }

  /** Returns what makes several calls of the listener overlap. */
  public Optional<Site> concurrency() {
    return signature
        .unordered(channel)
        .or(() ->
            channel
                .settings("concurrency")
                .filter(count ->
                    count.value().text().filter(text -> Numerals.exceeds(text, 1)).isPresent())
                .map(ConfigProperty::site)
                .findFirst());
  }

  /** Says that {@code transaction} commits the offset of the record. */
  public void commitsIn(ScopeFact transaction, Frame frame, boolean awaited) {
    pipeline.addTransaction(transaction, signature.takesBatches());
    offsetTransactions.add(new OffsetTransaction(transaction, awaited && frame.loops().isEmpty()));
  }

  /** Says that the listener sends in {@code transaction}, which does not commit its offset. */
  public void sendsIn(ScopeFact transaction, boolean awaited) {
    if (awaited) {
      awaitedTransactions.add(transaction);
    }
    pipeline.addOwnTransaction(transaction);
    pipeline.drivenBy(
        ContainerFact.committingOutside(
            "The transaction sends output for a consumed record but does not commit its offset.",
            "Set %s, take the Message, and call withTransactionAndAck(message, ...) instead"
                .formatted(channel.assignment(CommitStrategy.KEY, "ignore"))));
  }

  List<OffsetTransaction> offsetTransactions() {
    return List.copyOf(offsetTransactions);
  }

  boolean isTransactional() {
    return !offsetTransactions.isEmpty();
  }

  /** Says that a message with the acknowledgment of the incoming one is made or returned. */
  void markPassingMessageOn() {
    passesMessageOn = true;
  }

  boolean passesMessageOn() {
    return passesMessageOn;
  }

  /** Says that the outcome of {@code send} acknowledges or rejects the incoming message. */
  public void sendsMessageOn(TracedStep send) {
    markPassingMessageOn();
    chainedSends.add(send);
  }

  /** Says that {@code send} is made with the emitter of a transaction. */
  public void sendsInTransaction(TracedStep send) {
    transactionalSends.add(send);
  }

  /** Says how {@code send} is confirmed; nothing if that is not known. */
  void confirms(TracedStep send, Optional<Claim.Confirmation> confirmation) {
    confirmations.put(send, confirmation);
  }

  /** Returns the sends whose confirmation the trace does not show. */
  Map<TracedStep, Optional<Claim.Confirmation>> confirmations() {
    Map<TracedStep, Optional<Claim.Confirmation>> all = new LinkedHashMap<>(confirmations);
    if (signature.acknowledgment() == Signature.Acknowledgment.MANUAL) {
      // The first of several sends to complete acknowledges for all of them.
      boolean sole = chainedSends.size() == 1 && !trace.has(Operation.Basic.ACKNOWLEDGE);
      chainedSends.forEach(send ->
          all.put(
              send,
              Optional.of(Claim.Confirmation.AWAITED)
                  .filter(any -> sole && send.frame().loops().isEmpty())));
    }
    transactionalSends.forEach(send -> all.put(send, ofTransaction(send)));
    return all;
  }

  private Optional<Claim.Confirmation> ofTransaction(TracedStep send) {
    if (isInOffsetTransaction(send)) {
      return Optional.of(Claim.Confirmation.IN_TRANSACTION);
    }
    return Optional.of(Claim.Confirmation.AWAITED)
        .filter(
            any -> send.transactions().kafka().stream().anyMatch(awaitedTransactions::contains));
  }

  /** Returns whether {@code step} runs in a transaction that commits the offset, and no other. */
  boolean isInOffsetTransaction(TracedStep step) {
    return offsetTransactions.stream()
        .anyMatch(each -> step.transactions().kafka().equals(List.of(each.scope())));
  }

  /** Says that a message gets a function that learns the outcome of its send. */
  void markAcknowledgmentCallback() {
    hasAcknowledgmentCallback = true;
  }

  /** Says that a statement drops a value that derives from these steps. */
  void drops(Set<Integer> steps) {
    droppedSends.addAll(steps);
  }

  /** Returns whether the record is acknowledged when a future that the listener returns is done. */
  boolean awaitsResult() {
    return signature.acknowledgment() == Signature.Acknowledgment.POST_PROCESSING
        && signature.returnsFuture();
  }

  /** Returns whether the outcome of {@code send} may reach the result of the listener. */
  boolean mayReturnOutcomeOf(TracedStep send) {
    return hasAcknowledgmentCallback || !droppedSends.contains(send.id());
  }

  /** Returns whether some of its steps run on other threads. */
  boolean forks() {
    return trace.has(step -> !step.isSynchronous());
  }

  /** Returns the steps that change something outside the process, but for those after a failure. */
  Stream<TracedStep> work() {
    return trace.steps(step -> step.isWork() && !step.frame().handlesException());
  }

  /** Returns the setting that acknowledges the records that the listener rejects. */
  Optional<Site> droppingStrategy() {
    return channel
        .setting(FAILURE_STRATEGY, "ignore")
        .filter(any -> usesFailureStrategy())
        .map(ConfigProperty::site);
  }

  /**
   * Returns the strategy that acknowledges a record after its last retry. Unlike {@code
   * KafkaDeadLetterQueue}, {@code KafkaDelayedRetryTopic} has no default dead-letter topic.
   */
  Optional<Site> retriesWithoutDeadLetters() {
    return channel
        .settingWithout(FAILURE_STRATEGY, "delayed-retry-topic", DEAD_LETTERS)
        .map(ConfigProperty::site);
  }

  /** Returns whether the channel's failure strategy decides what becomes of a failed record. */
  boolean usesFailureStrategy() {
    return !isTransactional()
        && (signature.acknowledgment() == Signature.Acknowledgment.POST_PROCESSING
            || trace.has(Operation.Basic.REPOSITION));
  }

  void addUnseenCommand(Site call, Frame frame) {
    unseenCommand = unseenCommand.or(() -> Optional.of(inListener(call, frame)));
  }

  /** Returns the first call of the listener that has an effect, known or not, or leads to one. */
  Optional<Site> processing() {
    return work()
        .findFirst()
        .map(step -> inListener(step.site(), step.frame()))
        .or(() -> unseenCommand);
  }

  private static Site inListener(Site site, Frame frame) {
    return frame.path().isEmpty() ? site : frame.path().get(0).site();
  }
}
