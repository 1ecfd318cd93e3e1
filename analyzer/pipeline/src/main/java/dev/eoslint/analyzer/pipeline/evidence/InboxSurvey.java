package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.program.AroundAdvice.Propagation;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.DatabaseBeans;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.InboxCall;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds where a Spring listener would call an inbox class, and whether that would cover its writes.
 *
 * @param work the sends and effects of the listener
 * @param access its first access to the database, or else its first work
 */
record InboxSurvey(FlowCode code, EventIds ids, List<Event> work, Event access) {
  private static final Set<String> OWN_CONNECTION =
      Set.of("getConnection", "createEntityManager", "openSession");

  Optional<InboxCall> find(StoreSetup stores) {
    List<String> databases = writes().flatMap(this::databasesOf).distinct().toList();
    Optional<DatabaseBeans> database =
        databases.stream()
            .flatMap(each -> Stream.ofNullable(meanings().databases().get(each)))
            .findFirst()
            .or(
                () ->
                    meanings().databases().values().stream()
                        .filter(DatabaseBeans::primary)
                        .findAny());
    return stores
        .inboxFor(ids.entry().owner(), database)
        .map(type -> callOf(type, isOneDatabase(databases, database)));
  }

  private InboxCall callOf(InboxClass type, Answer oneDatabase) {
    Site place = placeIn(ids.entry(), wayTo(access));
    boolean dropsDuplicates = !fieldFor(type, ids.entry()).exists() && dropsDuplicateSends();
    InboxCall.Id inEntry =
        dropsDuplicates ? ids.withPosition(ids.forInbox(place)) : ids.forInbox(place);
    MethodSymbol host =
        access.frame().entered().stream()
            .filter(method -> !inEntry.batch() && !dropsDuplicates && holdsAllWork(method))
            .filter(method -> isBean(method) && ids.inCallee(method, place).isPresent())
            .reduce((outer, inner) -> inner)
            .orElse(ids.entry());
    Optional<MethodSymbol> apart =
        writes().flatMap(write -> leaves(write, host).stream()).findFirst();
    return new InboxCall(
        type,
        host.displayName(),
        fieldFor(type, host),
        host.equals(ids.entry())
            ? inEntry
            : new InboxCall.Id(
                ids.inCallee(host, place), Optional.empty(), false, Optional.empty()),
        EventIds.freeName("outcome", host),
        sendsMayDependOnDatabase(),
        transactionsAround(access).anyMatch(layer -> !isInside(layer, host)),
        sendersCalledBy(host),
        apart.map(MethodSymbol::displayName),
        List.of(
            Precondition.WORK_ON_LISTENER_THREAD.is(isOnListenerThread()),
            Precondition.WRITES_JOIN_TRANSACTION.holdsIf(apart.isEmpty()),
            Precondition.WRITES_TO_ONE_DATABASE.is(oneDatabase)),
        waysToDatabase().flatMap(way -> lastInProject(way).stream()).distinct().sorted().toList());
  }

  /**
   * Returns whether the listener sends, and has a duplicate check of its own. That check has to go
   * on deciding about an event that is published twice, for which the inbox would send again.
   */
  private boolean dropsDuplicateSends() {
    return sends().findAny().isPresent()
        && relational().map(InboxSurvey::effectOf).anyMatch(Effect::hasDuplicateCheck);
  }

  /** Returns the database of a write. A changed entity belongs to one that the listener asks. */
  private Stream<String> databasesOf(Event write) {
    Place place = placeOf(write);
    if (meanings().writeAt(place).filter(Step.Write::bySetter).isEmpty()) {
      return Stream.of(meanings().databaseAt(place));
    }
    return meanings()
        .accesses()
        .filter(
            lookup -> passes(wayTo(lookup), ids.entry()) && meanings().checkAt(lookup).isPresent())
        .map(meanings()::databaseAt)
        .sorted();
  }

  private CallMeanings meanings() {
    return code.trace().meanings();
  }

