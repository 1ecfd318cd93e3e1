package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Optional;
import java.util.Set;

/**
 * The rows that a repository has selected by their status. If the code takes all of them out of the
 * query, as a soft delete does, a retry finds none. If it takes only some, a retry finds the next.
 *
 * @param keyed whether the query also selects by a key of the record
 * @param mayThrow whether the code around the query may throw if it finds nothing
 */
record SelectedRows(Check query, RowsReturned extent, boolean keyed, boolean mayThrow)
    implements PathFact {
  private static final Set<String> PAGES = Set.of("Pageable", "PageRequest", "Limit");
  private static final Set<String> CUTTING = Set.of("limit", "skip", "subList", "takeWhile");

  /** How many of the matching rows a query returns. */
  enum RowsReturned {
    /** It fails if there are several. */
    ONLY_ONE,
    ALL,
    FIRST
  }

  /** Records on the path how many rows {@code finder} returns, if it selects them by status. */
  static void note(Check query, MethodSymbol finder, Invocation call) {
    if (query.kind() == Check.Kind.STATE_LOOKUP) {
      boolean keyed = ValueOrigins.ofAll(call.arguments(), call.state()).isOfRecord();
      call.state()
          .addFact(new SelectedRows(query, extentOf(query, finder), keyed, mayThrow(call.frame())));
    }
  }

  /** Returns what is noted of {@code query} on the path to an assignment. */
  static Optional<SelectedRows> of(Check query, Invocation assignment) {
    return assignment.state().allStatuses(SelectedRows.class).stream()
        .filter(rows -> rows.query.equals(query))
        .findFirst();
  }

  /** Returns whether an assignment to one of the rows is made to all that match the query. */
  boolean areAllChangedBy(Invocation assignment) {
    return extent == RowsReturned.ONLY_ONE
        || (extent == RowsReturned.ALL && isInEachRound(assignment));
  }

  /** Returns whether a retry finds none of them after such an assignment, and goes on quietly. */
  boolean areSkippedAfter(Invocation assignment) {
    return keyed
        && areAllChangedBy(assignment)
        && !(extent == RowsReturned.ONLY_ONE && (mayThrow || mayThrow(assignment.frame())));
  }

  private static RowsReturned extentOf(Check query, MethodSymbol finder) {
    if (LibraryName.LIMITING_FINDER.matches(query.call())
        || Words.of(query.condition()).contains("limit")
        || finder.parameterTypes().anyMatch(type -> PAGES.contains(type.simpleName()))) {
      return RowsReturned.FIRST;
    }
    String result = finder.owner().resolve(finder.declaration().returnType()).name();
    return LibraryTypes.isCollection(result)
            || Set.of("Stream", "Iterable", "Flux").stream().anyMatch(result::endsWith)
        ? RowsReturned.ALL
        : RowsReturned.ONLY_ONE;
  }

  private static boolean mayThrow(Frame frame) {
    return calls(frame, Set.of("orElseThrow"))
        || frame.entered().stream()
            .anyMatch(method -> method.find(Statement.Throw.class).findAny().isPresent());
  }

  private boolean isInEachRound(Invocation assignment) {
    Frame frame = assignment.frame();
    return frame.iterations().stream()
            .filter(loop -> Checks.among(loop.sources(), assignment.state()).contains(query))
            .anyMatch(loop -> loop.conditions() == frame.conditions().size())
        && CallStack.around(assignment.site(), frame).stream()
            .map(CallStack.Enclosing::statement)
            .noneMatch(
                statement -> statement instanceof Statement.Loop && Syntax.mayEndEarly(statement))
        && !calls(frame, CUTTING);
  }

  private static boolean calls(Frame frame, Set<String> names) {
    return frame.entered().stream()
        .flatMap(method -> method.find(Expression.Call.class))
        .anyMatch(call -> names.contains(call.name()));
  }
}
