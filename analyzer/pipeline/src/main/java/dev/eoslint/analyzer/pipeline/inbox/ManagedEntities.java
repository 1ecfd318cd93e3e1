package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.EntityEdit;
import dev.eoslint.analyzer.facts.CallMeanings.EntitySave;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds what changes when the JPA entities of some work stay managed until its end: every change is
 * written, a save waits for the flush, and a lookup returns the entity that is loaded already.
 */
record ManagedEntities(Work work) {

  /** How a statement ends for a changed entity. */
  private enum End {
    SAVED,
    GOES_ON,
    LEAVES
  }

  Stream<InboxObstacle> obstacles() {
    return Stream.of(unsavedEdits(), unflushedSaves(), staleLookups()).flatMap(each -> each);
  }

  private Stream<InboxObstacle> unsavedEdits() {
    return meanings().entityEdits().stream()
        .filter(edit -> work.runs().test(edit.at()) && wasDetached(edit))
        .filter(edit -> !isAlwaysSaved(edit) && !isMeantToBeWritten(edit))
        .map(edit ->
            new InboxObstacle(
                "The transaction of the inbox writes the change at %s even where the code does not save it."
                    .formatted(edit.at().site().briefly()),
                "Change the entity only where it is saved, since a transaction writes every change."));
  }

  /** Returns whether the work loads an entity, and has no transaction that spans the change too. */
  private boolean wasDetached(EntityEdit edit) {
    List<Site> query = Occurrence.wayTo(edit.query());
    return work.accesses().stream().anyMatch(access -> access.at().way().equals(query))
        && work.transactionsAt(edit.at()).stream()
            .noneMatch(layer -> query.stream().anyMatch(layer.span()::contains));
  }

  private List<Occurrence> savesOf(EntityEdit edit) {
    return meanings().entitySaves().stream()
        .filter(save -> save.entity().map(saved -> writes(saved, edit.entity())).orElse(true))
        .map(EntitySave::at)
        .toList();
  }

  /** Returns whether a save of one class writes an entity of another, as a cascade does. */
  private static boolean writes(TypeSymbol saved, TypeSymbol changed) {
    return changed.lineage().contains(saved)
        || saved.lineage().contains(changed)
        || saved.lineage().stream()
            .flatMap(owner -> owner.declaration().fields().stream())
            .filter(it -> it.annotations().stream().anyMatch(a -> a.member("cascade").isPresent()))
            .flatMap(it -> Stream.concat(Stream.of(it.type()), it.type().arguments().stream()))
            .anyMatch(type -> type.simpleName().equals(changed.declaration().name()));
  }

  private boolean isAlwaysSaved(EntityEdit edit) {
    List<Site> saves = savesOf(edit).stream().flatMap(save -> save.way().stream()).toList();
    Set<MethodSymbol> left = new HashSet<>();
    for (CallStack.Enclosing level : CallStack.around(edit.at().site(), edit.at().frame())) {
      if (savesOf(edit).stream().anyMatch(save -> save.site().contains(level.call()))) {
        return true;
      } else if (!left.contains(level.method())) {
        End end = endOf(level.laterStatements(), saves);
        if (end == End.SAVED) {
          return true;
        } else if (end == End.LEAVES) {
          left.add(level.method());
        }
      }
    }
    return false;
  }

  private static End endOf(Stream<Statement> statements, List<Site> saves) {
    return statements
        .map(statement -> endOf(statement, saves))
        .filter(end -> end != End.GOES_ON)
        .findFirst()
        .orElse(End.GOES_ON);
  }

  /** An exception counts as a save, since it rolls the change back. */
  private static End endOf(Statement statement, List<Site> saves) {
    if (statement instanceof Statement.Block block) {
      return endOf(block.statements().stream(), saves);
    } else if (statement instanceof Statement.Try attempt) {
      return endOf(attempt.body(), saves);
    } else if (statement instanceof Statement.If choice) {
      End one = endOf(choice.whenTrue(), saves);
      End other = choice.whenFalse().map(it -> endOf(it, saves)).orElse(End.GOES_ON);
      return one.compareTo(other) > 0 ? one : other;
    } else if (statement instanceof Statement.Throw
        || (TreeWalk.find(Statement.class, statement).count() == 1
            && saves.stream().anyMatch(statement.site()::contains))) {
      return End.SAVED;
    }
    boolean leaves =
        statement.isJump()
            || TreeWalk.find(Statement.Return.class, statement).findAny().isPresent();
    return leaves ? End.LEAVES : End.GOES_ON;
  }

