package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the classes whose objects outlive the processing of one Kafka record, such as listeners and
 * the services that they hold, as opposed to entities and other data. Only their fields, and static
 * ones, can carry state from one record to the next.
 */
final class LongLivedTypes {
  private static final Set<String> OF_BEANS =
      LibraryHints.words("Component Service Repository Configuration ApplicationScoped Singleton");
  private static final Set<String> OF_DATA = LibraryHints.words("Entity Document Embeddable Table");

  private final Session session;
  private final Set<TypeSymbol> types = new HashSet<>();

  LongLivedTypes(Session session, List<Recording.Root> roots, List<Op> program) {
    this.session = session;
    roots.forEach(root -> add(root.frame().type()));
    for (Op op : program) {
      OpTrees.routines(op).stream().filter(Routine::isActive).forEach(this::addOwner);
    }
    session.types.values().stream().filter(type -> has(type, OF_BEANS)).forEach(this::add);
    for (int known = -1; known != types.size(); ) {
      known = types.size();
      program.forEach(this::addHeld);
    }
  }

  boolean holds(FieldSymbol field) {
    return field.declaration().isStatic() || types.contains(field.owner());
  }

  /** What a long-lived field refers to lives as long. */
  private void addHeld(Op op) {
    if (op instanceof Op.Invoke invoke && isHeld(invoke.receiver())) {
      invoke.targets().forEach(this::addOwner);
    } else if (op instanceof Op.Field field && isHeld(field.owner())) {
      Optional.ofNullable(session.fields.get(field.slot())).ifPresent(each -> add(each.owner()));
    }
  }

  private boolean isHeld(Op op) {
    FieldSymbol field = op instanceof Op.Field read ? session.fields.get(read.slot()) : null;
    return field != null && holds(field);
  }

  private void addOwner(Routine routine) {
    Optional.ofNullable(session.types.get(routine.owner())).ifPresent(this::add);
  }

  private void add(TypeSymbol type) {
    if (!has(type, OF_DATA)) {
      types.addAll(type.lineage());
      type.outer().ifPresent(this::add);
    }
  }

  private static boolean has(TypeSymbol type, Set<String> annotations) {
    return type.declaration().annotations().stream()
        .anyMatch(annotation -> annotations.contains(annotation.simpleName()));
  }
}
