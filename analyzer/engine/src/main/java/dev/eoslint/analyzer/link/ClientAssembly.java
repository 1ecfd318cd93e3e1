package dev.eoslint.analyzer.link;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ModelClients;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the producers and consumers of the model. */
record ClientAssembly(FactCollector facts, Attribution modules, VariableDefaults defaults)
    implements ModelClients {

  @Override
  public Producer producer(ClientFact fact) {
    return new Producer(
        fact.creation(),
        fact.framework(),
        fact.configs(),
        fact.identities().stream().map(defaults::applyTo).toList(),
        fact.copies(),
        fact.shortLived(),
        calls(fact),
        fact.programs(),
        modules.owning(fact.creation().file()));
  }

  /** What one execution does not call on a producer, another one may. */
  private Set<ProducerCall.Kind> calls(ClientFact fact) {
    return facts.seen(ProducerCallFact.class).stream()
        .filter(call -> call.producer().filter(producer -> mayBeSame(producer, fact)).isPresent())
        .map(ProducerCallFact::kind)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Where one class makes the clients of others, those that it makes for two of them differ. */
  private static boolean mayBeSame(ClientFact one, ClientFact other) {
    if (!one.creation().equals(other.creation())) {
      return false;
    }
    Optional<String> owner = owner(one);
    Optional<String> otherOwner = owner(other);
    return owner.isEmpty() || otherOwner.isEmpty() || owner.equals(otherOwner);
  }

  /** Returns the file of the code that asks the file of the creation for the client. */
  private static Optional<String> owner(ClientFact client) {
    return client.path().stream()
        .map(step -> step.site().file())
        .filter(file -> !file.equals(client.creation().file()))
        .reduce((outer, inner) -> inner);
  }

  @Override
  public Consumer consumer(ClientFact fact) {
    return new Consumer(
        fact.creation(),
        fact.framework(),
        fact.configs().stream()
            .map(config -> fact.framework().managesClients() ? withAssumption(config) : config)
            .toList(),
        fact.topics(),
        fact.subscribes(),
        fact.keepsPositions(),
        fact.readsRecords(),
        fact.copies(),
        modules.owning(fact.creation().file()),
        fact.topicPatterns());
  }

  /**
   * A framework takes its settings from the application's files, which a config server may add to.
   * Code that loads a file of its own is meant to get them there.
   */
  private ClientConfig withAssumption(ClientConfig config) {
    boolean isOwn = !config.settings().isEmpty() || config.naming().isPresent();
    return !config.complete()
            && config.unreadSource().isEmpty()
            && isOwn
            && facts.areOnlyImportsUnseen()
        ? config.withOnlyUnread("the imported configuration")
        : config;
  }

  /** Returns the consumer of the poll or listener at {@code entry}, whose creation is not seen. */
  Consumer unseen(Site entry) {
    return new Consumer(
        entry,
        Framework.KAFKA_CLIENTS,
        List.of(ClientConfig.unknown(ClientRole.CONSUMER)),
        List.of(),
        false,
        false,
        true,
        new Copies.Unclear(),
        modules.owning(entry.file()),
        List.of());
  }
}
