package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.QueryAnswer;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Value;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The origins of a value. This is the one place that says whether a retry has the same key.
 *
 * @param parts none for {@code null}
 * @param cause names what makes the value depend on the attempt or the instance
 */
public record ValueOrigins(Set<Origin> parts, String cause) {
  private static final ValueOrigins NONE = new ValueOrigins(Set.of(), "");

  public static ValueOrigins of(Origin origin) {
    return new ValueOrigins(Set.of(origin), "");
  }

  public static ValueOrigins of(AbstractValue value, State state) {
    if (value instanceof AbstractValue.Null) {
      return NONE;
    } else if (!value.references().isEmpty()) {
      return ofSources(Sources.of(value, state), state);
    } else if (Hashes.includesTextOfArray(value)) {
      return generatedBy("toString() of an array");
    }
    ValueOrigins own =
        ofText(value.asValue(), value.sources(), state)
            .and(Hashes.includesDefaultText(value) ? of(Origin.HASH) : NONE);
    // A constant that a branch on the record has chosen.
    ValueOrigins chosen =
        own.isOnly(Origin.CONSTANT) && !value.sources().isEmpty()
            ? ofSources(value.sources(), state)
            : NONE;
    // What a query has returned may be the row of the first attempt, under the id that it got then.
    return Label.GENERATED
        .among(value.sources(), state)
        .filter(any -> !own.parts.contains(Origin.STORED))
        .map(label -> generatedBy(label.name()))
        .reduce(own.and(chosen), ValueOrigins::and);
  }

  public static ValueOrigins generatedBy(String generator) {
    return new ValueOrigins(Set.of(Origin.ATTEMPT), generator);
  }

  /** Returns the origins of a key that is made of all of {@code values}. */
  public static ValueOrigins ofAll(Collection<AbstractValue> values, State state) {
    return union(values.stream().map(value -> of(value, state)));
  }

  /** Returns the origins of {@code value} and of its fields or entries, as for a composite id. */
  public static ValueOrigins ofContent(AbstractValue value, State state) {
    return value
        .onlyObject()
        .flatMap(state::object)
        .map(Sources::parts)
        .filter(parts -> !parts.isEmpty())
        .map(parts ->
            union(
                parts.stream()
                    .map(part -> of(part, state))
                    .sorted(Comparator.comparing(ValueOrigins::cause))))
        .orElseGet(() -> of(value, state));
  }

  public static ValueOrigins union(Stream<ValueOrigins> all) {
    return all.reduce(NONE, ValueOrigins::and);
  }

  private ValueOrigins and(ValueOrigins other) {
    Set<Origin> both = EnumSet.noneOf(Origin.class);
    both.addAll(parts);
    both.addAll(other.parts);
    return new ValueOrigins(
        both, parts.contains(Origin.ATTEMPT) || other.cause.isEmpty() ? cause : other.cause);
  }

  /**
   * Returns what gives a retry another value, if that is certain. A host name alone is the key of
   * that host's own entry.
   */
  public Optional<String> generator() {
    return parts.contains(Origin.ATTEMPT)
            || parts.containsAll(Set.of(Origin.INSTANCE, Origin.RECORD))
        ? Optional.of(cause)
        : Optional.empty();
  }

  public boolean changesOnRetry() {
    return generator().isPresent();
  }

  /**
   * Returns whether nothing shows that a retry has the same value. A query without record data, as
   * for a count, may give another answer.
   */
  public boolean isUntraced() {
    return !parts.contains(Origin.RECORD)
        && (parts.contains(Origin.UNKNOWN) || parts.contains(Origin.STORED));
  }

  /** Returns whether a part was not traced, and nothing that is known speaks against the value. */
  public boolean isPartlyUnknown() {
    return (isUntraced() || parts.contains(Origin.UNKNOWN))
        && !parts.contains(Origin.HASH)
        && flaw().isEmpty();
  }

