package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.DocumentResults;
import dev.eoslint.analyzer.dialect.effect.call.EffectPlacement;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.dialect.effect.call.RemovedInputs;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.dialect.effect.guard.RememberedIds;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.guard.StoredReads;
import dev.eoslint.analyzer.dialect.effect.guard.UnreadLookups;
import dev.eoslint.analyzer.dialect.effect.http.GeneratedClients;
import dev.eoslint.analyzer.dialect.effect.http.IgnoredKeys;
import dev.eoslint.analyzer.dialect.effect.http.InterfaceClients;
import dev.eoslint.analyzer.dialect.effect.http.RequestInterceptors;
import dev.eoslint.analyzer.dialect.effect.idempotency.Batches;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.dialect.effect.persistence.CqlBuilders;
import dev.eoslint.analyzer.dialect.effect.persistence.DatabaseTransactions;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityCallbacks;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityMappings;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityWrites;
import dev.eoslint.analyzer.dialect.effect.persistence.JooqFields;
import dev.eoslint.analyzer.dialect.effect.persistence.JooqRecords;
import dev.eoslint.analyzer.dialect.effect.persistence.LoadedEntities;
import dev.eoslint.analyzer.dialect.effect.persistence.MapStructMappers;
import dev.eoslint.analyzer.dialect.effect.persistence.MapperStatements;
import dev.eoslint.analyzer.dialect.effect.persistence.ModelMappers;
import dev.eoslint.analyzer.dialect.effect.persistence.MyBatisPlus;
import dev.eoslint.analyzer.dialect.effect.persistence.Pages;
import dev.eoslint.analyzer.dialect.effect.persistence.PropertyCopies;
import dev.eoslint.analyzer.dialect.effect.persistence.SessionStatements;
import dev.eoslint.analyzer.dialect.effect.persistence.StatementExecutions;
import dev.eoslint.analyzer.dialect.effect.persistence.TableKeys;
import dev.eoslint.analyzer.dialect.effect.persistence.UnreadSaves;
import dev.eoslint.analyzer.dialect.reactor.ReactiveSemantics;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls that reach outside Kafka: requests, database writes, mail. */
public final class EffectDialect implements Dialect {
  private final Supplier<Catalogue> catalogue;
  private final Deferred<HarmlessLibraries> harmless = new Deferred<>(HarmlessLibraries::load);

  /** Takes the table of library calls, with the clients that the settings declare. */
  public EffectDialect(Supplier<Catalogue> catalogue) {
    this.catalogue = catalogue;
  }

  @Override
  public DialectSession open(ModuleContext module) {
    EffectPlacement placement = new EffectPlacement(module.facts());
    EffectReporter reporter = new EffectReporter(placement, catalogue.get());
    TableKeys keys = new TableKeys(module.project(), module.facts()::addGap);
    EntityMappings mappings = new EntityMappings(catalogue.get(), keys);
    LibrarySemantics effects = libraries(reporter, mappings, module, catalogue.get());
    // A reactive client sends its request on subscription, which only Reactor's semantics see.
    List<LibrarySemantics> semantics =
        List.of(
            new RememberedIds(module.facts()),
            new ReactiveSemantics(effects),
            effects,
            keys,
            new UnreadSaves(mappings),
            new StoreSetup(module),
            reporter,
            new GeneratedValues(),
            new PartitionValues(),
            new BodyKeys(reporter),
            new IgnoredKeys(module.receivers(), module.unit().main()),
            new StoredReads(),
            new RemovedInputs(),
            new Batches(module.facts()),
            new DocumentResults(),
            new UnreadLookups(module.facts(), reporter.ledger()),
            new StoreLog(module.facts(), reporter.ledger()));
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return semantics;
      }

      @Override
      public void finish() {
        placement.finish();
      }
    };
  }

  /** What libraries do outside Kafka: requests, database writes, mail, key-value stores. */
  private LibrarySemantics libraries(
      EffectReporter reporter, EntityMappings mappings, ModuleContext module, Catalogue catalogue) {
    JavaProject project = module.project();
    Function<String, Optional<KafkaVersion>> versions = module.dependencies()::version;
    RequestInterceptors interceptors = new RequestInterceptors(project, catalogue);
    StatementExecutions executions = new StatementExecutions(reporter);
    MapperFiles files = new MapperFiles(project);
    EntityCallbacks callbacks =
        new EntityCallbacks(
            project, module.facts(), new IdleCode(harmless.get()).allowingReads(catalogue));
    LoadedEntities loaded = new LoadedEntities(mappings, reporter, callbacks);
    InterfaceClients clients = new InterfaceClients(catalogue, reporter, interceptors);
    MapperStatements statements = new MapperStatements(catalogue, executions, files);
    return new CompositeSemantics(
        List.of(
            interceptors,
            loaded,
            new DatabaseTransactions(catalogue, reporter),
            new SessionStatements(executions, files),
            new CqlBuilders(),
            new JooqFields(project),
            new JooqRecords(executions),
            new CatalogueCalls(catalogue, versions, reporter, interceptors),
            new GrpcStubs(project, catalogue, reporter, interceptors),
            new MessageBuilders(project),
            new MyBatisPlus(catalogue, statements, executions),
            new EntityWrites(catalogue, reporter, mappings, loaded, callbacks),
            new MapStructMappers(mappings),
            new ModelMappers(mappings),
            new PropertyCopies(mappings),
            new Pages(),
            clients,
            new GeneratedClients(project, clients),
            statements,
            new ExternalInboxes(),
            new UnknownClients(catalogue, reporter)));
  }
}
