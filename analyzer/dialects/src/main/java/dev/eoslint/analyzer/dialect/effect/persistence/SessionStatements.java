package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.mapper.MappedStatement;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import java.util.Optional;
import java.util.Set;

/**
 * Statements of mapper files that a session of MyBatis executes by their names, such as {@code
 * session.update("accounts.debit", parameters)}.
 */
public record SessionStatements(StatementExecutions executions, MapperFiles files)
    implements ThirdPartySemantics {

  private static final Set<String> SESSIONS =
      Set.of("org.apache.ibatis.session.SqlSession", "org.mybatis.spring.SqlSessionTemplate");

  private static final Set<String> METHODS =
      Set.of("insert", "update", "delete", "selectOne", "selectList", "selectMap", "selectCursor");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.receiver().isEmpty()
        || !METHODS.contains(invocation.method())
        || !SESSIONS.contains(invocation.typeName())) {
      return Optional.empty();
    }
    String call = "SqlSession." + invocation.method();
    return invocation
        .argumentOrOpaque(0)
        .text()
        .flatMap(this::statement)
        .map(StatementExecutions::draftOf)
        .map(draft -> executions.execute(draft, call, invocation.derivedResult(), invocation));
  }

  /** A name is that of the mapper and that of the statement in it. */
  private Optional<MappedStatement> statement(String name) {
    int dot = name.lastIndexOf('.');
    return dot < 0
        ? Optional.empty()
        : files.statement(name.substring(0, dot), name.substring(dot + 1));
  }
}
