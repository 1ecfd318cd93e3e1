package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds new entities that JPA inserts because they are added to a list of a loaded entity. */
final class CascadedChildren {
  /** A list that the code has searched or emptied, so that it may hold no copy. */
  private record Inspected(Check list) implements PathFact {}

  /** A save on this path. */
  private record Saved(Store table) implements PathFact {}

  /** A child that was added on this path. */
  private record Added(Site site, List<CallStep> path) implements PathFact {}

  private final EntityMappings mappings;
  private final EffectReporter reporter;
  private final Map<Check, TypeSymbol> parents = new HashMap<>();
  private final Set<List<Object>> savedAfter = new HashSet<>();

  CascadedChildren(EntityMappings mappings, EffectReporter reporter) {
    this.mappings = mappings;
    this.reporter = reporter;
  }

  /** Notes the read of a column. A set is left out, because it may drop an equal child. */
  void read(Check column, TypeSymbol parent) {
    if (parent.field(column.column().orElseThrow()).stream()
        .filter(
            field -> Set.of("List", "Collection").contains(field.declaration().type().simpleName()))
        .flatMap(field -> field.declaration().annotations().stream())
        .flatMap(annotation -> AnnotationMembers.strings(annotation, "cascade").stream())
        .anyMatch(cascade -> cascade.equals("ALL") || cascade.equals("PERSIST"))) {
      parents.put(column, parent);
    }
  }

  void saved(Store table, State state) {
    state.allStatuses(Added.class).forEach(added -> savedAfter.add(List.of(added, table)));
    if (!state.allStatuses(Saved.class).contains(new Saved(table))) {
      state.addFact(new Saved(table));
    }
  }

  /** Sees a library call, which may be one on such a list. */
  void observe(Invocation call) {
    if (parents.isEmpty() || call.receiver().isEmpty() || call.method().equals("size")) {
      return;
    }
    State state = call.state();
    for (Check list : Checks.among(call.receiver().get().sources(), state)) {
      TypeSymbol parent = parents.get(list);
      if (parent == null || state.allStatuses(Inspected.class).contains(new Inspected(list))) {
        continue;
      }
      if (Set.of("add", "addAll").contains(call.method())) {
        added(parent, call);
      } else {
        state.addFact(new Inspected(list));
      }
    }
  }

  /** A child that the code saves itself is judged there. A query of its table may be a check. */
  private void added(TypeSymbol parent, Invocation add) {
    AbstractValue child =
        EntityWrites.entityIn(add.lastArgument().orElseGet(AbstractValue::opaque), add);
    WrittenEntity written =
        new WrittenEntity(child, Optional.empty(), StoreClient.OTHER, false, mappings, add);
    WriteDescription write = written.describe();
    Store store = tableOf(written.type());
    if (WriteJudge.judge(write).repetition() != Effect.Repetition.ADDS_ANOTHER_EFFECT
        || Checks.made(add.state()).stream().anyMatch(query -> query.store().is(store))
        || add.state().allStatuses(Saved.class).contains(new Saved(store))) {
      return;
    }
    Added added = new Added(add.site(), add.frame().path());
    add.state().addFact(added);
    Store owner = tableOf(Optional.of(JavaType.of(parent)));
    boolean managed = UnitOfWork.around(add.frame()).isPresent();
    reporter.happensUnless(
        () ->
            savedAfter.contains(List.of(added, store))
                || !(managed || savedAfter.contains(List.of(added, owner))),
        EffectKind.ENTITY,
        parent.displayName() + "." + add.method(),
        write,
        LoadedEntities.atCaller(add, parent));
  }

  private static Store tableOf(Optional<JavaType> entity) {
    return EntityMappings.storeOf(entity, Optional.of(EffectKind.ENTITY.domain()));
  }
}
