package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.sql.Merging;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.engine.spi.Invocation;
import java.util.stream.Stream;

/**
 * Reads a statement that adds to a column, or compares one, with the type that the schema gives
 * that column.
 */
final class TypedStatements {

  private TypedStatements() {}

  /** Returns the statement of {@code draft}, as {@code call} runs it. */
  static SqlWrite of(Draft draft, Invocation call) {
    SqlWrite sql = SqlWrite.of(draft, call.state());
    String text = draft.sql().map(value -> SqlWrite.text(value.asValue())).orElse("");
    if (!sql.shape().writes()
        || !sql.shape().updates()
        || Stream.of("+", "-", "||", "<", ">").noneMatch(text::contains)) {
      return sql;
    }
    boolean sameParameters =
        draft
            .parameterNames()
            .flatMap(name -> draft.parameter(name).stream())
            .noneMatch(value -> ValueOrigins.ofContent(value, call.state()).changesOnRetry());
    return call.engine().semantics(TableKeys.class).stream()
        .findFirst()
        .map(keys -> SqlClassifier.classify(text, new Merging(keys.columnTypes(), sameParameters)))
        .map(statement -> new SqlWrite(statement, sql.shape(), draft))
        .orElse(sql);
  }
}
