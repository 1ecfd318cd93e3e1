package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.stream.Stream;

/** The transactional ids of which the sources do not show whether they differ between instances. */
public final class UnknownIds {

  private UnknownIds() {}

  /** Returns a gap for each such id. */
  public static Stream<CoverageGap> gaps(KafkaApplication application) {
    return in(application).map(UnknownIds::gap).distinct();
  }

  static Stream<TransactionalIdentity> in(KafkaApplication application) {
    return application.producers().stream()
        // The workers of a Flink job share their prefix by design.
        .filter(producer -> !producer.framework().takesCheckpoints())
        .flatMap(
            producer ->
                producer.identities().stream()
                    .filter(identity -> isOpen(identity, producer))
                    .filter(
                        identity ->
                            !Provenance.isSameInEveryInstance(
                                identity, producer.module(), application)));
  }

  private static boolean isOpen(TransactionalIdentity identity, Producer producer) {
    Value value = identity.value();
    // The profiles that set an injected property each have an identity of their own.
    boolean judgedPerProfile = value instanceof Value.OneOf && producer.identities().size() > 1;
    return value.text().isEmpty()
        && !identity.keepsDefaults()
        && !Provenance.differs(value)
        && !judgedPerProfile;
  }

  static CoverageGap gap(TransactionalIdentity identity) {
    List<String> variables = identity.value().variables();
    String subject = identity.prefix() ? "transaction id prefix" : "transactional.id";
    return new CoverageGap(
        identity.site(),
        CoverageGap.Kind.UNKNOWN_SETTING,
        "The value of the %s is not known, so instances may share it.".formatted(subject),
        variables.isEmpty()
            ? "Add a part that is unique to each instance, such as the variable HOSTNAME with a random default."
            : "Set %s from the pod name in a deployment file, or add the variable HOSTNAME to the id."
                .formatted(String.join(" or ", variables)));
  }
}