  /** Returns the calls that write to a relational database, and that a retry may not repeat. */
  private Stream<Event> writes() {
    return relational()
        .filter(
            event ->
                effectOf(event).repetition() != Effect.Repetition.READS_ONLY
                    && effectOf(event).repetition() != Effect.Repetition.SAME_END_STATE);
  }

  private Stream<Event> relational() {
    return work.stream()
        .filter(
            event ->
                Accesses.effectOf(event)
                    .filter(effect -> effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE)
                    .isPresent());
  }

  private static Effect effectOf(Event access) {
    return Accesses.effectOf(access).orElseThrow();
  }

  private Stream<Event> sends() {
    return work.stream().filter(Event::isSend);
  }

  /**
   * Returns the calls that lead to each access, also to a lookup and to a change that dirty
   * checking writes, which make no event.
   */
  private Stream<List<Site>> waysToDatabase() {
    return Stream.concat(
        relational().map(InboxSurvey::wayTo),
        waysTo(
            place ->
                Stream.concat(
                        meanings().writeAt(place).map(Step.Write::store).stream(),
                        meanings().checkAt(place).map(Step.Check::store).stream())
                    .anyMatch(
                        store -> store.startsWith(FailureDomain.RELATIONAL_DATABASE.name()))));
  }

  /** Returns the calls that lead from the listener to each of these accesses of a store. */
  private Stream<List<Site>> waysTo(Predicate<Place> wanted) {
    return meanings()
        .accesses()
        .filter(wanted)
        .map(InboxSurvey::wayTo)
        .filter(way -> passes(way, ids.entry()));
  }

  private static List<Site> wayTo(Event event) {
    return FixSurvey.wayTo(event).toList();
  }

  private static List<Site> wayTo(Place place) {
    return Stream.concat(place.path().stream().map(CallStep::site), Stream.of(place.site()))
        .toList();
  }

  private static Optional<Site> lastInProject(List<Site> way) {
    return way.stream().filter(call -> call.library().isEmpty()).reduce((outer, inner) -> inner);
  }

  private static Place placeOf(Event event) {
    return Place.of(event.site(), event.frame());
  }

  private static boolean passes(List<Site> way, MethodSymbol method) {
    return way.stream().anyMatch(method.declaration().site()::contains);
  }

  private static Site placeIn(MethodSymbol method, List<Site> way) {
    return way.stream().filter(method.declaration().site()::contains).findFirst().orElseThrow();
  }

  /**
   * Returns whether a method holds all writes and sends, so that it can part them. Without a send,
   * the listener is the simpler place.
   */
  private boolean holdsAllWork(MethodSymbol method) {
    return sends().findAny().isPresent()
        && Stream.concat(waysToDatabase(), sends().map(InboxSurvey::wayTo))
            .allMatch(way -> passes(way, method));
  }

  private boolean isBean(MethodSymbol method) {
    return !method.declaration().isStatic()
        && method.declaration().site().library().isEmpty()
        && (method.owner().equals(ids.entry().owner())
            || Stream.of("Service", "Component")
                .anyMatch(name -> method.owner().declaration().annotation(name).isPresent()));
  }

  private InboxCall.Field fieldFor(InboxClass type, MethodSymbol host) {
    return host.owner().declaration().fields().stream()
        .filter(field -> host.owner().resolve(field.type()).simpleName().equals(type.name()))
        .findFirst()
        .map(field -> new InboxCall.Field(field.name(), /* exists= */ true))
        .orElseGet(
            () -> new InboxCall.Field(EventIds.freeName("inbox", host), /* exists= */ false));
  }

  /**
   * Returns whether the listener sends, and may learn something from the database first: from a
   * query, a result, an exception, or an entity that gets its id.
   */
  private boolean sendsMayDependOnDatabase() {
    return sends().findAny().isPresent()
        && (relational().findAny().isEmpty()
            || relational().anyMatch(InboxSurvey::tellsSomething)
            || waysTo(place -> meanings().checkAt(place).isPresent()).findAny().isPresent()
            || sends()
                .map(Event::frame)
                .anyMatch(frame -> frame.handlesException() || !frame.conditions().isEmpty()));
  }

