package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.CollectedBatch;
import dev.eoslint.analyzer.model.CountedCommit;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TimedCommit;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.model.WholeInput;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One transaction as it was seen in one execution. */
public final class ScopeFact implements Frame.WatchedScope {

  private final Site begin;
  private final TransactionScope.Kind kind;
  private final List<CallStep> path;
  private Optional<ClientFact> producer;
  private final Set<Action> actions = new LinkedHashSet<>();
  private final Set<TransactionEnd> ends = new LinkedHashSet<>();
  private final Set<Integer> consumers = new TreeSet<>();
  private boolean leftToCallback;
  private boolean committedInSameBranch;
  private boolean sendsOffsets;
  private boolean opensLast;
  private boolean begunLazily;
  private boolean begunForEachRecord;
  private boolean offByDefault;
  private final Set<Integer> offsetOwners = new TreeSet<>();
  private final Set<Integer> possibleConsumers = new TreeSet<>();
  private final Set<Site> sendingLoops = new LinkedHashSet<>();
  private List<Site> conditions = List.of();

  private final Set<Site> counts = new LinkedHashSet<>();
  private final Set<Wait> polls = new LinkedHashSet<>();

  private final Map<CollectedBatch, Set<Site>> collected = new LinkedHashMap<>();
  private final Set<Site> divided = new LinkedHashSet<>();
  private final Set<Ending> endings = EnumSet.noneOf(Ending.class);
  private OptionalInt clock = OptionalInt.empty();

  /** What a way to its end waits for. */
  public enum Ending {
    /** It is committed when a count, a size or a time has reached some limit. */
    AT_THRESHOLD,
    /** Some other condition than one on a count decides on a commit. */
    ON_CONDITION,
    /** Its input need not end for a commit that waits for no time. */
    BEFORE_TIME,
    /** It is committed or aborted without a count that has to be reached before. */
    WITHOUT_COUNT
  }

  /**
   * Creates a fact.
   *
   * @param begin what begins the transaction
   * @param path the calls that led to the begin
   * @param producer the producer that it belongs to, if it is seen
   */
  public ScopeFact(
      Site begin, TransactionScope.Kind kind, List<CallStep> path, Optional<ClientFact> producer) {
    this.begin = begin;
    this.kind = kind;
    this.path = List.copyOf(path);
    this.producer = producer;
  }

  public Site begin() {
    return begin;
  }

  public TransactionScope.Kind kind() {
    return kind;
  }

  /** Returns the calls that led to the begin. */
  public List<CallStep> path() {
    return path;
  }

  public Optional<ClientFact> producer() {
    return producer;
  }

  /** Returns what happens inside, but for loops that commit before they end. */
  public List<Action> actions() {
    Stream<Wait> waits = onlyCount().isPresent() ? polls.stream() : Stream.of();
    return Stream.of(actions.stream(), waits, sentBatches())
        .<Action>flatMap(each -> each)
        .filter(action -> !(opensLast && (action instanceof Wait || action instanceof WholeInput)))
        .filter(action -> !(action instanceof WholeInput && divided.contains(action.site())))
        .filter(action -> !(action instanceof CountedCommit && ends(Ending.ON_CONDITION)))
        .filter(action -> !(action instanceof TimedCommit && ends(Ending.BEFORE_TIME)))
        .toList();
  }

  /**
   * Says that it only opens when the code inside has returned. An abort repeats that code, but its
   * time does not count.
   */
  public void markOpeningLast() {
    opensLast = true;
  }

  /** Adds a poll that waits for more records while it is open. */
  public void addPoll(Wait poll) {
    polls.add(poll);
  }

  /** Says that code in {@code loops} commits it. */
  public void committedIn(List<Site> loops) {
    divided.addAll(loops);
  }

  /** Adds something that happens inside, once. */
  public void add(Action action) {
    actions.add(action);
  }

  /** Returns the ways in which it ends or is left open. */
  public List<TransactionEnd> ends() {
    return List.copyOf(ends);
  }

  /** Adds a way in which it ends. */
  public void endsWith(TransactionEnd end) {
    ends.add(end);
  }

  /** Returns the ids of the consumers whose records it processes, in the execution that saw it. */
  public Set<Integer> consumers() {
    return Set.copyOf(consumers);
  }

  /** Says that it processes records of the consumer {@code id}. */
  public void addConsumer(int id) {
    consumers.add(id);
  }

  /** Records that it commits offsets, which are shown to belong to the consumers {@code ids}. */
  public void addOffsetOwners(List<Integer> ids) {
    sendsOffsets = true;
    offsetOwners.addAll(ids);
  }

