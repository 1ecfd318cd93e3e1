package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Results of queries that select all rows of a table. */
final class Inputs {

  private static final String INPUT = "whole input";
  private static final String ROWS = "all rows of a table";
  private static final String RESULTS = "java.sql.ResultSet";

  private static final Set<String> STATEMENTS =
      Set.of("java.sql.Statement", "java.sql.PreparedStatement");

  private Inputs() {}

  /** The state of an input while a loop takes its parts. */
  record Taken(Site loop) implements Typestate {}

  /** Returns the result of a query of all rows of a table, if the call asks for it. */
  static Optional<AbstractValue> query(Invocation invocation) {
    boolean query =
        invocation.method().equals("executeQuery") && STATEMENTS.contains(invocation.typeName());
    return query
        ? sql(invocation)
            .map(text -> text.toLowerCase(Locale.ROOT))
            .filter(text ->
                LibraryName.SQL_SELECT.matches(text) && !LibraryName.SQL_ROW_LIMIT.matches(text))
            .map(text ->
                invocation.newObject(
                    RESULTS, Map.of(INPUT, AbstractValue.known(ROWS, invocation.site()))))
        : Optional.empty();
  }

  private static Optional<String> sql(Invocation invocation) {
    return invocation
        .argument(0)
        .or(() -> invocation.receiverAttribute("sql"))
        .flatMap(AbstractValue::text);
  }

  /** Returns what the object stands for a whole of. */
  static Optional<String> input(int object, State state) {
    return state.attribute(new AbstractValue.Reference(object), INPUT).flatMap(AbstractValue::text);
  }

  /** Returns the inputs that the call takes the next part of. */
  static List<Integer> taken(Invocation invocation) {
    return invocation.calls(RESULTS, "next")
        ? invocation.receivers().stream()
            .filter(object -> input(object, invocation.state()).isPresent())
            .toList()
        : List.of();
  }
}