  private static boolean tellsSomething(Event access) {
    Effect effect = effectOf(access);
    return effect.repetition() == Effect.Repetition.READS_ONLY
        || !wayTo(access).stream().allMatch(call -> Syntax.isDropped(call, access.frame()))
        || (effect.kind() == EffectKind.ENTITY
            && !Syntax.argumentsAt(access.site(), access.frame())
                .allMatch(Expression.Creation.class::isInstance));
  }

  /** Returns the methods that {@code host} calls for a write, and that also make a send. */
  private List<String> sendersCalledBy(MethodSymbol host) {
    List<Site> writing = waysToDatabase().map(way -> placeIn(host, way)).toList();
    return sends()
        .map(InboxSurvey::wayTo)
        .map(way -> placeIn(host, way))
        .filter(writing::contains)
        .flatMap(
            call ->
                sends()
                    .flatMap(send -> send.frame().path().stream())
                    .filter(step -> step.site().equals(call)))
        .map(CallStep::description)
        .distinct()
        .toList();
  }

  private Stream<Surroundings.Transaction> transactionsAround(Event event) {
    return new Surroundings(code, Occurrence.of(event)).intendedTransactions();
  }

  /** Returns whether a transaction begins in the body of {@code host}, or in what that calls. */
  private boolean isInside(Surroundings.Transaction layer, MethodSymbol host) {
    return Stream.concat(
            access.frame().entered().stream().takeWhile(method -> !method.equals(host)),
            Stream.of(host))
        .noneMatch(
            method ->
                method.equals(host)
                    ? layer.span().equals(method.declaration().site())
                    : method.declaration().site().contains(layer.span()));
  }

  /** Returns the method in which a write leaves a transaction that {@code host} opens. */
  private Optional<MethodSymbol> leaves(Event write, MethodSymbol host) {
    List<Site> own =
        transactionsAround(write)
            .filter(layer -> isInside(layer, host))
            .filter(
                layer ->
                    layer.advice().propagation() == Propagation.NEW
                        || layer.advice().propagation() == Propagation.SUSPEND)
            .map(Surroundings.Transaction::span)
            .toList();
    return write.frame().entered().stream()
        .filter(
            method ->
                own.stream().anyMatch(method.declaration().site()::contains)
                    || method
                        .find(Expression.Call.class)
                        .anyMatch(call -> OWN_CONNECTION.contains(call.name())))
        .findFirst();
  }

  private Answer isOnListenerThread() {
    if (writes().anyMatch(write -> write.frame().ownDetachments() > 0)) {
      return Answer.FAILS;
    }
    return writes().anyMatch(write -> write.frame().detachments() > 0)
        ? Answer.UNKNOWN
        : Answer.HOLDS;
  }

  /**
   * Returns whether the writes go to {@code chosen}.
   *
   * @param databases those of the writes, with an empty name for one that is not known
   */
  private Answer isOneDatabase(List<String> databases, Optional<DatabaseBeans> chosen) {
    if (meanings().databases().isEmpty()) {
      return Answer.HOLDS;
    } else if (chosen.isEmpty() || databases.stream().filter(each -> !each.isEmpty()).count() > 1) {
      return Answer.FAILS;
    } else if (databases.isEmpty() || databases.contains("")) {
      return chosen.get().primary() && !hasOwnClients() ? Answer.UNKNOWN : Answer.FAILS;
    }
    return Answer.HOLDS;
  }

  /** Returns whether repositories or mappers may be set up for another database than Boot's. */
  private boolean hasOwnClients() {
    return ids.entry()
        .owner()
        .project()
        .mentions(
            "LocalContainerEntityManagerFactoryBean", "jdbcOperationsRef", "SqlSessionFactory");
  }
}
