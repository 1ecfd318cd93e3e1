package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.dialect.reactor.Path.Place;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Engine.Raised;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Trait;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code Mono} and {@code Flux}: chains are remembered, and run when somebody subscribes. */
public final class ReactiveSemantics implements LibrarySemantics, PublisherSource {

  private final LibrarySemantics requests;
  private final SharedChains shared = new SharedChains();

  /**
   * Creates the semantics.
   *
   * @param requests know what happens when somebody waits for a publisher of another library, such
   *     as the answer to an HTTP request
   */
  public ReactiveSemantics(LibrarySemantics requests) {
    this.requests = requests;
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(Publisher.MONO) || qualifiedName.equals(Publisher.FLUX);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    Optional<JavaType> type = invocation.type().filter(Publisher::isPublisher);
    if (SharedChains.isConnectedBy(invocation)) {
      return invocation.receiver();
    }
    if (continuesUnseenPublisher(invocation)) {
      return Optional.of(
          invocation.method().equals("subscribe") ? subscribe(invocation) : made(invocation));
    } else if (type.isEmpty()) {
      return Optional.empty();
    } else if (invocation.receiver().isEmpty()) {
      return Optional.of(made(invocation));
    }
    Optional<LibraryObject> receiver = invocation.receiverAs(LibraryObject.class);
    return receiver.isEmpty() ? Optional.empty() : onPublisher(receiver.get(), invocation);
  }

  /**
   * What a reactive repository or client returns often has no known type. In the handling of an
   * element that a library follows, an operator's name shows that it is a publisher.
   */
  private static boolean continuesUnseenPublisher(Invocation call) {
    ReactiveOperator operator = ReactiveOperator.ofReactor(call.method());
    if (operator.blocks()
        || !(operator.showsChain() || operator.is(Trait.IF_TYPED))
        || ElementContext.around(call.frame()).isEmpty()) {
      return false;
    }
    boolean opaque = call.receiver().filter(AbstractValue.Opaque.class::isInstance).isPresent();
    boolean foreign =
        call.receiverAs(LibraryObject.class)
            .filter(object -> Publisher.of(object).isEmpty())
            .isPresent();
    return call.type()
        .map(type -> Publisher.isPublisher(type) && (opaque || foreign))
        .orElse(opaque && operator.showsChain());
  }

  /** Chains fail as what they are made of fails. */
  @Override
  public Optional<List<Failure>> failures(Invocation invocation) {
    boolean chain =
        invocation.type().filter(Publisher::isPublisher).isPresent()
            && (invocation.receiver().isEmpty()
                || invocation.receiverAs(LibraryObject.class).flatMap(Publisher::of).isPresent());
    return chain ? Optional.of(List.of()) : Optional.empty();
  }

  private Optional<AbstractValue> onPublisher(LibraryObject receiver, Invocation invocation) {
    AbstractValue chain = invocation.receiver().orElseThrow();
    Path path = Path.of(invocation);
    Optional<AbstractValue> ours = Publisher.of(receiver).map(any -> chain);
    return switch (ReactiveOperator.ofReactor(invocation.method()).kind()) {
      case SUBSCRIBE, TO_FUTURE -> ours.map(any -> subscribe(invocation));
      case BLOCK, BLOCK_FIRST, BLOCK_OPTIONAL ->
          ours.map(any -> subscription(invocation).waitFor(chain, path).element());
      case TO_ITERABLE, TO_STREAM ->
          ours.map(any -> path.listOf(subscription(invocation).waitFor(chain, path).element()));
      case APPLY -> invocation.argument(0).map(code -> path.run(code, List.of(chain)));
      case SHARE -> Optional.of(subscribedOnce(invocation));
      default -> Optional.of(made(invocation));
    };
  }

  private AbstractValue subscribedOnce(Invocation invocation) {
    AbstractValue chain = invocation.receiver().orElseThrow();
    if (RecordChain.isOne(chain, invocation.state())) {
      return shared.share(chain, new Subscription(requests, invocation.site(), true), invocation);
    }
    onEscape(chain, invocation.state(), invocation.frame(), invocation.engine());
    return invocation.derivedResult();
  }

  @Override
  public boolean subscribe(
      Publisher origin, Subscription subscription, Path path, Downstream downstream) {
    return shared.subscribe(origin, subscription, path, downstream);
  }

  private static AbstractValue made(Invocation invocation) {
    State state = invocation.state();
    AbstractValue made = state.reference(Publisher.madeBy(invocation));
    return invocation.receiver().filter(chain -> RecordChain.isOne(chain, state)).isPresent()
        ? RecordChain.marked(made, state)
        : made;
  }

  private Subscription subscription(Invocation invocation) {
    return new Subscription(requests, invocation.site(), !invocation.method().equals("subscribe"));
  }

  private AbstractValue subscribe(Invocation invocation) {
    Path path =
        Path.of(invocation).mapContext(context -> context.entering(Optional.of(invocation.site())));
    List<Raised> raised =
        path.engine()
            .attempt(engine ->
                subscription(invocation)
                    .to(
                        invocation.receiver().orElseThrow(),
                        path.with(engine),
                        consumer(invocation)));
    List<Path> ends = new ArrayList<>(List.of(path.fork()));
    for (Raised each : raised) {
      Path failed = path.with(each.state());
      runArgument(1, List.of(AbstractValue.opaque()), invocation, failed);
      ends.add(failed);
    }
    path.meet(ends);
    runArgument(2, List.of(), invocation, path.aside());
    return invocation.derivedResult();
  }

  private static Downstream consumer(Invocation invocation) {
    Downstream consumer = (element, at) -> runArgument(0, List.of(element), invocation, at);
    return consumer.through(at -> {
      if (at.context().filter(ElementContext::asynchronous).isPresent()) {
        ElementContext.around(invocation.frame())
            .flatMap(ElementContext::observer)
            .ifPresent(observer -> observer.forks(invocation.site()));
      }
      return at;
    });
  }

  private static void runArgument(
      int index, List<AbstractValue> arguments, Invocation invocation, Path path) {
    invocation.argument(index).filter(path::isCode).ifPresent(code -> path.run(code, arguments));
  }

  @Override
  public void onEscape(AbstractValue value, State state, Frame frame, Engine engine) {
    if (!value.references().isEmpty()) {
      subscribe(
          value, new Path(state.fork(), frame, engine, Place.OUT_OF_VIEW, 0, Optional.empty()));
    }
  }

  /**
   * Spring's containers subscribe to what a listener returns. A transaction that they hold open
   * ends when the listener returns, so that nothing of it happens inside.
   *
   * <p>Source: "Asynchronous {@code @KafkaListener} Return Types" in the reference of Spring for
   * Apache Kafka (since 3.2).
   */
  @Override
  public void answered(AbstractValue value, State state, Frame frame, Engine engine) {
    if (frame.scopes().stream().anyMatch(ScopeFact.class::isInstance)) {
      onEscape(value, state, frame, engine);
    } else {
      subscribe(value, new Path(state, frame, engine, Place.HERE, 0, Optional.empty()));
    }
  }

  private void subscribe(AbstractValue value, Path path) {
    path.state().objects(value, LibraryObject.class).stream()
        .filter(object -> Publisher.isPublisher(object.type()))
        .flatMap(object -> object.creation().stream())
        .findFirst()
        .ifPresent(site -> new Subscription(requests, site, true).waitFor(value, path));
  }
}
