package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** {@code new KafkaProducer}: configuration, identity, and others with the same identity. */
public record ProducerCreation(FactCollector facts) {

  /** Attribute of a producer: the outermost call on the way to its creation. */
  private static final String STARTER = "starter";

  /** Attribute of a producer: on which thread it was created. */
  public static final String DETACHMENTS = "detachments";

  /** Attribute of a producer: the outermost loop in which it was created. */
  public static final String LOOP = "loop";

  /**
   * Attribute of a producer: the one earlier producer with its id, as text, which does not keep
   * that one in use.
   */
  private static final String TWIN = "twin";

  private static final String TRANSACTIONAL_ID = "transactional.id";
  private static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
  private static final String SERVERS = LibraryObject.MADE_WITH + "servers";
  private static final String IDENTITY = LibraryObject.MADE_WITH + "transactional id";

  public AbstractValue create(Invocation invocation) {
    State state = invocation.state();
    ClientConfig config = ConfigView.of(ClientRole.PRODUCER, invocation);
    ClientFact fact = facts.newClient(invocation, config);
    Optional<Setting> id = config.lastSetting(TRANSACTIONAL_ID);
    Optional<Value> servers = config.lastSetting(BOOTSTRAP_SERVERS).map(Setting::value);
    Map<String, AbstractValue> attributes = surroundings(invocation);
    id.ifPresent(setting -> attributes.put(IDENTITY, AbstractValue.of(setting.value())));
    servers.ifPresent(value -> attributes.put(SERVERS, AbstractValue.of(value)));
    id.ifPresent(fact::addIdentity);
    LibraryObject made =
        new LibraryObject(
            JavaType.library(KafkaTypes.KAFKA_PRODUCER),
            Optional.of(invocation.site()),
            attributes);
    Optional<Integer> memoized = memoized(made, invocation);
    fact.setCopies(memoized.isPresent() ? new Copies.One() : copies(id, servers, invocation));
    id.map(setting -> sameIdProducers(setting.value(), servers, state))
        .filter(sameIdProducers ->
            sameIdProducers.size() == 1 && !invocation.frame().repeatedElsewhere())
        .map(sameIdProducers ->
            AbstractValue.known(sameIdProducers.iterator().next().toString(), invocation.site()))
        .ifPresent(sameId -> attributes.put(TWIN, sameId));
    int object =
        memoized.orElseGet(() -> invocation.newObject(KafkaTypes.KAFKA_PRODUCER, attributes).id());
    state.setStatus(object, new ProducerTypestate.Created(invocation.site(), false));
    Witnesses.establish(object, state, invocation.frame());
    facts.addProducer(object, fact);
    facts.createdIn(object, invocation.frame());
    return new AbstractValue.Reference(object);
  }

  /**
   * Returns the producer that this code has made and stored before, if a test of the program's own
   * state stands between. Whether that is a null check, a flag or a cache, the code runs again only
   * on paths where the first producer does not exist, so both are one object.
   */
  private static Optional<Integer> memoized(LibraryObject made, Invocation creation) {
    State state = creation.state();
    return state.protocol().idsOf(ProducerTypestate.class).stream()
        .filter(id -> state.object(id, LibraryObject.class).filter(made::isMadeLike).isPresent())
        .filter(id -> state.isReferenced(id))
        .filter(id ->
            state.statuses(id).stream()
                .filter(status -> !(status instanceof ProducerTypestate.Closed))
                .anyMatch(status -> Sightings.before(creation, id).of(status).guarded()))
        .findFirst();
  }

  /** Returns the attributes that say in which loop, call and thread a producer is obtained. */
  public static Map<String, AbstractValue> surroundings(Invocation invocation) {
    Map<String, AbstractValue> attributes = new LinkedHashMap<>();
    invocation.frame().loops().stream()
        .findFirst()
        .ifPresent(loop -> attributes.put(LOOP, AbstractValue.known(loop.toString(), loop)));
    firstCall(invocation.frame())
        .ifPresent(first -> attributes.put(STARTER, AbstractValue.known(first.toString(), first)));
    attributes.put(
        DETACHMENTS,
        AbstractValue.known(String.valueOf(invocation.frame().detachments()), invocation.site()));
    return attributes;
  }

  /** A twin that was dropped before its {@code initTransactions} holds no epoch, and never will. */
  public void initializes(int producer, State state) {
    boolean replaced =
        state
            .attribute(producer, TWIN)
            .flatMap(AbstractValue::text)
            .map(Integer::valueOf)
            .filter(sameId -> isUnused(sameId, state) && !state.isReferenced(sameId))
            .isPresent();
    if (replaced) {
      facts.client(producer).ifPresent(ClientFact::markAlone);
    }
  }

  private static boolean isUnused(int producer, State state) {
    Set<Typestate> statuses = state.statuses(producer);
    return !statuses.isEmpty()
        && statuses.stream()
            .allMatch(status ->
                status instanceof ProducerTypestate.Created created && !created.perhapsUsed());
  }

  /** Returns whether the producer is seen to be created before the thread that makes this call. */
  public static boolean isBeforeThread(int producer, Invocation invocation) {
    return threadOf(producer, invocation.state())
        .filter(thread -> thread < invocation.frame().detachments())
        .isPresent();
  }

  /**
   * Returns on which thread the producer is seen to be created: how many were started around it.
   */
  public static Optional<Integer> threadOf(int producer, State state) {
    return state
        .attribute(producer, DETACHMENTS)
        .flatMap(AbstractValue::text)
        .map(Integer::valueOf);
  }

