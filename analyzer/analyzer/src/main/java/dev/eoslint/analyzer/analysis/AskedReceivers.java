package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.receiver.KeyReceivers;
import dev.eoslint.analyzer.receiver.KeyedRequest;
import dev.eoslint.analyzer.receiver.Reception;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The answers that a unit got on the receivers of its requests. These lie outside its class path,
 * so its facts hold only while the answers stay the same.
 */
record AskedReceivers(Map<KeyedRequest, Optional<Reception>> answers) {

  AskedReceivers() {
    this(new ConcurrentHashMap<>());
  }

  /** Returns a view of {@code receivers} that records here. */
  KeyReceivers track(KeyReceivers receivers) {
    return request -> answers.computeIfAbsent(request, receivers::notNamingKeyOf);
  }

  boolean areUnchangedIn(KeyReceivers later) {
    return answers.entrySet().stream()
        .allMatch(answer -> later.notNamingKeyOf(answer.getKey()).equals(answer.getValue()));
  }
}
