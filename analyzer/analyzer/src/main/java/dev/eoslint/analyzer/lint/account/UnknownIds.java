package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.stream.Stream;

/** The transactional ids of which the sources do not show whether they differ between instances. */
public final class UnknownIds {
  private static final String ADD_UNIQUE_PART =
      "Add a part that is unique to each instance, such as the variable HOSTNAME with a random default.";

  private UnknownIds() {}

  /** Returns a gap for each such id. */
  public static Stream<CoverageGap> gaps(KafkaApplication application) {
    return in(application).map(id -> gap(id, application)).distinct();
  }

  static Stream<TransactionalIdentity> in(KafkaApplication application) {
    return application.producers().stream()
        .flatMap(producer ->
            producer.identities().stream().filter(id -> includes(id, producer, application)));
  }

  /**
   * Returns whether {@code identity} is such an id. The workers of a Flink job share theirs by
   * design.
   */
  static boolean includes(
      TransactionalIdentity identity, Producer producer, KafkaApplication application) {
    Value value = identity.value();
    return !producer.framework().takesCheckpoints()
        && value.text().isEmpty()
        && !identity.keepsDefaults()
        && !Provenance.differs(value)
        && !isJudgedPerProfile(identity, producer)
        && !Provenance.isSameInEveryInstance(identity, producer.module(), application);
  }

  /**
   * Returns whether {@code identity} is an injected property, and each profile that sets it has an
   * identity of its own. A profile that lacks the property matters only if no other is for
   * production.
   */
  static boolean isJudgedPerProfile(TransactionalIdentity identity, Producer producer) {
    List<TransactionalIdentity> others =
        producer.identities().stream()
            .filter(other -> !(other.value() instanceof Value.OneOf))
            .toList();
    return identity.value() instanceof Value.OneOf choice
        && choice.alternatives().stream()
            .allMatch(each ->
                others.stream()
                    .anyMatch(other ->
                        other.value().sameMeaning(each)
                            || (each instanceof Value.External
                                && Environments.holdsInProduction(producer, other))));
  }

  static CoverageGap gap(TransactionalIdentity identity, KafkaApplication application) {
    String subject = identity.prefix() ? "transaction id prefix" : "transactional.id";
    return new CoverageGap(
        identity.site(),
        CoverageGap.Kind.UNKNOWN_SETTING,
        "The value of the %s is not known, so instances may share it.".formatted(subject),
        stepFor(identity, identity.value().variables(), application));
  }

  /** Returns what makes an id with these variables unique, without ending its fencing. */
  static String stepFor(
      TransactionalIdentity id, List<String> variables, KafkaApplication application) {
    return application.producers().stream()
        .filter(producer -> producer.identities().contains(id))
        .flatMap(producer -> FencingById.of(id, producer, application).stream())
        .findFirst()
        .map(FencingById::advice)
        .orElseGet(() ->
            variables.isEmpty()
                ? ADD_UNIQUE_PART
                : "Set %s from the pod name in a deployment file, or add the variable HOSTNAME to the id."
                    .formatted(String.join(" or ", variables)));
  }
}
