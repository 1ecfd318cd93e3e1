package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chains of records that {@code publish()}, {@code share()} and their like subscribe to once. What
 * comes before the operator runs there, and each subscriber goes on with the elements that reach
 * it.
 *
 * <p>Source: {@code FluxPublish}, {@code FluxAutoConnect} and {@code FluxRefCount}.
 */
final class SharedChains implements PublisherSource {
  private static final String SHARED = "shared elements";

  /** What has reached each operator. A publisher has its index here as its first argument. */
  private final List<Gathering> arrived = new ArrayList<>();

  /** Returns whether the call only decides when a shared chain starts. */
  static boolean isConnectedBy(Invocation call) {
    return ReactiveOperator.ofReactor(call.method()).kind() == Kind.CONNECT
        && call.receiverAs(LibraryObject.class)
            .flatMap(Publisher::of)
            .filter(made -> made.operator().equals(SHARED))
            .isPresent();
  }

  /** Runs {@code chain}, and returns the publisher of what it emits. */
  AbstractValue share(AbstractValue chain, Subscription subscription, Invocation call) {
    Path path =
        new Path(
            call.state().fork(),
            call.frame(),
            call.engine(),
            Path.Place.OUT_OF_VIEW,
            0,
            Optional.empty());
    Gathering gathering = subscription.waitFor(chain, path);
    if (path.isReachable()) {
      call.state().become(path.state());
    }
    Publisher operator =
        new Publisher(call.method(), Optional.of(chain), List.of(), true, call.site());
    gathering.passing(path).observer().ifPresent(observer -> observer.isShared(operator));
    arrived.add(gathering);
    AbstractValue index = AbstractValue.known(String.valueOf(arrived.size() - 1), call.site());
    return RecordChain.marked(
        Publisher.origin(SHARED, List.of(index, gathering.element()), true, call), call.state());
  }

  @Override
  public boolean subscribe(
      Publisher origin, Subscription subscription, Path path, Downstream downstream) {
    Optional<Path> passing =
        origin
            .argument(0)
            .filter(any -> origin.operator().equals(SHARED))
            .flatMap(AbstractValue::text)
            .map(index ->
                path.at(Path.Place.ELSEWHERE)
                    .withContext(arrived.get(Integer.parseInt(index)).passing(path).context()));
    passing.ifPresent(at -> {
      if (at.place() != Path.Place.OUT_OF_VIEW) {
        at.observer().ifPresent(ChainObserver::isSubscribed);
      }
      at.mayFail();
      subscription.one(origin.arguments().get(1), origin.site(), at, downstream);
    });
    return passing.isPresent();
  }
}
