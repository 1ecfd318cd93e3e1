package dev.eoslint.analyzer.dialect.smallrye;

import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channels;
import dev.eoslint.analyzer.dialect.smallrye.channel.Direction;
import dev.eoslint.analyzer.dialect.smallrye.listener.ListenerResults;
import dev.eoslint.analyzer.dialect.smallrye.listener.Listeners;
import dev.eoslint.analyzer.dialect.smallrye.listener.MessageSemantics;
import dev.eoslint.analyzer.dialect.smallrye.listener.UnseenCommands;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** SmallRye Reactive Messaging with its Kafka connector, in Quarkus or without it. */
public final class SmallRyeDialect implements Dialect {
  private static final List<String> SIGNS_OF_SERVICE =
      List.of("quarkus-maven-plugin", "quarkus.application.name", "quarkus.http.port");

  @Override
  public Triggers triggers() {
    return Triggers.listed("smallrye");
  }

  /**
   * A module that Quarkus builds or names as an application, with channels of its own, runs even if
   * a distribution depends on it too.
   */
  @Override
  public boolean launches(SourceTree module) {
    return Channels.mayConfigureChannels(module)
        && module.files().stream()
            .filter(file -> file.name().equals("pom.xml") || MicroProfileConfig.reads(file.path()))
            .map(file -> module.text(file).withoutComments().content())
            .anyMatch(text -> SIGNS_OF_SERVICE.stream().anyMatch(text::contains));
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(
        new Deferred<>(() -> Channels.of(module)),
        new ListenerCalls(module.facts()),
        module.facts());
  }

  private record Session(
      Supplier<Optional<Channels>> channels, ListenerCalls calls, FactCollector facts)
      implements DialectSession {

    @Override
    public List<LibrarySemantics> semantics() {
      Emitters emitters = new Emitters(channels);
      MessageSemantics messages = new MessageSemantics(facts);
      return List.of(
          messages,
          new EmitterSemantics(emitters, messages, facts),
          new TransactionSemantics(emitters, facts),
          new DatabaseCallbacks(),
          new UnseenCommands(),
          new ListenerResults(channels, messages, facts));
    }

    @Override
    public List<FrameworkModel> frameworks() {
      return List.of(calls, new Emitters(channels));
    }

    @Override
    public void runEntryPoints(Interpreter interpreter) {
      channels.get().ifPresent(this::addClients);
      channels.get().ifPresent(all -> new Listeners(all, calls, facts).run(interpreter));
    }

    private void addClients(Channels all) {
      all.all(Direction.INCOMING).forEach(channel -> facts.addConsumer(channel.client()));
      all.all(Direction.OUTGOING).forEach(channel -> facts.addProducer(channel.client()));
      all.gaps().forEach(facts::addGap);
    }
  }
}
