package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.EffectSink;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.http.InterfaceClients;
import dev.eoslint.analyzer.dialect.effect.http.RequestInterceptors;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.dialect.effect.persistence.DatabaseTransactions;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityMappings;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityWrites;
import dev.eoslint.analyzer.dialect.effect.persistence.LoadedEntities;
import dev.eoslint.analyzer.dialect.effect.persistence.MapStructMappers;
import dev.eoslint.analyzer.dialect.effect.persistence.MapperStatements;
import dev.eoslint.analyzer.dialect.effect.persistence.ModelMappers;
import dev.eoslint.analyzer.dialect.effect.persistence.Pages;
import dev.eoslint.analyzer.dialect.effect.persistence.SessionStatements;
import dev.eoslint.analyzer.dialect.effect.persistence.StatementExecutions;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What libraries do outside Kafka: requests, database writes, mail, key-value stores. */
final class EffectSemantics {

  private EffectSemantics() {}

  static LibrarySemantics of(EffectSink sink, JavaProject project, Catalogue catalogue) {
    return of(new EffectReporter(sink), project, catalogue, artifact -> Optional.empty());
  }

  static LibrarySemantics of(
      EffectReporter reporter,
      JavaProject project,
      Catalogue catalogue,
      Function<String, Optional<KafkaVersion>> versions) {
    RequestInterceptors interceptors = new RequestInterceptors(project, catalogue);
    StatementExecutions executions = new StatementExecutions(reporter);
    MapperFiles files = new MapperFiles(project);
    EntityMappings mappings = new EntityMappings(catalogue);
    LoadedEntities loaded = new LoadedEntities(mappings, reporter);
    return new CompositeSemantics(
        List.of(
            interceptors,
            loaded,
            new DatabaseTransactions(catalogue, reporter),
            new SessionStatements(executions, files),
            new CatalogueCalls(catalogue, versions, reporter, interceptors),
            new GrpcStubs(project, catalogue, reporter, interceptors),
            new MessageBuilders(project),
            new EntityWrites(catalogue, reporter, mappings, loaded),
            new MapStructMappers(mappings),
            new ModelMappers(mappings),
            new Pages(),
            new InterfaceClients(catalogue, reporter, interceptors),
            new MapperStatements(catalogue, executions, files),
            new ExternalInboxes()));
  }
}
