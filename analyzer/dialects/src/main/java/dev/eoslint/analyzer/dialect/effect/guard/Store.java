package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.FailureDomain;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A table, collection or key space outside Kafka.
 *
 * @param names the names by which code refers to it, such as entity and table; empty if unknown
 */
public record Store(Optional<FailureDomain> domain, List<String> names) {

  /** Returns the store called {@code name}; any store of the domain if the name is empty. */
  public static Store of(FailureDomain domain, String name) {
    return new Store(Optional.of(domain), name.isEmpty() ? List.of() : List.of(name));
  }

  public static Store unknown() {
    return new Store(Optional.empty(), List.of());
  }

  public Store alsoNamed(List<String> others) {
    return new Store(domain, Stream.concat(names.stream(), others.stream()).distinct().toList());
  }

  /** Returns whether nothing shows that the two are different stores. */
  public boolean mayBe(Store other) {
    return (domain.isEmpty() || other.domain.isEmpty() || domain.equals(other.domain))
        && (names.isEmpty() || other.names.isEmpty() || is(other));
  }

  /** Returns whether the two have a name in common, whatever its naming convention. */
  public boolean is(Store other) {
    for (String name : names) {
      for (String another : other.names) {
        if (name.equals(another) || normalised(name).equals(normalised(another))) {
          return true;
        }
      }
    }
    return false;
  }

  boolean isRelational() {
    return domain.map(FailureDomain.RELATIONAL_DATABASE::equals).orElse(true);
  }

  /** Breaks ties where data flow cannot decide. It is never evidence on its own. */
  boolean isNamedLikeInbox() {
    return names.stream().anyMatch(IdempotencyNames::isInbox);
  }

  static String normalised(String name) {
    return Words.joined(
        name.endsWith("s") || name.endsWith("S") ? name.substring(0, name.length() - 1) : name);
  }
}
