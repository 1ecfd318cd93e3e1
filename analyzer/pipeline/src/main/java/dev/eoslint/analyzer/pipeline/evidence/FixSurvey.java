package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.inbox.InboxSurvey;
import dev.eoslint.analyzer.pipeline.inbox.Records;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the {@link FixContext} of a flow. */
record FixSurvey(FlowCode code, StoreSetup stores) {

  FixContext find() {
    Site declaration = code.flow().origin().declaration();
    List<Event> work =
        code.events(event -> event.isWorkOrUnseenWork() || event.what() instanceof Event.Judged)
            .filter(event -> event.isWithin(declaration))
            .toList();
    return work.stream()
        .findFirst()
        .flatMap(first -> Syntax.methodAround(placeInEntry(first), first.frame()))
        .map(entry -> of(entry, work))
        .orElseGet(() ->
            new FixContext(
                Optional.empty(),
                Optional.empty(),
                List.of(),
                InboxSurvey.missingClass(code, stores)));
  }

  private FixContext of(MethodSymbol entry, List<Event> work) {
    Records records = new Records(entry, code.trace().handling().retriesCopies());
    Map<Place, FixContext.Call> calls = new LinkedHashMap<>();
    List<Event> relational = new ArrayList<>();
    Event first = work.get(work.size() - 1);
    for (Event event : work) {
      for (Effect effect : Accesses.effectOf(event).stream().toList()) {
        if (effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE) {
          relational.add(event);
        }
        if (effect.repetition() != Effect.Repetition.READS_ONLY
            && effect.repetition() != Effect.Repetition.SAME_END_STATE) {
          first = calls.isEmpty() ? event : first;
          calls.computeIfAbsent(
              Place.of(event.site(), event.frame()), place -> callOf(effect, event, records));
        }
      }
    }
    return new FixContext(
        records.inEntry(placeInEntry(first)),
        relational.stream()
            .findFirst()
            .or(() ->
                work.stream()
                    .findFirst()
                    .filter(any ->
                        changesEntity()
                            || (!calls.isEmpty()
                                && stores.dialect() != FixContext.SqlDialect.OTHER)))
            .map(access -> database(records, access)),
        List.copyOf(calls.values()),
        InboxSurvey.missingClass(code, stores));
  }

  /** Returns whether dirty checking writes a row, which makes no event. */
  private boolean changesEntity() {
    CallMeanings meanings = code.trace().meanings();
    return meanings
        .accesses()
        .flatMap(place -> meanings.writeAt(place).stream())
        .anyMatch(write -> write.store().startsWith(FailureDomain.RELATIONAL_DATABASE.name()));
  }

  private Site placeInEntry(Event event) {
    return Occurrence.of(event).way().stream()
        .filter(code.flow().origin().declaration()::contains)
        .findFirst()
        .orElseThrow();
  }

  private FixContext.Call callOf(Effect effect, Event event, Records records) {
    Site site = event.site();
    Frame frame = event.frame();
    Optional<Expression> start = Syntax.receiverAt(site, frame).map(FixSurvey::startOf);
    Optional<String> receiver = start.flatMap(Expression::variableName);
    Optional<TypeSymbol> client =
        start
            .flatMap(name -> Syntax.typed(name, frame).ownField())
            .flatMap(field -> field.type().symbol());
    return new FixContext.Call(
        effect,
        Syntax.methodAround(site, frame).flatMap(method -> records.positionIn(method, site)),
        receiver,
        Syntax.argumentsAt(site, frame).findFirst().flatMap(Expression::variableName),
        isInLoop(event, records),
        frame.ownDetachments() > 0 && handsOff(),
        effect.kind() == EffectKind.DOCUMENT && client.filter(FixSurvey::expires).isPresent(),
        effect.kind() == EffectKind.HTTP
            && client.stream()
                .flatMap(type ->
                    type.declaredMethods()
                        .flatMap(
                            method -> type.annotationTypes(method.declaration().annotations())))
                .anyMatch(name -> name.startsWith("org.springframework.web.")),
        client.map(FixSurvey::findsByString).orElse(Answer.UNKNOWN));
  }

  /** Returns whether the flow is reported for giving its records to a task that nothing awaits. */
  private boolean handsOff() {
    return code.flow().review().suspects().stream()
        .anyMatch(
            it -> it.kind() == Suspect.Kind.HAND_OFF && it.outcome() == Suspect.Outcome.REPORTED);
  }

  /** Returns what a chain of calls starts with. */
  private static Expression startOf(Expression chain) {
    Expression start = chain;
    while (start instanceof Expression.Call call && call.scope().isPresent()) {
      start = call.scope().get();
    }
    return start;
  }

  private static Answer findsByString(TypeSymbol repository) {
    Answer answer = Answer.UNKNOWN;
    for (JavaType base : repository.allSuperTypes().toList()) {
      if (base.simpleName().startsWith("Reactive")) {
        return Answer.FAILS;
      } else if (base.arguments().size() == 2 && !base.arguments().get(1).isVariable()) {
        answer = base.arguments().get(1).is("java.lang.String") ? Answer.HOLDS : Answer.FAILS;
      }
    }
    return answer;
  }

  private static boolean isInLoop(Event event, Records records) {
    return event.frame().iterations().stream()
        .filter(round ->
            round.element().filter(type -> type.simpleName().equals("ConsumerRecord")).isEmpty())
        .anyMatch(round ->
            records
                .entry()
                .find(Statement.Loop.class)
                .noneMatch(
                    loop -> loop.site().equals(round.loop()) && records.isOverRecords(loop)));
  }

  /** Returns whether the objects of a repository are Redis hashes with a time to live. */
  private static boolean expires(TypeSymbol repository) {
    return repository.superTypes().stream()
        .flatMap(base -> base.arguments().stream())
        .flatMap(entity -> entity.symbol().stream())
        .map(TypeSymbol::declaration)
        .anyMatch(entity ->
            entity.annotation("RedisHash").flatMap(hash -> hash.member("timeToLive")).isPresent()
                || entity.fields().stream().anyMatch(field -> field.hasAnnotation("TimeToLive")));
  }

  private FixContext.Database database(Records records, Event access) {
    MethodSymbol entry = records.entry();
    Optional<Site> opened =
        Transactions.around(access.frame()).database().map(TransactionBoundary::site);
    return new FixContext.Database(
        entry.annotationsWithOwner().anyMatch(each -> opened.equals(Optional.of(each.site()))),
        records.isOfSpring() ? new InboxSurvey(code, records, stores).find() : Optional.empty());
  }
}
