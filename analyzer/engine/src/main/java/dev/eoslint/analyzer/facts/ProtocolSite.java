package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A place in the sources that initializes a producer, or begins or ends a transaction.
 *
 * @param producer the producer, if its creation was seen
 * @param files the files of its class and of the super classes
 */
public record ProtocolSite(
    Site site,
    ProducerCall.Kind kind,
    Optional<ClientFact> producer,
    Timing timing,
    Set<String> files) {

  /** Creates a place in the code of {@code type}. */
  public ProtocolSite(
      Site site,
      ProducerCall.Kind kind,
      Optional<ClientFact> producer,
      Timing timing,
      TypeSymbol type) {
    this(
        site,
        kind,
        producer,
        timing,
        type.lineage().stream()
            .map(each -> each.declaration().nameSite().file())
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** When it runs, relative to the other calls of its producer. */
  public enum Timing {
    /** In an order that an execution has shown. */
    KNOWN,
    /** Only if code outside the project calls its method, so never while {@code main} runs. */
    UNCALLED,
    /** When a framework or some caller chooses. */
    ON_DEMAND,
    /** At any time, in a task or a callback. */
    DEFERRED
  }
}
