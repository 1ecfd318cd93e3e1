package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Kafka Connect, with Debezium's connectors and MirrorMaker 2. */
public final class ConnectDialect implements Dialect {

  private static final List<String> WORDS =
      List.of(
          Connector.CLASS,
          "offset.storage.topic",
          "offset.storage.file",
          "CONFIG_STORAGE_TOPIC",
          "KafkaConnect",
          "KafkaMirrorMaker2",
          "clusters=",
          "clusters =");

  @Override
  public Triggers triggers() {
    return new Triggers(WORDS, List.of(PlugIns.PACKAGE), List.of(), List.of());
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(
        module.configurations(),
        module.facts(),
        new PlugIns(module),
        new SinkTasks(module.facts()));
  }

  private record Session(
      Configurations configurations, FactCollector facts, PlugIns plugIns, SinkTasks sinks)
      implements DialectSession {

    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(sinks.semantics());
    }

    @Override
    public void runEntryPoints(Interpreter interpreter) {
      plugIns.tasks(PlugIns.SINK_TASK, "put", 1).forEach(task -> sinks.run(task, interpreter));
      plugIns
          .tasks(PlugIns.SOURCE_TASK, "poll", 0)
          .forEach(task -> {
            SourceTasks.start(task, interpreter, facts);
            SourceTasks.report(task, facts);
          });
    }

    @Override
    public void finish() {
      List<ConnectFile> own = read(configurations.ownFilesWith(WORDS));
      own.forEach(this::report);
      List<ConnectFile.Declared> declared =
          own.stream().flatMap(file -> file.connectors().stream()).toList();
      if (!declared.isEmpty()) {
        WorkerMatching matching =
            new WorkerMatching(
                read(configurations.surroundingFilesWith(WORDS)).stream()
                    .flatMap(file -> file.workers().stream())
                    .toList());
        declared.stream().map(matching::place).forEach(this::report);
      }
    }

    /** A file that code loads configures something that the code embeds. */
    private List<ConnectFile> read(Map<SourceFile, SourceText> texts) {
      Set<String> embedded = configurations.loadedByCode();
      return texts.entrySet().stream()
          .filter(file -> !embedded.contains(file.getKey().path()))
          .map(file -> new ConnectFile(file.getKey(), file.getValue()))
          .toList();
    }

    private void report(ConnectFile file) {
      file.gaps().forEach(facts::addGap);
      file.mirrorMakers().stream()
          .flatMap(ExactlyOnceSupport::ofMirrorMaker)
          .forEach(facts::addHazard);
      for (Worker worker : file.workers()) {
        ExactlyOnceSupport.of(worker).forEach(facts::addHazard);
        ClientConfig producer = ConnectClients.of(worker, ClientRole.PRODUCER);
        ClientConfig consumer = ConnectClients.of(worker, ClientRole.CONSUMER);
        if (!producer.settings().isEmpty()) {
          facts.addProducer(ConnectorFacts.client(worker.site(), producer));
        }
        if (!consumer.settings().isEmpty()) {
          facts.addConsumer(ConnectorFacts.client(worker.site(), consumer));
        }
      }
    }

    private void report(Connector connector) {
      new ConnectorFacts(connector, facts).report();
      Stream.of(
              connector.workers().stream().flatMap(ExactlyOnceSupport::of),
              ExactlyOnceSupport.of(connector),
              ConnectorHazards.of(connector))
          .flatMap(Function.identity())
          .forEach(facts::addHazard);
    }
  }
}