  /** Returns whether the value is seen to come from the record, and no part of it is unknown. */
  public boolean isOfRecord() {
    return parts.contains(Origin.RECORD) && !parts.contains(Origin.UNKNOWN) && !changesOnRetry();
  }

  /** Returns whether it is of the record, and keeps enough of it to tell events apart. */
  public boolean identifiesRecord() {
    return isOfRecord() && !parts.contains(Origin.HASH);
  }

  /** Returns why the value is certainly useless as an idempotency key. */
  public Optional<String> flaw() {
    if (parts.isEmpty()) {
      return Optional.of("has no value");
    } else if (parts.contains(Origin.EARLIER_REQUESTS)) {
      return Optional.of("is appended to the values of earlier requests instead of replacing them");
    } else if (isOnly(Origin.CONSTANT, Origin.INSTANCE)) {
      return Optional.of("is the same for every record");
    } else if (isOnly(Origin.CONSTANT, Origin.INSTANCE, Origin.PARTITION)) {
      return Optional.of("is the same for all records of a partition");
    }
    return generator()
        .map(name ->
            parts.contains(Origin.ATTEMPT)
                ? "comes from '%s' and changes on every retry".formatted(name)
                : "comes from '%s' and changes when another consumer retries".formatted(name));
  }

  private boolean isOnly(Origin... allowed) {
    return List.of(allowed).containsAll(parts);
  }

  private static ValueOrigins ofText(Value text, Set<Integer> sources, State state) {
    if (text instanceof Value.Random random) {
      return generatedBy(random.evidence());
    } else if (text instanceof Value.PerInstance instance) {
      return sources.isEmpty()
              || instance.nameOfPod()
              || Label.PARTITION.among(sources, state).findAny().isEmpty()
          ? new ValueOrigins(Set.of(Origin.INSTANCE), instance.evidence())
          : of(Origin.PARTITION);
    } else if (text instanceof Value.Composite composite) {
      return union(composite.parts().stream().map(part -> ofText(part, sources, state)));
    } else if (text instanceof Value.OneOf choice) {
      return either(
          choice.alternatives().stream().map(each -> ofText(each, sources, state)).toList());
    }
    return text instanceof Value.Unknown unknown
        ? ofUnknown(unknown, sources, state)
        : of(Origin.CONSTANT);
  }

  /** A random id that only replaces a missing one may never be used. */
  private static ValueOrigins either(List<ValueOrigins> alternatives) {
    boolean allChange = alternatives.stream().allMatch(ValueOrigins::changesOnRetry);
    return union(
        alternatives.stream()
            .map(each -> each.changesOnRetry() && !allChange ? of(Origin.UNKNOWN) : each));
  }

  private static ValueOrigins ofUnknown(Value.Unknown text, Set<Integer> sources, State state) {
    if (text.common().equals(Optional.of(CommonPart.THREAD))) {
      return new ValueOrigins(Set.of(Origin.INSTANCE), "Thread.currentThread()");
    }
    boolean ofPartition =
        text.common().equals(Optional.of(CommonPart.TOPIC_NAME))
            || Label.PARTITION
                .among(sources, state)
                .anyMatch(label -> text.innermostOrigin().equals(Optional.of(label.site())));
    return ofPartition ? of(Origin.PARTITION) : ofSources(sources, state);
  }

  private static ValueOrigins ofSources(Set<Integer> sources, State state) {
    return sources.isEmpty()
        ? of(Origin.UNKNOWN)
        : union(sources.stream().map(source -> of(originOf(source, state))));
  }

  private static Origin originOf(int source, State state) {
    if (GeneratedId.labels(source, state)) {
      return Origin.UNKNOWN;
    } else if (Label.HASH.among(Set.of(source), state).findAny().isPresent()) {
      return Origin.HASH;
    }
    return isStored(source, state) ? Origin.STORED : Origin.RECORD;
  }

  private static boolean isStored(int source, State state) {
    return state.statuses(source).stream()
        .anyMatch(fact -> fact instanceof StoredRead || fact instanceof QueryAnswer);
  }
}
