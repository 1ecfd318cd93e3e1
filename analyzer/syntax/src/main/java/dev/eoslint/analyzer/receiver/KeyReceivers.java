package dev.eoslint.analyzer.receiver;

import java.util.Optional;

/** Tells what becomes of the key of a request at its receiver. */
@FunctionalInterface
public interface KeyReceivers {

  /**
   * Returns the endpoint that gets a request, if exactly one in the repository matches and its
   * application does not name the header.
   */
  Optional<Reception> notNamingKeyOf(KeyedRequest request);
}