  /** Returns whether it commits offsets, but none of the consumer {@code id}. */
  boolean commitsOnlyForOthers(int id) {
    return sendsOffsets && !offsetOwners.contains(id);
  }

  /** Returns whether a send callback or another task commits or aborts it. */
  public boolean leftToCallback() {
    return leftToCallback;
  }

  /** Says that a send callback or another task commits or aborts it. */
  public void leaveToCallback() {
    leftToCallback = true;
  }

  /** Returns the ids of the consumers whose records are sent while it can be open. */
  public Set<Integer> possibleConsumers() {
    return Set.copyOf(possibleConsumers);
  }

  /** Says that data of the objects {@code ids} is sent while it can be open. */
  public void addPossibleConsumers(Set<Integer> ids) {
    possibleConsumers.addAll(ids);
  }

  /** Returns whether records are sent in it inside of {@code loop}. */
  public boolean sendsIn(Site loop) {
    return sendingLoops.contains(loop);
  }

  /** Says that records are sent in it inside of {@code loops}. */
  public void addSendingLoops(List<Site> loops) {
    sendingLoops.addAll(loops);
  }

  /** Returns the conditions that decide whether it begins. */
  public List<Site> conditions() {
    return conditions;
  }

  /** Says which conditions decide whether it begins. */
  public void begunUnder(List<Site> deciding) {
    conditions = List.copyOf(deciding);
  }

  /** Returns whether a flag skips the begin while a transaction is open. */
  public boolean isBegunLazily() {
    return begunLazily;
  }

  public void markBegunLazily() {
    begunLazily = true;
  }

  /** Returns whether a container runs it for each record of a poll before it polls again. */
  public boolean isBegunForEachRecord() {
    return begunForEachRecord;
  }

  public void markBegunForEachRecord() {
    begunForEachRecord = true;
  }

  /** Returns whether it only begins where the deployment changes the default of a flag. */
  public boolean isOffByDefault() {
    return offByDefault;
  }

  public void markOffByDefault() {
    offByDefault = true;
  }

  /** Says which conditions decide on a commit of it. */
  public void committedUnder(List<Site> deciding) {
    committedInSameBranch |= !conditions.isEmpty() && deciding.equals(conditions);
  }

  /** Returns whether its begin has conditions, and a commit has just the same. */
  public boolean isCommittedInSameBranch() {
    return committedInSameBranch;
  }

  public boolean ends(Ending way) {
    return endings.contains(way);
  }

  public void markEnding(Ending way) {
    endings.add(way);
  }

  /** Says that it is committed when {@code condition}, which asks for a count, holds. */
  public void markEndingAtCount(Site condition) {
    counts.add(condition);
  }

  /** Adds what was collected for it, which it sends in one of {@code loops} if it sends all. */
  public void addCollected(CollectedBatch batch, Set<Site> loops) {
    collected.put(batch, loops);
  }

  private Stream<CollectedBatch> sentBatches() {
    return collected.entrySet().stream()
        .filter(each ->
            each.getValue().stream().anyMatch(loop -> sendsIn(loop) && !divided.contains(loop)))
        .map(Map.Entry::getKey);
  }

  /** Returns the condition on a count without which only failures and a close end it. */
  public Optional<Site> onlyCount() {
    return ends(Ending.WITHOUT_COUNT) || counts.size() != 1
        ? Optional.empty()
        : counts.stream().findFirst();
  }

  /**
   * Says which object has a protocol state as soon as the broker counts the time of the
   * transaction.
   */
  public void timedBy(int timer) {
    clock = OptionalInt.of(timer);
  }

  /** Returns the object that has a protocol state as soon as the broker counts the time. */
  public OptionalInt clock() {
    return clock;
  }

  /** Returns the calls from the begin of this transaction to code with the path {@code inner}. */
  public List<CallStep> pathFrom(List<CallStep> inner) {
    return Actions.pathBetween(path, inner);
  }

  boolean sameAs(ScopeFact other) {
    return begin.equals(other.begin) && kind == other.kind && path.equals(other.path);
  }

  void absorb(ScopeFact other) {
    other.actions.forEach(this::add);
    ends.addAll(other.ends);
    leftToCallback |= other.leftToCallback;
    counts.addAll(other.counts);
    polls.addAll(other.polls);
    endings.addAll(other.endings);
    collected.putAll(other.collected);
    sendingLoops.addAll(other.sendingLoops);
    divided.addAll(other.divided);
    if (producer.isEmpty()) {
      producer = other.producer;
    }
  }
}
