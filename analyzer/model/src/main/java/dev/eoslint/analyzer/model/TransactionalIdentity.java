package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * The identity that the transaction coordinator knows a producer by.
 *
 * @param value the {@code transactional.id}, or the prefix that a framework makes ids from
 * @param site where it is set
 * @param prefix whether a framework appends its own counter
 * @param keepsDefaults whether the value has variables, each with a default that nothing in the
 *     repository overrides
 * @param assumptions the variables in the value that are taken to keep their defaults
 * @param unresolved whether it differs between instances only by placeholders in a file that the
 *     code loads as it is
 * @param fencing what keeps a zombie of its listeners from committing
 */
public record TransactionalIdentity(
    Value value,
    Site site,
    boolean prefix,
    boolean keepsDefaults,
    List<Assumption> assumptions,
    boolean unresolved,
    Fencing fencing) {

  /** How the old owner of a partition is fenced after a rebalance. Source: KIP-447. */
  public enum Fencing {
    /** By the generation of its group, or no listener uses the id. */
    BY_GROUP,
    /** Only by an id that holds the partition, and is the same in all instances. */
    BY_SHARED_ID,
    /** Only by a successor with the same id, which holds no partition. */
    BY_REUSED_ID,
    /** It depends on a version that the build does not show. */
    UNKNOWN,
    /** The id holds the partition only with a factory, a mode or a version that was not found. */
    UNTRACED
  }

  /**
   * A variable that nothing in the repository overrides.
   *
   * @param definition its only definition, if the default is taken from a file that is not seen to
   *     be loaded wherever the id is used
   */
  public record Assumption(String variable, Optional<Site> definition) {}

  /** Copies the assumptions. */
  public TransactionalIdentity {
    assumptions = List.copyOf(assumptions);
  }

  /** Returns this identity with the fencing of its listeners. */
  public TransactionalIdentity with(Fencing ofListeners) {
    return new TransactionalIdentity(
        value, site, prefix, keepsDefaults, assumptions, unresolved, ofListeners);
  }

  /** Creates an identity whose variables, if it has any, may be set. */
  public TransactionalIdentity(Value value, Site site, boolean prefix) {
    this(
        value,
        site,
        prefix,
        false,
        value.variables().stream()
            .filter(any -> false)
            .map(name -> new TransactionalIdentity.Assumption(name, Optional.empty()))
            .toList(),
        false,
        TransactionalIdentity.Fencing.BY_GROUP);
  }

  /** Returns whether nothing in the repository overrides the default of {@code variable}. */
  public boolean keepsDefaultOf(String variable) {
    return assumptions.stream().anyMatch(each -> each.variable().equals(variable));
  }

  /**
   * Returns the statement or entry that makes the value an id. Unlike {@link #site}, it is never
   * the declaration of a constant or property that code passes on, and that may have other readers.
   */
  public Site assignment() {
    return value.origins().stream()
        .reduce((inner, outer) -> outer)
        .filter(last -> last.isInCode() && !last.file().equals(site.file()))
        .orElse(site);
  }

  /**
   * Returns whether it has a variable in common with the group id of a consumer in {@code module},
   * and no part that may differ. Replicas share their group, and so this identity.
   */
  public boolean followsGroupId(ApplicationModule module, KafkaApplication application) {
    return Provenance.followsGroupId(this, module, application);
  }
}
