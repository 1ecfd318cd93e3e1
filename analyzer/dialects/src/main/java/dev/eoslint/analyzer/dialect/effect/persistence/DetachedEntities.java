package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.CallMeanings.UnsavedChange;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds changes of JPA entities that a repository has loaded outside the current transaction. */
final class DetachedEntities {
  /** The query of a changed entity. */
  private record Changed(Place query, TypeSymbol entity) implements PathFact {}

  private final Set<Place> withoutTransaction = new HashSet<>();
  private final Map<Place, Frame.EnclosingScope> outermostTransactions = new HashMap<>();
  private final Set<Place> saved = new HashSet<>();
  private final Set<Place> handedOver = new HashSet<>();

  /** Notes a query of a Spring Data repository, whose own transaction ends when it returns. */
  void loaded(Invocation query) {
    Place place = new Place(query.site(), query.frame().path());
    if (UnitOfWork.around(query.frame()).isEmpty()) {
      withoutTransaction.add(place);
    }
    query.frame().scopes().stream()
        .filter(TransactionBoundary.class::isInstance)
        .findFirst()
        .ifPresent(transaction -> outermostTransactions.put(place, transaction));
  }

  /** An entity is also detached once the transaction that has loaded it returns. */
  private boolean isDetached(Place query, Frame frame) {
    Frame.EnclosingScope transaction = outermostTransactions.get(query);
    return withoutTransaction.contains(query)
        || (transaction != null && !frame.scopes().contains(transaction));
  }

  /** Notes an assignment to a column, which is placed at the call of the entity's method. */
  void changed(Check column, TypeSymbol entity, boolean accumulates, Invocation assignment) {
    Place query = new Place(column.site(), column.path());
    if (entity.declaration().annotation("Entity").isEmpty()) {
      return;
    }
    StoreLog.editsEntity(entity, query, assignment);
    if (!isDetached(query, assignment.frame())) {
      return;
    }
    assignment.state().addFact(new Changed(query, entity));
    Place place = Place.of(assignment.site(), assignment.frame());
    StoreLog.changesDetached(
        place,
        () ->
            Optional.of(
                    new UnsavedChange(
                        place, query.site(), accumulates && !handedOver.contains(query)))
                .filter(change -> !saved.contains(query)),
        assignment);
  }

  /** Notes a save, which may cascade to the entities that its own refers to. */
  void saved(Optional<TypeSymbol> written, Invocation save) {
    StoreLog.savesEntity(written, save);
    save.state().allStatuses(Changed.class).stream()
        .filter(changed -> written.map(type -> reaches(type, changed.entity())).orElse(true))
        .forEach(changed -> saved.add(changed.query()));
  }

  private static boolean reaches(TypeSymbol written, TypeSymbol changed) {
    String name = changed.declaration().name();
    return changed.lineage().contains(written)
        || written.lineage().contains(changed)
        || written.lineage().stream()
            .flatMap(owner -> owner.declaration().fields().stream())
            .flatMap(
                field -> Stream.concat(Stream.of(field.type()), field.type().arguments().stream()))
            .anyMatch(type -> type.simpleName().equals(name));
  }

  /** Notes that a library gets data of a changed entity, which it may store by other means. */
  void given(Invocation call) {
    if ((withoutTransaction.isEmpty() && outermostTransactions.isEmpty())
        || LibraryName.JDK_OR_LOGGING_TYPE.matches(call.typeName())) {
      return;
    }
    Checks.among(Sources.ofAll(call.arguments(), call.state()), call.state()).stream()
        .map(check -> new Place(check.site(), check.path()))
        .forEach(handedOver::add);
  }
}
