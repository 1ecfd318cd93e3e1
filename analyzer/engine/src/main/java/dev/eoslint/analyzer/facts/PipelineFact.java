package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The processing of the records of one consumer as it was seen in one execution. */
public final class PipelineFact implements Frame.Processing {

  private final Site entry;
  private final Optional<ClientFact> consumer;
  private final List<CallStep> path;
  private final Map<ScopeFact, Boolean> transactions = new LinkedHashMap<>();
  private final Set<ScopeFact> ownTransactions = new LinkedHashSet<>();
  private final Set<Action> actions = new LinkedHashSet<>();
  private Optional<ContainerFact> container = Optional.empty();
  private boolean presumed;
  private boolean outsideKafka;
  private boolean ofGroup;
  private Optional<Framework> runner = Optional.empty();

  /**
   * Creates a fact.
   *
   * @param entry the poll or the listener method
   * @param consumer who reads the records, if it is seen
   * @param path the calls that led to the entry
   */
  public PipelineFact(Site entry, Optional<ClientFact> consumer, List<CallStep> path) {
    this.entry = entry;
    this.consumer = consumer;
    this.path = List.copyOf(path);
  }

  public Site entry() {
    return entry;
  }

  public Optional<ClientFact> consumer() {
    return consumer;
  }

  public List<ScopeFact> transactions() {
    return List.copyOf(transactions.keySet());
  }

  /** Returns whether each time {@code transaction} takes all records of a poll. */
  public boolean takesWholePolls(ScopeFact transaction) {
    return transactions.getOrDefault(transaction, false);
  }

  /** Returns the transactions that code opens in the processing, and in which it sends. */
  public List<ScopeFact> ownTransactions() {
    return List.copyOf(ownTransactions);
  }

  /** Says that the processing sends in {@code transaction}, which its own code opens. */
  public void addOwnTransaction(ScopeFact transaction) {
    ownTransactions.add(transaction);
  }

  /** Returns the container that drives the processing, if it has no transaction manager. */
  public Optional<ContainerFact> container() {
    return container;
  }

  /** Says that {@code driver}, which has no transaction manager, drives the processing. */
  public void drivenBy(ContainerFact driver) {
    container = Optional.of(driver);
  }

  public List<Action> actions() {
    return List.copyOf(actions);
  }

  /**
   * Says that records are processed in {@code transaction}.
   *
   * @param wholePolls whether it takes all records of a poll, as far as is seen here
   */
  public void addTransaction(ScopeFact transaction, boolean wholePolls) {
    transactions.merge(transaction, wholePolls, Boolean::logicalAnd);
  }

  public boolean isPresumed() {
    return presumed;
  }

  /** Says that its transaction is only known to commit the offsets of some consumer. */
  public void markPresumed() {
    presumed = true;
  }

  /** Returns the framework of its consumer, or else the one that is said to run it. */
  public Optional<Framework> framework() {
    return consumer.map(ClientFact::framework).or(() -> runner);
  }

  /** Says which framework runs it, where no consumer tells. */
  public void runBy(Framework framework) {
    runner = Optional.of(framework);
  }

  public boolean isOfGroup() {
    return ofGroup;
  }

  /** Says that a framework reads its records as a member of a consumer group. */
  public void markOfGroup() {
    ofGroup = true;
  }

  public boolean isOutsideKafka() {
    return outsideKafka;
  }

  /** Says that its records neither come from Kafka nor go there through its framework. */
  public void markOutsideKafka() {
    outsideKafka = true;
  }

  /** Adds something that the processing does outside of transactions, once. */
  public void add(Action action) {
    actions.add(action);
  }

  /** Returns the calls from the entry to code with the path {@code inner}. */
  public List<CallStep> pathFrom(List<CallStep> inner) {
    return Actions.pathBetween(path, inner);
  }

  /** Returns whether its container or its own code opens a transaction. */
  public boolean hasTransaction() {
    return !transactions().isEmpty() || !ownTransactions().isEmpty();
  }
}
