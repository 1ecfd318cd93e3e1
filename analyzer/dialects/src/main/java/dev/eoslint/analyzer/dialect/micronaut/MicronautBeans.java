package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Fork;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What Micronaut injects, and what its interceptors do around methods. */
record MicronautBeans(Producers producers, FactCollector facts) implements FrameworkModel {

  /** Source: {@code KafkaProducerFactory.getProducer}, which initializes the transactions. */
  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    Execution at = new Execution(state, frame, engine);
    return Members.of(MicronautTypes.CLIENT, variable.annotations(), owner)
        .filter(client -> KafkaTypes.isProducer(Optional.of(owner.resolve(variable.type()))))
        .map(client -> producer(producers.ofClient(client, owner, at), state));
  }

  private AbstractValue producer(Producers.Described producer, State state) {
    // Injection points with the same id and types share one producer.
    producer.fact().setCopies(new Copies.Unclear());
    Site site = producer.fact().creation();
    int id =
        state.allocate(
            new LibraryObject(
                JavaType.library(KafkaTypes.KAFKA_PRODUCER), Optional.of(site), Map.of()));
    state.setStatus(
        id,
        producer.transactional()
            ? new ProducerTypestate.Initialised(site)
            : new ProducerTypestate.Created(site, true));
    facts.attach(id, producer.fact());
    return new AbstractValue.Reference(id);
  }

  @Override
  public boolean runsElsewhere(MethodSymbol method, AbstractValue self, Frame frame) {
    return async(method).isPresent();
  }

  @Override
  public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    if (frame.detachments() > 0 && !frame.path().isEmpty() && async(method).isPresent()) {
      Site call = frame.path().get(frame.path().size() - 1).site();
      facts
          .trace()
          .startedBy(frame.detachments(), Optional.of(new Fork(call, Fork.Kind.TASK, Set.of())));
    }
    return interceptor(MicronautTypes.TRANSACTIONAL, method)
        .filter(annotation -> Transactions.around(frame).database().isEmpty())
        .map(annotation ->
            new TransactionBoundary(
                annotation.get("propagation").isPresent()
                    ? TransactionBoundary.Kind.UNKNOWN
                    : TransactionBoundary.Kind.DATABASE,
                annotation.site(),
                frame.path()));
  }

  /** Returns what makes {@code method} run on an executor. */
  static Optional<Site> async(MethodSymbol method) {
    return interceptor(MicronautTypes.ASYNC, method).map(Members::site);
  }

  /** A proxy is a subclass, so it also sees the calls on {@code this}. */
  private static Optional<Members> interceptor(String annotation, MethodSymbol method) {
    Method declared = method.declaration();
    return declared.isConstructor()
            || declared.isStatic()
            || declared.modifiers().contains("private")
        ? Optional.empty()
        : Members.of(annotation, method, method.owner());
  }
}
