package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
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
import java.util.function.BooleanSupplier;

/**
 * Finds new entities that JPA inserts because they are added to a collection of a loaded entity.
 */
final class CascadedChildren {
  private static final Set<String> LISTS = Set.of("List", "Collection");
  private static final Set<String> INSERTING = Set.of("ALL", "PERSIST", "MERGE", "SAVE_UPDATE");

  /** A collection that the code has looked into, so that a retry may add nothing. */
  private record Inspected(Check list) implements PathFact {}

  /** A collection from which the code has removed children, such as those of an earlier attempt. */
  private record Emptied(Check list) implements PathFact {}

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

  /** Notes the read of a column. */
  void read(Check column, TypeSymbol parent) {
    if (column.kind() == Check.Kind.UNTRACKED
        && parent.field(column.column().orElseThrow()).stream()
            .flatMap(field -> field.declaration().annotations().stream())
            .flatMap(annotation ->
                AnnotationMembers.strings(
                    annotation, annotation.simpleName().equals("Cascade") ? "value" : "cascade")
                    .stream())
            .anyMatch(INSERTING::contains)) {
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
      if (parent == null || state.allStatuses(Emptied.class).contains(new Emptied(list))) {
        continue;
      }
      if (Set.of("add", "addAll").contains(call.method())) {
        added(list, parent, call);
      } else if (call.method().equals("put") && isNew(call.argumentOrOpaque(0), state)) {
        added(list, parent, call);
      } else if (LibraryMethod.CHANGES.has(call.method())) {
        state.addFact(new Emptied(list));
      } else {
        state.addFact(new Inspected(list));
      }
    }
  }

  private static boolean isNew(AbstractValue key, State state) {
    return ValueOrigins.of(key, state).changesOnRetry();
  }

  /** A child that the code saves itself is judged there. A query of its table may be a check. */
  private void added(Check list, TypeSymbol parent, Invocation add) {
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
    SetElement copy = copyIn(list, parent, written, add);
    if (copy == SetElement.DROPPED) {
      return;
    }
    boolean inspected = add.state().allStatuses(Inspected.class).contains(new Inspected(list));
    BooleanSupplier guarded = inspected ? reporter.ledger().isGuarded(add) : () -> false;
    Added added = new Added(add.site(), add.frame().path());
    add.state().addFact(added);
    Store owner = tableOf(Optional.of(JavaType.of(parent)));
    boolean managed = UnitOfWork.around(add.frame()).isPresent();
    reporter.happensUnless(
        () ->
            savedAfter.contains(List.of(added, store))
                || guarded.getAsBoolean()
                || !(managed || savedAfter.contains(List.of(added, owner))),
        EffectKind.ENTITY,
        parent.displayName() + "." + add.method(),
        inspected || copy == SetElement.UNKNOWN
            ? WriteDescription.unknown(Basis.SEEMS_REPEATABLE)
            : write,
        LoadedEntities.atCaller(add, parent));
  }

  /**
   * Returns what a collection does with the child of a retry. Only a plain set asks it for
   * equality.
   */
  private static SetElement copyIn(
      Check list, TypeSymbol parent, WrittenEntity child, Invocation add) {
    String type = parent.field(list.column().orElseThrow()).orElseThrow().type().simpleName();
    if (LISTS.contains(type) || add.method().equals("put")) {
      return SetElement.KEPT;
    }
    return child.object().instances().stream()
        .filter(any -> type.equals("Set"))
        .map(each -> SetElement.of(each, child.identifierFields(), add.state()))
        .reduce((one, other) -> one == other ? one : SetElement.UNKNOWN)
        .orElse(SetElement.UNKNOWN);
  }

  private static Store tableOf(Optional<JavaType> entity) {
    return EntityMappings.storeOf(entity, Optional.of(EffectKind.ENTITY.domain()));
  }
}