  /**
   * Returns whether code that calls an inbox relies on its transaction to write a change: it saves
   * no such entity, and the change is its only write or serves nothing else.
   */
  private boolean isMeantToBeWritten(EntityEdit edit) {
    return work.inbox().isPresent()
        && savesOf(edit).isEmpty()
        && (work.writes().allMatch(write -> write.client().isEmpty()) || !isUsedAfter(edit));
  }

  private boolean isUsedAfter(EntityEdit edit) {
    Occurrence at = edit.at();
    Optional<String> entity =
        Syntax.expressionsAround(at.site(), at.frame()).stream()
            .filter(each -> each.site().equals(at.site()))
            .flatMap(each -> Syntax.partsOf(each).stream())
            .filter(part -> Syntax.startTogether(part.site(), at.site()))
            .flatMap(part ->
                part instanceof Expression.Name name
                    ? Stream.of(name.identifier())
                    : Stream.empty())
            .findFirst();
    return entity.isEmpty()
        || CallStack.around(at.site(), at.frame()).stream()
            .filter(level -> level.call().equals(at.site()))
            .flatMap(CallStack.Enclosing::laterStatements)
            .filter(later -> work.mayHold().test(later.site()))
            .filter(later ->
                meanings().entityEdits().stream()
                    .noneMatch(other -> Syntax.startTogether(other.at().site(), later.site())))
            .flatMap(later -> TreeWalk.find(Expression.Name.class, later))
            .anyMatch(name -> name.identifier().equals(entity.get()));
  }

  /** Returns the plain statements that follow a save, whose row Hibernate has not yet written. */
  private Stream<InboxObstacle> unflushedSaves() {
    List<Occurrence> saves =
        meanings().entitySaves().stream().map(EntitySave::at).filter(work.runs()).toList();
    return work.accesses().stream()
        .filter(this::bypassesJpa)
        .map(DatabaseAccess::at)
        .filter(sql -> saves.stream().anyMatch(save -> isPendingAt(save, sql)))
        .map(sql ->
            new InboxObstacle(
                "In the transaction of the inbox, the statement at %s does not see the entity that was saved before it."
                    .formatted(sql.site().briefly()),
                "Flush the entity before that statement."));
  }

  private boolean isPendingAt(Occurrence save, Occurrence sql) {
    return save.precedes(sql)
        && !sharesTransaction(save, sql)
        && work.calls()
            .filter(call -> call.method().equals("flush") || call.method().endsWith("AndFlush"))
            .noneMatch(flush -> !flush.at().precedes(save) && flush.at().precedes(sql));
  }

  /**
   * Returns the lookups of a table that the work has loaded from and then changed by a statement.
   */
  private Stream<InboxObstacle> staleLookups() {
    List<DatabaseAccess> lookups =
        work.accesses().stream().filter(each -> !each.writes() && !bypassesJpa(each)).toList();
    return work.writes()
        .filter(write -> write.effect().filter(it -> it.kind() == EffectKind.SQL).isPresent())
        .filter(write -> !write.client().isEmpty())
        .flatMap(write ->
            lookups.stream()
                .filter(second -> write.at().precedes(second.at()))
                .filter(second ->
                    lookups.stream()
                        .anyMatch(first ->
                            first.store().equals(second.store())
                                && first.at().precedes(write.at())
                                && !sharesTransaction(first.at(), second.at()))))
        .map(lookup ->
            new InboxObstacle(
                "In the transaction of the inbox, the lookup at %s may return an entity from before the update."
                    .formatted(lookup.at().site().briefly()),
                "Refresh the entity after the update."));
  }

  private boolean sharesTransaction(Occurrence one, Occurrence other) {
    return work.transactionsAt(one).stream().anyMatch(layer -> other.isWithin(layer.span()));
  }

  /** Returns whether an access is neither of JPA nor of a Spring Data repository. */
  private boolean bypassesJpa(DatabaseAccess access) {
    return !access.client().isEmpty() && !access.isOfEntities();
  }

  private CallMeanings meanings() {
    return work.code().trace().meanings();
  }
}
