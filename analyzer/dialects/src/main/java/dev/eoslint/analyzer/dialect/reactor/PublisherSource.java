package dev.eoslint.analyzer.dialect.reactor;

/** Semantics of a library whose methods return publishers made with {@link Publisher#origin}. */
public interface PublisherSource {

  /** Subscribes to {@code origin} and returns whether it is one of this library. */
  boolean subscribe(Publisher origin, Subscription subscription, Path path, Downstream downstream);
}
