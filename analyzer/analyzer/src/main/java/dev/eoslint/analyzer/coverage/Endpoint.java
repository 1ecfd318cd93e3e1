package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A call or annotation that consumes or sends records, as syntax and declared types show it.
 *
 * @param name what the sources call it: {@code consumer.poll()} or {@code @KafkaListener}
 * @param member the method or type that holds it, for people
 * @param extent the declaration of that member
 * @param channel the channel or binding, if a string names it
 */
public record Endpoint(
    Role role,
    Broker broker,
    Site site,
    String name,
    String member,
    Site extent,
    Optional<String> channel,
    Use use) {

  /** What an endpoint does. */
  public enum Role {
    /** A call that returns the next records. */
    POLL,
    /** The same in a share group. */
    SHARE_POLL,
    /** A call that begins a topology or a reactive chain. */
    SOURCE,
    /** An annotation that has a framework deliver records. */
    LISTENER,
    /** An annotation that has a framework inject the records as a stream. */
    INJECTED_STREAM,
    /** A call that creates a listener container. */
    CONTAINER,
    /** A call that sends. */
    SEND,
    /** An annotation that sends the result of a listener. */
    REPLY,
    /** An annotation that sends the result of any method. */
    OUTGOING,
    /** An annotation that has a framework implement a type with sends. */
    CLIENT;

    /** Returns whether it reads records rather than sends them. */
    public boolean consumes() {
      return switch (this) {
        case POLL, SHARE_POLL, SOURCE, LISTENER, INJECTED_STREAM, CONTAINER -> true;
        case SEND, REPLY, OUTGOING, CLIENT -> false;
      };
    }
  }

  /** What decides whether the records are Kafka's. */
  public enum Broker {
    /** They always are. */
    KAFKA,
    /** The binder of Spring Cloud Stream. */
    BINDER,
    /** The connector of a channel of MicroProfile Reactive Messaging. */
    CONNECTOR
  }

  /** What the syntax shows of its use. */
  public enum Use {
    ORDINARY,
    /** The call is a statement of its own. */
    RESULT_DISCARDED,
    /** It is in the method by which a client of the project passes the call on. */
    FORWARDING,
    /** It is in a private method that its file never mentions. */
    DEAD
  }
}
