package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One client as it was seen in one execution; what is learnt of it later is added. */
public final class ClientFact {

  private final Site creation;
  private final Framework framework;
  private final List<CallStep> path;
  private final Set<String> programs = new TreeSet<>();
  private List<ClientConfig> configs;
  private final List<TransactionalIdentity> identities = new ArrayList<>();
  private final List<Value> topics = new ArrayList<>();
  private final Set<String> topicNames = new TreeSet<>();
  private final Set<String> topicPatterns = new TreeSet<>();
  private final List<Value> absorbedTopics = new ArrayList<>();
  private Copies copies = new Copies.One();
  private Optional<String> bean = Optional.empty();
  private Optional<List<CallStep>> firstUse = Optional.empty();
  private boolean identityAssumed;
  private boolean shortLived;
  private boolean readsRecords;
  private boolean queriesBrokers;
  private boolean subscribes;
  private boolean keepsPositions;
  private boolean closedByAnotherThread;

  /**
   * Creates a fact.
   *
   * @param creation where the client is created
   * @param path the calls that led there
   * @param program the main class that the execution started from
   * @param configs its configuration, once for each profile
   */
  public ClientFact(
      Site creation,
      Framework framework,
      List<CallStep> path,
      Optional<String> program,
      List<ClientConfig> configs) {
    this.creation = creation;
    this.framework = framework;
    this.path = List.copyOf(path);
    program.ifPresent(programs::add);
    this.configs = List.copyOf(configs);
  }

  /** Creates the fact of a client that a framework builds from configuration. */
  public ClientFact(Site creation, Framework framework, List<ClientConfig> configs) {
    this(creation, framework, List.of(), Optional.empty(), configs);
  }

  public Site creation() {
    return creation;
  }

  public Framework framework() {
    return framework;
  }

  /** Says that it is made once, by {@code calls}, for whichever code asks for it first. */
  void markMadeOnFirstUse(List<CallStep> calls) {
    firstUse = Optional.of(List.copyOf(calls));
  }

  /** Returns whether {@code other}, which the same code has created, is the same object. */
  public boolean isSameObject(ClientFact other) {
    return path.equals(other.path) || isMadeBy(other.path) || other.isMadeBy(path);
  }

  private boolean isMadeBy(List<CallStep> calls) {
    return firstUse
        .filter(own -> own.size() <= calls.size())
        .filter(own -> calls.subList(calls.size() - own.size(), calls.size()).equals(own))
        .isPresent();
  }

  public List<CallStep> path() {
    return path;
  }

  /** Returns the main classes that it was reached from. */
  public Set<String> programs() {
    return Set.copyOf(programs);
  }

  /** Says that it is created in the programs of these main classes. */
  public void belongsToPrograms(List<String> mainClasses) {
    programs.addAll(mainClasses);
  }

  public List<ClientConfig> configs() {
    return configs;
  }

  /** Returns the setting of {@code key} that takes effect, for each profile that has one. */
  public Stream<Setting> settings(String key) {
    return configs.stream().flatMap(config -> config.lastSetting(key).stream());
  }

  /** Replaces the configuration, when later calls may change what the client was created with. */
  public void configure(List<ClientConfig> newConfigs) {
    configs = List.copyOf(newConfigs);
  }

  public List<TransactionalIdentity> identities() {
    return List.copyOf(identities);
  }

  /** Adds an identity that the producer can have. */
  public void addIdentity(TransactionalIdentity identity) {
    if (!identities.contains(identity)) {
      identities.add(identity);
    }
  }

  /** Adds the identity that a setting of {@code transactional.id} gives. */
  public void addIdentity(Setting id) {
    addIdentity(new TransactionalIdentity(id.value(), id.site(), false));
  }

  /** Says that only a name suggests that the producer has a transactional id. */
  public void assumeIdentity() {
    identityAssumed = true;
    addIdentity(new TransactionalIdentity(Value.unknown(creation), creation, true));
  }

  public boolean isIdentityAssumed() {
    return identityAssumed;
  }

  /** Replaces all identities. */
  public void replaceIdentities(List<TransactionalIdentity> replacements) {
    identities.clear();
    replacements.forEach(this::addIdentity);
  }

  public List<Value> topics() {
    return Stream.concat(topics.stream(), absorbedTopics.stream()).toList();
  }

  /** Returns its topics in this execution, without those of listeners that share its factory. */
  public List<Value> ownTopics() {
    return List.copyOf(topics);
  }

