package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Change;
import dev.eoslint.analyzer.checker.program.Step.Repetition;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes a call that reads or changes a system outside Kafka, such as a database or an HTTP
 * service, as a step for the model checker: what a repetition does, how it can fail, and what it
 * looks up or writes.
 */
public final class Accesses {

  private Accesses() {}

  public static Optional<Effect> effectOf(Event event) {
    return event
        .as(Event.Judged.class)
        .flatMap(judged -> judged.action().get())
        .filter(Effect.class::isInstance)
        .map(Effect.class::cast);
  }

  /**
   * A database that is down already fails {@code getConnection()}, whose handler can be another
   * than that of the statements. Without a handler, it fails the record as they would.
   */
  private static boolean connects(Call call) {
    return call.method().equals("getConnection")
        && (call.type().endsWith("DataSource") || call.type().equals("java.sql.DriverManager"))
        && !call.frame().handled().isEmpty();
  }

  private static CallActions.Meaning connection(Call call) {
    return new CallActions.Meaning(
        call.name(),
        new Step.Access(
            "the connection",
            Repetition.READS,
            /* relational= */ false,
            "",
            Outages.of("javax.sql.DataSource", true, call.frame().handled()),
            /* returnsStatus= */ false,
            null,
            null),
        Optional.empty());
  }

  /**
   * Returns the access at a place, if there is one.
   *
   * @param seesPositions whether the search sees every seek, and so need not take an upsert of
   *     offsets for something that stops a redelivery
   */
  static Optional<CallActions.Meaning> at(
      Place place,
      Optional<Call> call,
      List<Event> events,
      CallMeanings meanings,
      boolean seesPositions) {
    // Of several effects of one call, such as a load and a save, the write matters.
    Optional<Event> event =
        events.stream()
            .filter(each -> effectOf(each).isPresent())
            .min(
                Comparator.comparing(each ->
                    effectOf(each).orElseThrow().repetition() == Effect.Repetition.READS_ONLY));
    Optional<Effect> effect = event.flatMap(Accesses::effectOf);
    Optional<Step.Check> check = meanings.checkAt(place);
    Optional<Step.Write> write = meanings.writeAt(place);
    if (effect.isEmpty() && check.isEmpty() && write.isEmpty()) {
      return call.filter(Accesses::connects).map(Accesses::connection);
    }
    Repetition repetition =
        effect
            .map(Accesses::repetition)
            .orElse(write.isPresent() ? Repetition.ABSORBED : Repetition.READS);
    boolean reads = repetition == Repetition.READS;
    String store = check.map(Step.Check::store).orElse(write.map(Step.Write::store).orElse(""));
    boolean relational =
        effect
            .map(known -> known.kind().domain() == FailureDomain.RELATIONAL_DATABASE)
            .orElse(store.startsWith(FailureDomain.RELATIONAL_DATABASE.name()));
    if ((effect.filter(Accesses::expectsViolation).isPresent()
            || (write.isPresent()
                && meanings.uncheckedInsertAt(place).isPresent()
                && effect.filter(Effect::hasDuplicateCheck).isPresent()))
        && write
            .filter(known -> known.change() == Change.UPDATE || known.change() == Change.AMOUNT)
            .isEmpty()) {
      write =
          Optional.of(
              write
                  .map(known -> known.as(Change.INSERT_UNIQUE))
                  .orElse(new Step.Write(store, Change.INSERT_UNIQUE)));
    }
    boolean upserts =
        relational
            && effect
                .filter(known -> known.repetition() == Effect.Repetition.SAME_END_STATE)
                .isPresent();
    if (seesPositions && (upserts || check.isPresent()) && repetition == Repetition.ABSORBED) {
      write =
          write.map(known -> known.change() == Change.INSERT_UNIQUE ? known.as(Change.PUT) : known);
    }
    List<String> ifDuplicate = meanings.rejectionAt(place).orElse(Rejection.PLAIN).caughtAs();
    write = write.map(known -> known.throwingIfDuplicate(ifDuplicate));
    String name = effect.map(Effect::call).or(() -> call.map(Call::name)).orElse("the setter");
    Set<String> handled =
        event
            .map(Event::frame)
            .or(() -> call.map(Call::frame))
            .map(Frame::handled)
            .orElse(Set.of())
            .stream()
            .filter(caught ->
                call.stream()
                    .allMatch(
                        it -> Failures.isDeclared(caught, it.type(), name, it.frame().type())))
            .collect(Collectors.toSet());
    String client = call.map(Call::type).orElse("") + " " + name;
    Step.Access access =
        new Step.Access(
            reads
                ? "the lookup"
                : effect
                    .map(known -> noun(known, call))
                    .orElse(call.isPresent() ? "the database write" : "the change of the entity"),
            repetition,
            relational,
            meanings.databaseOfWriteAt(place),
            Outages.withOwn(Outages.of(client, relational, handled), call),
            call.filter(known -> returnsStatus(known, name)).isPresent(),
            check
                .map(known ->
                    new Step.Check(
                        known.store(),
                        known.claims() && !reads,
                        known.byState(),
                        known.scalar(),
                        known.column(),
                        known.guards(),
                        known.marks(),
                        known.returned(),
                        known.selection()))
                .orElse(null),
            write.orElse(null),
            // The write of a setter fails in the flush, and so takes the commit with it.
            meanings.marksRollbackOnlyAt(place) || write.filter(Step.Write::bySetter).isPresent());
    return Optional.of(new CallActions.Meaning(name, access, event));
  }

