package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The way of records from their source to outputs and effects, with the evidence that a verdict
 * needs. Unlike a {@link Pipeline}, it need not have a consumer.
 *
 * @param entry the poll, the listener's annotation, or whatever else starts it
 * @param origin what it is and what it is called
 * @param module the module that owns it
 * @param consumer who reads the records, if a consumer of the model does
 * @param inputs the topics that it reads
 * @param claims when offsets are committed and what becomes of failures; all of them apply
 * @param outputs what it sends
 * @param effects what it changes outside Kafka
 * @param grounds what else bears on all outputs and effects
 * @param unseenWork what bears on code that is not seen, and on no known output or effect
 * @param transactionPerRecord what opens a transaction for each record, if anything does
 * @param reached the methods and lambdas that it runs
 * @param plugIn what joins a connector of Kafka Connect and the project's own task for it
 * @param review the places where it could lose or repeat a record, with their outcomes
 * @param retries what a fix that makes it retry has to allow for
 * @param fixContext what the code of a fix can use
 */
public record Flow(
    Site entry,
    Origin origin,
    ApplicationModule module,
    Optional<Consumer> consumer,
    List<Value> inputs,
    List<Claim> claims,
    List<Output> outputs,
    List<SideEffect> effects,
    Grounds grounds,
    Grounds unseenWork,
    Optional<Site> transactionPerRecord,
    List<Site> reached,
    Optional<PlugIn> plugIn,
    Review review,
    RetryContext retries,
    FixContext fixContext) {

  /** Copies the lists. */
  public Flow {
    inputs = List.copyOf(inputs);
    claims = List.copyOf(claims);
    outputs = List.copyOf(outputs);
    effects = List.copyOf(effects);
    reached = List.copyOf(reached);
  }

  /** Returns whether it commits offsets or sends records in a Kafka transaction. */
  public boolean isTransactional() {
    return Stream.concat(
            claims.stream(), outputs.stream().flatMap(output -> output.confirmation().stream()))
        .map(Claim::fact)
        .anyMatch(fact ->
            fact == Claim.Commit.IN_TRANSACTION || fact == Claim.Confirmation.IN_TRANSACTION);
  }

  /** Returns whether it commits its offsets in a transaction, so that an abort repeats its work. */
  public boolean commitsInTransaction() {
    return claims.stream().anyMatch(claim -> claim.fact() == Claim.Commit.IN_TRANSACTION);
  }

  /**
   * The part that a flow plays in a plug-in of Kafka Connect.
   *
   * @param connectorClasses the class or alias that a configuration names, or the qualified names
   *     of the connectors that start a task
   */
  public record PlugIn(Role role, List<String> connectorClasses) {
    /** Copies the list. */
    public PlugIn {
      connectorClasses = List.copyOf(connectorClasses);
    }

    /** Which side of the plug-in it is. */
    public enum Role {
      CONFIGURATION,
      SINK_TASK,
      SOURCE_TASK
    }
  }

  /** What drives a flow. Later releases may add more. */
  public enum Kind {
    LOOP("poll loop"),
    LISTENER("listener"),
    TOPOLOGY("Streams topology"),
    /** Code that sends records and consumes none. */
    PRODUCER("producer"),
    JOB("job"),
    CONNECTOR("connector");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    /** Returns what people call it. */
    public String label() {
      return label;
    }
  }

  /**
   * What a flow is.
   *
   * @param framework what people call the framework: {@code "Spring Kafka"}
   * @param qualifiedName {@code com.acme.OrderRelay.run}, or the name of a connector
   * @param name the same for people: {@code OrderRelay.run}
   * @param declaration the method with its annotations, or the entry in a configuration file
   */
  public record Origin(
      Kind kind, String framework, String qualifiedName, String name, Site declaration) {}

  /**
   * A send of a flow.
   *
   * @param producer who sends it, if a producer of the model does
   * @param confirmation a {@link Claim.Confirmation}; empty when the sources do not show one
   * @param grounds what else bears on this output alone
   */
  public record Output(
      Site site,
      Value topic,
      Optional<Producer> producer,
      Optional<Claim> confirmation,
      Grounds grounds) {}

  /**
   * An effect of a flow.
   *
   * @param grounds what else bears on this effect alone
   */
  public record SideEffect(Effect effect, Grounds grounds) {}
}
