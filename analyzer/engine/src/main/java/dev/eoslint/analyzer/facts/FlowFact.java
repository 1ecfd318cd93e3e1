package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.DeadBranch;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.RetryContext;
import dev.eoslint.analyzer.model.Review;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.model.UsedGuess;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The builder of a {@link Flow}, such as one listener, poll loop or topology. A dialect records
 * what the framework does, for example when it commits offsets. The sends, effects and unresolved
 * calls of the flow's code are added once all code has been interpreted. A missing fact makes the
 * verdict {@code unknown}.
 *
 * <p>Code belongs to the flow if its frame has this object as a scope, or if it runs in the
 * execution for which {@link FlowFacts#listener} created the flow.
 */
public final class FlowFact implements Frame.Processing {

  private final Site entry;
  private final Flow.Origin origin;
  private Optional<ClientFact> consumer = Optional.empty();
  private final List<Value> inputs = new ArrayList<>();
  private final Set<Claim> claims = new LinkedHashSet<>();
  private final Set<Output> outputs = new LinkedHashSet<>();
  private final Set<Flow.SideEffect> effects = new LinkedHashSet<>();
  private final Set<Grounds> grounds = new LinkedHashSet<>();
  private final Set<Grounds> unseenWork = new LinkedHashSet<>();
  private Optional<Site> transactionPerRecord = Optional.empty();
  private final Set<Site> reached = new TreeSet<>();
  private final Set<Site> walked = new TreeSet<>();
  private final Set<Suspect> suspects = new LinkedHashSet<>();
  private final Set<DeadBranch> deadBranches = new LinkedHashSet<>();
  private final Set<UsedGuess> guesses = new LinkedHashSet<>();
  private final Set<FlowTrait> unsearched = EnumSet.noneOf(FlowTrait.class);
  private RetryContext retries = RetryContext.NONE;
  private FixContext fixContext = FixContext.NONE;
  private Optional<Flow.PlugIn> plugIn = Optional.empty();

  /** A {@link Flow.Output} whose producer has not been assembled into the model yet. */
  public record Output(
      Site site,
      Value topic,
      Optional<ClientFact> producer,
      Optional<Claim> confirmation,
      Grounds grounds) {}

  FlowFact(Site entry, Flow.Origin origin) {
    this.entry = entry;
    this.origin = origin;
  }

  public Site entry() {
    return entry;
  }

  public Flow.Origin origin() {
    return origin;
  }

  /**
   * Sets the flow's consumer. Its topics become inputs, and if the flow claims to be transactional,
   * its {@code enable.auto.commit} and {@code isolation.level} must support that claim.
   */
  public void readBy(ClientFact client) {
    consumer = Optional.of(client);
  }

  public Optional<ClientFact> consumer() {
    return consumer;
  }

  /** Adds an input topic that no consumer subscribes to, such as the source of a topology. */
  public void reads(Value topic) {
    inputs.add(topic);
  }

  /** Returns the consumer's topics, followed by those given to {@link #reads}. */
  public List<Value> inputs() {
    return Stream.concat(consumer.stream().flatMap(it -> it.ownTopics().stream()), inputs.stream())
        .toList();
  }

  /**
   * Records when offsets are committed, what happens to a failed record, or which records are read.
   *
   * @param text the sentence that explains this fact to the user
   */
  public void state(Claim.Fact fact, Site site, String text) {
    claims.add(new Claim(fact, site, text));
  }

  public List<Claim> claims() {
    return List.copyOf(claims);
  }

  /**
   * Adds a send whose outcome the framework decides. It takes precedence over a send that the
   * interpreter finds at the same site.
   *
   * @param producer the client whose {@code acks}, idempotence and transactional id are checked
   * @param text one sentence on how the send is confirmed
   */
  public void writes(
      Site site,
      Value topic,
      Optional<ClientFact> producer,
      Claim.Confirmation confirmation,
      String text) {
    writes(site, topic, producer, Optional.of(new Claim(confirmation, site, text)));
  }

  /** Adds a send. The confirmation is empty if the sources do not show one. */
  public void writes(
      Site site, Value topic, Optional<ClientFact> producer, Optional<Claim> confirmation) {
    add(new Output(site, topic, producer, confirmation, Grounds.NONE));
  }

  /** Adds a send with its own grounds, which do not apply to the flow's other sends. */
  public void add(Output output) {
    outputs.add(output);
  }

  public List<Output> outputs() {
    return List.copyOf(outputs);
  }

  /**
   * Adds a change outside Kafka, such as the write of a sink connector.
   *
   * @param own the grounds that apply to this effect and to no other
   */
  public void affects(Effect effect, Grounds own) {
    effects.add(new Flow.SideEffect(effect, own));
  }

  public List<Flow.SideEffect> effects() {
    return List.copyOf(effects);
  }

  /** Adds evidence, a weakness, an assumption or a gap that applies to every send and effect. */
  public void note(Grounds more) {
    grounds.add(more);
  }

  /**
   * Adds a gap: the sources do not show whether a record can be lost or duplicated.
   *
   * @param rules the rules whose finding at this site makes it unnecessary to list the gap
   */
  public void leavesOpen(Site site, String reason, String remedy, String... rules) {
    note(Grounds.open(Grounds.Doubt.LOSS_AND_DUPLICATE, site, reason, remedy).reportedBy(rules));
  }

  /**
   * Adds a gap: the sources do not show whether a record can be lost.
   *
   * @param rules the rules whose finding at this site makes it unnecessary to list the gap
   */
  public void leavesLossOpen(Site site, String reason, String remedy, String... rules) {
    note(Grounds.open(Grounds.Doubt.LOSS, site, reason, remedy).reportedBy(rules));
  }

  /** Adds an assumption, which is listed with the verdict but does not weaken it. */
  public void assumes(Site site, String text) {
    note(Grounds.assumed(site, text));
  }

  public Grounds grounds() {
    return Grounds.all(grounds.stream());
  }

  /**
   * Adds grounds about code that cannot be read, such as a call into a library without source. They
   * count for the flow's verdict, but not for those of its known sends and effects.
   */
  public void noteUnseenWork(Grounds more) {
    unseenWork.add(more);
  }

  public Grounds unseenWork() {
    return Grounds.all(unseenWork.stream());
  }

  /** Records that {@code begin} opens a transaction for each record rather than for each batch. */
  public void transactsPerRecord(Site begin) {
    transactionPerRecord = Optional.of(begin);
  }

  public Optional<Site> transactionPerRecord() {
    return transactionPerRecord;
  }

  /**
   * Marks the flow as a Kafka Connect configuration or task. The two are found separately, and are
   * matched by connector class when the modules are linked.
   */
  public void isPartOf(Flow.PlugIn part) {
    plugIn = Optional.of(part);
  }

  public Optional<Flow.PlugIn> plugIn() {
    return plugIn;
  }

  /** Adds a method or lambda that the flow runs, or a place that configures its clients. */
  public void reaches(Site code) {
    reached.add(code);
  }

  public List<Site> reached() {
    return List.copyOf(reached);
  }

  /** Adds a place that might lose or repeat a record, with the decision that was made on it. */
  public void decided(Suspect suspect) {
    suspects.add(suspect);
  }

  /** Records that the method or lambda at {@code code} has been scanned for suspects. */
  public void walked(Site code) {
    walked.add(code);
  }

  /** Records a branch with a send or an effect that never runs, given its condition's value. */
  public void skips(DeadBranch branch) {
    deadBranches.add(branch);
  }

  /**
   * Records a guess from a name, for {@code eoslint why}. Several flows can share one execution, so
   * a guess outside the code given to {@link #walked} is ignored.
   */
  public void guessed(UsedGuess guess) {
    if (walked.stream().anyMatch(code -> code.contains(guess.site()))) {
      guesses.add(guess);
    }
  }

  /**
   * Records that the search for losses and duplicates was skipped, because no selected rule needs
   * it for a flow with these traits.
   */
  public void markNotSearched(Set<FlowTrait> traits) {
    unsearched.addAll(traits);
  }

  public void retriesIn(RetryContext context) {
    retries = context;
  }

  public RetryContext retries() {
    return retries;
  }

  public void fixesIn(FixContext context) {
    fixContext = context;
  }

  public FixContext fixContext() {
    return fixContext;
  }

  public Review review() {
    return new Review(
        List.copyOf(walked),
        suspects.stream().sorted(Comparator.comparing(Suspect::site)).toList(),
        List.copyOf(deadBranches),
        guesses.stream()
            .sorted(Comparator.comparing(UsedGuess::site).thenComparing(UsedGuess::id))
            .toList(),
        unsearched);
  }
}