  /**
   * Looks for a producer with the same known id that is certainly still open. After one was closed
   * the new one takes its place: the others that the state holds come from other ways here.
   */
  private static Copies copies(
      Optional<Setting> id, Optional<Value> servers, Invocation invocation) {
    Optional<Value> value = id.map(Setting::value).filter(Value::isConstantInProcess);
    if (value.isEmpty()) {
      return new Copies.One();
    } else if (invocation.frame().repeatedElsewhere()) {
      List<Site> loops = invocation.frame().loops();
      return new Copies.Several(
          loops.get(0),
          "several threads each create one",
          SameIdProducers.runsAtOnce(invocation) ? Proof.COMPLETE : Proof.UNKNOWN_THREADS);
    }
    Set<Integer> sameIdProducers = sameIdProducers(value.get(), servers, invocation.state());
    boolean replaces =
        sameIdProducers.stream()
            .anyMatch(sameId ->
                isClosed(sameId, invocation.state()) || isStartedAgain(sameId, invocation));
    return replaces || sameIdProducers.isEmpty() || retriesLazyCreation(invocation)
        ? new Copies.One()
        : several(sameIdProducers.iterator().next(), invocation);
  }

  /** Returns the producers with the id of {@code producer} that are known to use its cluster. */
  static Set<Integer> sameIdProducersOf(int producer, State state) {
    Optional<Value> servers = state.attribute(producer, SERVERS).map(AbstractValue::asValue);
    Set<Integer> sameIdProducers =
        state
            .attribute(producer, IDENTITY)
            .map(id -> sameIdProducers(id.asValue(), servers, state))
            .orElseGet(TreeSet::new);
    sameIdProducers.removeIf(sameId -> !shareCluster(producer, sameId, state));
    return sameIdProducers;
  }

  /**
   * Two unknown addresses may differ, unless one loop makes both producers. A constant id has to
   * change either way.
   */
  private static boolean shareCluster(int one, int other, State state) {
    Optional<Value> here = state.attribute(one, SERVERS).map(AbstractValue::asValue);
    Optional<Value> there = state.attribute(other, SERVERS).map(AbstractValue::asValue);
    if (here.isEmpty() || there.isEmpty()) {
      return here.equals(there);
    }
    if (here.get().isConstantInProcess() || there.get().isConstantInProcess()) {
      return here.get().sameMeaning(there.get());
    }
    return (here.equals(there) && state.attribute(one, LOOP).isPresent())
        || state.attribute(one, IDENTITY).flatMap(AbstractValue::text).isPresent();
  }

  /** Returns the producers with the same identity, the eldest first. */
  private static Set<Integer> sameIdProducers(Value id, Optional<Value> servers, State state) {
    Set<Integer> sameIdProducers = new TreeSet<>();
    for (int other : state.objectsWithStatus()) {
      if (hasIdentity(other, id, state) && !isElsewhere(other, servers, state)) {
        sameIdProducers.add(other);
      }
    }
    return sameIdProducers;
  }

  /** A handler finds a lazy holder empty only if the first producer failed before it was stored. */
  private static boolean retriesLazyCreation(Invocation creation) {
    return creation.frame().handlesException()
        && LazyGetters.callsSinceFirstUse(creation.site(), creation.frame()).isPresent();
  }

  private static boolean isClosed(int object, State state) {
    return state.statuses(object).stream().anyMatch(ProducerTypestate.Closed.class::isInstance);
  }

  /**
   * Returns whether the producer is there because the method that runs now was taken to have
   * started the object that holds it before.
   */
  private static boolean isStartedAgain(int object, Invocation invocation) {
    Frame frame = invocation.frame();
    return invocation
        .state()
        .attribute(object, STARTER)
        .flatMap(AbstractValue::text)
        .filter(starter -> !firstCall(frame).map(Site::toString).equals(Optional.of(starter)))
        .filter(starter ->
            frame.entered().stream()
                .filter(method -> !method.declaration().isConstructor())
                .anyMatch(method -> method.declaration().nameSite().toString().equals(starter)))
        .isPresent();
  }

  private static Optional<Site> firstCall(Frame frame) {
    return frame.path().stream().map(CallStep::site).findFirst();
  }

  private static boolean hasIdentity(int object, Value id, State state) {
    return state
        .attribute(object, IDENTITY)
        .filter(other -> other.asValue().sameMeaning(id))
        .isPresent();
  }

  /** Ids of different clusters do not meet. */
  private static boolean isElsewhere(int object, Optional<Value> servers, State state) {
    Optional<String> here = servers.flatMap(Value::text);
    Optional<String> there = state.attribute(object, SERVERS).flatMap(AbstractValue::text);
    return here.isPresent() && there.isPresent() && !here.equals(there);
  }

  /** The proof is complete once {@link SameIdProducers} sees the earlier one used. */
  private static Copies several(int other, Invocation invocation) {
    Optional<Site> earlier =
        invocation.state().object(other, LibraryObject.class).flatMap(LibraryObject::creation);
    List<Site> loops = invocation.frame().loops();
    if (earlier.filter(invocation.site()::equals).isEmpty()) {
      return unproven(
          earlier.orElse(invocation.site()), "an earlier producer with the same id is still open");
    } else if (!loops.isEmpty()) {
      return unproven(
          loops.get(loops.size() - 1),
          "a loop creates the producer again while the earlier ones stay open");
    }
    List<CallStep> path = invocation.frame().path();
    return unproven(
        path.isEmpty() ? invocation.site() : path.get(path.size() - 1).site(),
        "a second call creates the producer again while the earlier one stays open");
  }

  private static Copies unproven(Site site, String explanation) {
    return new Copies.Several(site, explanation, Proof.UNKNOWN_LIFETIME);
  }
}