  private static String noun(Effect effect, Optional<Call> call) {
    Optional<String> verb = call.map(Call::method).flatMap(LibraryName.HTTP_WRITE_METHOD::partOf);
    return effect.kind() == EffectKind.HTTP && verb.isPresent()
        ? "the " + verb.get().toUpperCase(Locale.ROOT)
        : effect.kind().phrase().replaceFirst("^an? ", "the ");
  }

  /**
   * Only a guard in the call itself counts here. The checker runs a duplicate check in another
   * call.
   */
  private static Repetition repetition(Effect effect) {
    List<IdempotencyEvidence> carried =
        effect.evidence().stream()
            .filter(each -> each.accepted() && !isViolation(each))
            .filter(each -> each.domain().isEmpty() || each.site().equals(effect.site()))
            .filter(each ->
                each.kind() != IdempotencyEvidence.Kind.DUPLICATE_CHECK || each.domain().isEmpty())
            .toList();
    if (effect.repetition() == Effect.Repetition.READS_ONLY) {
      return Repetition.READS;
    } else if (expectsViolation(effect)) {
      return Repetition.ADDS;
    } else if (effect.repetition() == Effect.Repetition.SAME_END_STATE) {
      return Repetition.ABSORBED;
    } else if (!carried.isEmpty()) {
      return !effect.kind().domain().remembers()
              && carried.stream().allMatch(each -> each.kind() == IdempotencyEvidence.Kind.KEY)
          ? Repetition.KEYED
          : Repetition.ABSORBED;
    }
    return effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT
        ? Repetition.ADDS
        : Repetition.UNDECIDED;
  }

  private static boolean expectsViolation(Effect effect) {
    return effect.repetition() != Effect.Repetition.SAME_END_STATE
        && effect.evidence().stream()
            .anyMatch(each -> each.site().equals(effect.site()) && isViolation(each));
  }

  private static boolean isViolation(IdempotencyEvidence evidence) {
    return evidence.kind() == IdempotencyEvidence.Kind.CAUGHT_VIOLATION
        || evidence.kind() == IdempotencyEvidence.Kind.REJECTING_INSERT;
  }

  private static boolean returnsStatus(Call call, String name) {
    String type = call.type();
    return (type.endsWith("URLConnection") && !call.method().equals("getInputStream"))
        || (type.equals("java.net.http.HttpClient") && call.method().startsWith("send"))
        || ((type.startsWith("okhttp3.") || name.contains("OkHttp") || name.startsWith("Call."))
            && call.method().equals("execute"))
        || (LibraryName.APACHE_HTTP_TYPE.matches(type)
            && call.method().equals("execute")
            && call.arguments() == 1);
  }

  public static boolean seemsToRead(Effect effect) {
    return effect.repetition() == Effect.Repetition.READS_ONLY
        && (effect.basis() == Basis.SEEMS_REPEATABLE || effect.basis() == Basis.UNKNOWN_EFFECT);
  }
}
