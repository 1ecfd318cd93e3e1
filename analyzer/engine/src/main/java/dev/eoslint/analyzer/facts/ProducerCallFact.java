package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One call of a producer as it was seen in one execution.
 *
 * @param sightings the protocol states that the producer could be in, and what proves each
 * @param producer the producer, if its creation was seen
 * @param conditional whether a condition inside the loop around it decides on the call
 * @param handling whether an exception was caught before, which the code around it handles
 * @param path the calls that led to it
 */
public record ProducerCallFact(
    Site site,
    ProducerCall.Kind kind,
    Map<ProducerState, Sighting> sightings,
    Optional<ClientFact> producer,
    boolean conditional,
    boolean handling,
    List<CallStep> path) {
  public List<ProducerState> before() {
    return List.copyOf(sightings.keySet());
  }
}