  /** Adds a topic that the client reads. */
  public void addTopic(Value topic) {
    if (topic instanceof Value.Known name
        ? topicNames.add(name.literal())
        : topics.stream().noneMatch(known -> known.sameMeaning(topic))) {
      topics.add(topic);
    }
  }

  /** Returns the regular expressions that it subscribes to, sorted. */
  public List<String> topicPatterns() {
    return List.copyOf(topicPatterns);
  }

  public void addTopicPattern(Value pattern) {
    pattern.textByDefault().ifPresent(topicPatterns::add);
  }

  public Copies copies() {
    return copies;
  }

  /** Says how many of it live at the same time; the best proof of several is kept. */
  public void setCopies(Copies seen) {
    if (!(copies instanceof Copies.Several known)
        || (seen instanceof Copies.Several other && other.proof().compareTo(known.proof()) < 0)) {
      copies = seen;
    }
  }

  /** Says that the other client that seemed to live beside it is used while it lives. */
  public void proveCopies() {
    if (copies instanceof Copies.Several seen) {
      copies = new Copies.Several(seen.site(), seen.explanation(), Proof.COMPLETE);
    }
  }

  /** Says that the other client that seemed to live beside it has turned out to be unused. */
  public void markAlone() {
    copies = new Copies.One();
  }

  /** Says which bean of a framework it is or belongs to. */
  public void belongsToBean(String name) {
    bean = Optional.of(name);
  }

  public boolean shortLived() {
    return shortLived;
  }

  /** Says that the method that creates it also closes it. */
  public void markShortLived() {
    shortLived = true;
  }

  public boolean readsRecords() {
    return readsRecords;
  }

  /** Says that it reads records. */
  public void markReading() {
    readsRecords = true;
  }

  public boolean queriesBrokers() {
    return queriesBrokers;
  }

  /** Says that it asks for offsets or metadata, as a probe of the lag does. */
  public void markQuerying() {
    queriesBrokers = true;
  }

  public boolean subscribes() {
    return subscribes;
  }

  /** Says that it subscribes. */
  public void markSubscribing() {
    subscribes = true;
  }

  public boolean keepsPositions() {
    return keepsPositions;
  }

  /** Says that the code sets its positions. */
  public void markKeepingPositions() {
    keepsPositions = true;
  }

  public boolean closedByAnotherThread() {
    return closedByAnotherThread;
  }

  /** Says that a task or shutdown hook closes it, and not the code that creates it. */
  public void markClosedByAnotherThread() {
    closedByAnotherThread = true;
  }

  /** Returns whether both are the same client with the same configuration, seen twice. */
  boolean sameAs(ClientFact other) {
    return creation.equals(other.creation)
        && configs.equals(other.configs)
        && identities.equals(other.identities);
  }

  /** Returns whether both are one client, although each execution has its own fact of it. */
  public boolean isSameClient(ClientFact other) {
    return creation.equals(other.creation)
        && bean.equals(other.bean)
        && identities.equals(other.identities);
  }

  /** Returns whether every configuration is complete. */
  public boolean isComplete() {
    return configs.stream().allMatch(ClientConfig::complete);
  }

  /** Beans with conditions may exclude each other, and those of two applications never meet. */
  private boolean livesBeside(ClientFact other) {
    return !(copies instanceof Copies.Unclear)
        && !(other.copies instanceof Copies.Unclear)
        && (programs.isEmpty()
            || other.programs.isEmpty()
            || !Collections.disjoint(programs, other.programs));
  }

  /** Takes over what another fact of the same client showed. */
  void absorb(ClientFact other) {
    if (bean.isPresent()
        && other.bean.isPresent()
        && !bean.equals(other.bean)
        && livesBeside(other)) {
      setCopies(
          new Copies.Several(
              creation,
              "the beans '%s' and '%s' are built by the same code"
                  .formatted(bean.get(), other.bean.get())));
    }
    setCopies(other.copies);
    shortLived |= other.shortLived;
    readsRecords |= other.readsRecords;
    queriesBrokers |= other.queriesBrokers;
    subscribes |= other.subscribes;
    keepsPositions |= other.keepsPositions;
    closedByAnotherThread |= other.closedByAnotherThread;
    for (Value topic : other.topics()) {
      if (topics().stream().noneMatch(topic::sameMeaning)) {
        absorbedTopics.add(topic);
      }
    }
    topicPatterns.addAll(other.topicPatterns);
    programs.addAll(other.programs);
  }
}
