package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The Micronaut side of one application. */
final class MicronautApplication implements DialectSession {

  private final ModuleContext module;
  private final ClientSettings settings;
  private final Producers producers;
  private final ClientSemantics clients;
  private final ListenerCalls calls;

  MicronautApplication(ModuleContext module) {
    this.module = module;
    this.settings = new ClientSettings(module);
    this.producers = new Producers(settings, module.facts());
    this.clients = new ClientSemantics(producers, settings, module);
    this.calls = new ListenerCalls(module.facts());
  }

  @Override
  public List<LibrarySemantics> semantics() {
    return List.of(clients);
  }

  @Override
  public List<FrameworkModel> frameworks() {
    return List.of(calls, new MicronautBeans(producers, module.facts()));
  }

  @Override
  public void runEntryPoints(Interpreter interpreter) {
    // The beans of a shared library run in each application, with its configuration.
    if (module.unit().kind() == AnalysisUnit.Kind.APPLICATION) {
      Replies replies = new Replies(producers, settings, module);
      new Listeners(
              module, module.facts(), calls, clients, new ListenerConsumers(settings), replies)
          .run(interpreter);
      addClients(interpreter);
    }
  }

  /** The settings of a client count even if no call of it is seen. */
  private void addClients(Interpreter interpreter) {
    for (TypeSymbol type : Annotated.typesMentioning(MicronautTypes.CLIENT, module.project())) {
      if (clients.provides(type)) {
        type.declaration().methods().stream()
            .filter(method -> method.body().isEmpty())
            .flatMap(method ->
                Members.of(MicronautTypes.CLIENT, new MethodSymbol(type, method), type).stream())
            .forEach(client ->
                producers.ofClient(client, type, Execution.start(type, interpreter.engine())));
      }
    }
  }

  /** The annotations in other languages are not read, so only what the files state is known. */
  @Override
  public void finish() {
    boolean unreadCode =
        module.project().sources().files(FileKind.JAVA).isEmpty()
            || !module.project().sources().mattering(FileKind.OTHER_JVM_SOURCE).isEmpty();
    if (unreadCode) {
      addConfigured(ClientRole.PRODUCER);
      addConfigured(ClientRole.CONSUMER);
    }
  }

  private void addConfigured(ClientRole role) {
    Map<String, Site> blocks = new TreeMap<>();
    for (SpringProperties view : settings.environment().views()) {
      KafkaProperties properties = settings.properties(view, role);
      properties
          .blocks()
          .forEach(block -> blocks.putIfAbsent(block, properties.block(block).get(0).site()));
      properties.common().stream()
          .findFirst()
          .ifPresent(first -> blocks.putIfAbsent(KafkaProperties.DEFAULT_BLOCK, first.site()));
    }
    blocks.forEach((block, site) -> {
      ClientRequest request =
          ClientRequest.of(role, Optional.of(Members.Text.known(block, site))).incomplete();
      if (role == ClientRole.PRODUCER) {
        producers.add(request, site).setCopies(new Copies.Unclear());
      } else {
        module
            .facts()
            .addConsumer(
                new ClientFact(
                    site, Framework.MICRONAUT_KAFKA, settings.of(request, List.of(), site)));
      }
    });
  }
}
