package dev.eoslint.analyzer.dialect.mutiny;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Site;
import java.util.stream.Stream;

/**
 * The part of a chain whose failures an operator can replace by a success.
 *
 * @param site the operator that recovers
 */
public record Recovery(Site site) implements Frame.EnclosingScope {

  /** Returns the recoveries among {@code scopes}. */
  public static Stream<Recovery> among(Stream<Frame.EnclosingScope> scopes) {
    return scopes.filter(Recovery.class::isInstance).map(Recovery.class::cast);
  }
}
