package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a value is the same in every instance of an application, by where its parts come
 * from.
 *
 * <p>A part is the same if it is a constant, a {@link CommonPart}, a variable that keeps such a
 * default, or a setting that replicas share by its nature: the application's name, its port, its
 * group id or a topic. Any other variable of the deployment may differ.
 */
public final class Provenance {
  /**
   * The part that Spring Kafka 2 appends to a prefix, but only in the transactions of listeners.
   */
  public static final String PER_PARTITION = "group.topic.partition";

  private Provenance() {}

  /** Returns whether code makes {@code value} of constants and common parts, and of no variable. */
  public static boolean isComputedAlike(Value value) {
    return leavesOf(value).allMatch(leaf -> leaf instanceof Value.Known || isCommon(leaf));
  }

  /** Returns whether all replicas of {@code module} have {@code identity}. */
  public static boolean isSameInEveryInstance(
      TransactionalIdentity identity, ApplicationModule module, KafkaApplication application) {
    return !canBeBlank(identity.value())
        && isSame(
            identity.value(),
            identity,
            variable ->
                (isCommonProperty(variable) && !mayBeSetApart(variable, module, application))
                    || namesGroup(variable, module, application)
                    || namesTopic(variable, module, application));
  }

  /**
   * Returns whether a variable in {@code identity} is also part of a group id in {@code module}.
   */
  public static boolean followsGroupId(
      TransactionalIdentity identity, ApplicationModule module, KafkaApplication application) {
    return isSameInEveryInstance(identity, module, application)
        && leavesOf(identity.value())
            .anyMatch(leaf ->
                leaf instanceof Value.External variable
                    && namesGroup(variable, module, application));
  }

  /** How an id compares between the instances of an application. */
  public enum Sharing {
    SAME,
    DIFFERENT,
    UNKNOWN
  }

  /** Returns how {@code identity} compares between the replicas of {@code module}. */
  public static Sharing sharingOf(
      TransactionalIdentity identity, ApplicationModule module, KafkaApplication application) {
    if (isSameInEveryInstance(identity, module, application)) {
      return Sharing.SAME;
    }
    return differs(identity.value()) ? Sharing.DIFFERENT : Sharing.UNKNOWN;
  }

  /** Returns whether a part of {@code value}, or of a default in it, is unique to an instance. */
  public static boolean differs(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream().anyMatch(Provenance::differs);
    } else if (value instanceof Value.OneOf oneOf) {
      return oneOf.alternatives().stream().anyMatch(Provenance::differs);
    } else if (value instanceof Value.External external) {
      return external.defaultValue().filter(Provenance::differs).isPresent();
    }
    return value instanceof Value.PerInstance || value instanceof Value.Random;
  }

  /** Returns whether a variable is one that replicas share, such as the application's name. */
  public static boolean isCommonProperty(Value.External variable) {
    return Guess.COMMON_PROPERTY.matches(variable.name());
  }

  static boolean hasCommonPart(Value value) {
    return leavesOf(value).anyMatch(Provenance::isCommon);
  }

  private static boolean isSame(
      Value value, TransactionalIdentity identity, Predicate<Value.External> ofAllReplicas) {
    return leavesOf(value)
        .allMatch(leaf -> {
          if (!(leaf instanceof Value.External variable)) {
            return isComputedAlike(leaf);
          }
          // ${APP_NAME:${HOSTNAME}} differs as long as nobody sets it.
          boolean sameByDefault =
              variable
                  .defaultValue()
                  .map(fallback -> isSame(fallback, identity, ofAllReplicas))
                  .orElse(true);
          return sameByDefault
              && (identity.keepsDefaultOf(variable.name()) || ofAllReplicas.test(variable));
        });
  }

  /**
   * Two Compose services can run one module with SERVER_PORT 8081 and 8082. Had they set one text,
   * it would be a constant.
   */
  private static boolean mayBeSetApart(
      Value.External variable, ApplicationModule module, KafkaApplication application) {
    return application.deployments().stream()
            .filter(deployment -> deployment.module().filter(module::equals).isPresent())
            .filter(deployment ->
                variable.origins().stream()
                    .anyMatch(origin -> origin.file().equals(deployment.site().file())))
            .mapToLong(Deployment::instances)
            .sum()
        > 1;
  }

  /** A blank id turns transactions off or is rejected, so no instances meet under it. */
  private static boolean canBeBlank(Value value) {
    return value instanceof Value.OneOf choice
        ? choice.alternatives().stream().anyMatch(Provenance::canBeBlank)
        : value.textByDefault().filter(String::isBlank).isPresent();
  }

  private static boolean isCommon(Value leaf) {
    return leaf instanceof Value.Unknown unknown && unknown.common().isPresent();
  }

  /**
   * A group may be meant for one instance, unless its name or a transaction over its records says
   * otherwise.
   */
  private static boolean namesGroup(
      Value.External part, ApplicationModule module, KafkaApplication application) {
    Stream<Consumer> consumers =
        Guess.GROUP_PROPERTY.matches(part.name())
            ? application.consumers().stream()
            : application.pipelines().stream()
                .filter(pipeline -> pipeline.transaction().isPresent())
                .map(Pipeline::consumer);
    return consumers
        .filter(consumer -> consumer.module().equals(module))
        .flatMap(consumer -> consumer.configs().stream())
        .flatMap(config -> config.lastSetting("group.id").stream())
        .flatMap(group -> leavesOf(group.value()))
        .anyMatch(part::sameMeaning);
  }

  /** Only a whole name counts: "replies-" + NODE is a topic of one instance. */
  private static boolean namesTopic(
      Value.External part, ApplicationModule module, KafkaApplication application) {
    return application.consumers().stream()
        .filter(consumer -> consumer.module().equals(module))
        .flatMap(consumer -> consumer.topics().stream())
        .anyMatch(part::sameMeaning);
  }

  private static Stream<Value> leavesOf(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream().flatMap(Provenance::leavesOf);
    }
    return value instanceof Value.OneOf choice
        ? choice.alternatives().stream().flatMap(Provenance::leavesOf)
        : Stream.of(value);
  }
}
