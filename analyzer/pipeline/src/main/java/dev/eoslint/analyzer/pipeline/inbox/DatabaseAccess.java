package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A read or write of a relational database.
 *
 * @param store its table; empty if that is not known
 * @param client the qualified type that it calls; empty for the change of an entity
 * @param effect empty for most lookups, and for a change that only overwrites a field
 */
record DatabaseAccess(
    Occurrence at, boolean writes, String store, String client, Optional<Effect> effect) {
  private static final List<String> ENTITY_CLIENTS =
      List.of(
          "jakarta.persistence.",
          "javax.persistence.",
          "org.hibernate.",
          "org.springframework.data.");

  /** Returns the accesses of a listener, sorted by the calls that lead to them. */
  static List<DatabaseAccess> allOf(FlowCode code) {
    Map<Place, Occurrence> occurrences = new LinkedHashMap<>();
    Map<Place, Effect> effects = new HashMap<>();
    for (Event event : code.events(any -> true).toList()) {
      Occurrence at = Occurrence.of(event);
      occurrences.putIfAbsent(at.place(), at);
      Accesses.effectOf(event)
          .filter(effect -> effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE)
          .ifPresent(effect -> effects.merge(at.place(), effect, DatabaseAccess::theWrite));
    }
    callsOf(code).forEach(call -> occurrences.putIfAbsent(call.at().place(), call.at()));
    return occurrences.values().stream()
        .flatMap(at -> of(at, Optional.ofNullable(effects.get(at.place())), code).stream())
        .sorted(Comparator.comparing(access -> access.at.way().toString()))
        .toList();
  }

  /** Returns the library calls that a listener makes, without those that construct its beans. */
  static Stream<Call> callsOf(FlowCode code) {
    return code.trace()
        .calls()
        .all()
        .filter(call -> !call.frame().isStartup())
        .filter(call -> call.at().isWithin(code.flow().origin().declaration()));
  }

  /** Returns whether it is a write whose repeat may change the database again. */
  boolean mayRepeat() {
    return writes
        && effect.filter(it -> it.repetition() != Effect.Repetition.SAME_END_STATE).isPresent();
  }

  /** Returns whether it is a write that may give a lookup another answer. */
  boolean mayChange(DatabaseAccess lookup) {
    return writes && (store.equals(lookup.store) || !hasNamedStore() || !lookup.hasNamedStore());
  }

  private boolean hasNamedStore() {
    return !store.isEmpty() && !store.endsWith(":");
  }

  /** Returns whether it calls JPA, Hibernate or a repository of Spring Data. */
  boolean isOfEntities() {
    return Stream.concat(
            Stream.of(client),
            declared(client, at).stream().flatMap(TypeSymbol::allSuperTypes).map(JavaType::name))
        .anyMatch(type -> ENTITY_CLIENTS.stream().anyMatch(type::startsWith));
  }

  /** Returns the type of this name, if the project declares it. */
  static Optional<TypeSymbol> declared(String type, Occurrence user) {
    TypeSymbol caller = user.frame().type();
    return caller.project().type(type, caller.file());
  }

  private static Effect theWrite(Effect one, Effect other) {
    return one.repetition() == Effect.Repetition.READS_ONLY ? other : one;
  }

  private static Optional<DatabaseAccess> of(
      Occurrence at, Optional<Effect> effect, FlowCode code) {
    CallMeanings meanings = code.trace().meanings();
    Place place = at.place();
    Optional<Step.Write> write = meanings.writeAt(place);
    String store =
        write
            .map(Step.Write::store)
            .or(() -> meanings.checkAt(place).map(Step.Check::store))
            .orElse("");
    if (effect.isEmpty() && !store.startsWith(FailureDomain.RELATIONAL_DATABASE.name())) {
      return Optional.empty();
    }
    return Optional.of(
        new DatabaseAccess(
            at,
            write.isPresent()
                || effect.filter(it -> it.repetition() != Effect.Repetition.READS_ONLY).isPresent(),
            store,
            code.trace().calls().at(place).map(Call::type).orElse(""),
            effect));
  }
}
