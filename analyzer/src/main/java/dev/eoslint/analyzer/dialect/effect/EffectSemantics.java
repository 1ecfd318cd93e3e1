package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.EffectSink;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.http.InterfaceClients;
import dev.eoslint.analyzer.dialect.effect.http.RequestInterceptors;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.dialect.effect.persistence.DatabaseTransactions;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityWrites;
import dev.eoslint.analyzer.dialect.effect.persistence.MapperStatements;
import dev.eoslint.analyzer.dialect.effect.persistence.SessionStatements;
import dev.eoslint.analyzer.dialect.effect.persistence.StatementExecutions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/** What libraries do outside of Kafka: requests, database writes, mails, key-value stores. */
public final class EffectSemantics implements LibrarySemantics {

  private final CompositeSemantics parts;

  /**
   * Creates the semantics.
   *
   * @param sink takes the effects
   * @param project where interfaces, entities and interceptors are looked up
   * @param catalogue what calls of libraries do
   */
  public EffectSemantics(EffectSink sink, JavaProject project, Catalogue catalogue) {
    EffectReporter reporter = new EffectReporter(sink);
    RequestInterceptors interceptors = new RequestInterceptors(project, catalogue);
    StatementExecutions executions = new StatementExecutions(reporter);
    MapperFiles files = new MapperFiles(project);
    this.parts =
        new CompositeSemantics(
            List.of(
                new DatabaseTransactions(catalogue, reporter),
                new SessionStatements(executions, files),
                new CatalogueCalls(catalogue, reporter, interceptors),
                new GrpcStubs(project, catalogue, reporter, interceptors),
                new MessageBuilders(project),
                new EntityWrites(catalogue, reporter),
                new InterfaceClients(catalogue, reporter, interceptors),
                new MapperStatements(catalogue, executions, files),
                new NamedMemories()));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return parts.call(invocation);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return parts.constant(typeName, field, site);
  }

  @Override
  public boolean provides(TypeSymbol type) {
    return parts.provides(type);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return parts.knowsType(qualifiedName);
  }
}
