package dev.eoslint.analyzer.model;

import java.util.Locale;

/**
 * What shows that the mistake of a main check is absent. A place without grounds is not checked.
 * {@code docs/reference/main-checks.md} lists them all.
 */
public sealed interface PassGrounds {

  /** Returns the name of its constant. */
  String name();

  /** Returns a sentence on what the sources cannot show, and a pass takes for granted. */
  String assumption();

  /** Returns its name in reports, such as {@code key-from-record}. */
  default String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The grounds for auto-commit and the isolation level. */
  enum OfSetting implements PassGrounds {
    /** It has the safe value in every environment. */
    SAFE_CONSTANT("Nothing outside the repository overrides the setting."),
    /** A default is safe, and no file of the repository replaces it. */
    SAFE_DEFAULT("The deployment keeps the default."),
    /** Kafka Streams controls it under exactly-once. */
    SET_BY_STREAMS("Nothing outside the repository overrides processing.guarantee.");

    private final String assumption;

    OfSetting(String assumption) {
      this.assumption = assumption;
    }

    @Override
    public String assumption() {
      return assumption;
    }
  }

  /** The grounds for a transactional id. */
  enum OfId implements PassGrounds {
    /** It includes the name of the host or pod, or a random value. */
    UNIQUE_PART(
        "Instances have different host names, and nothing outside the repository overrides the id."),
    /** It is constant, and the deployment never runs two instances at once. */
    SINGLE_INSTANCE("No other deployment uses the same Kafka cluster with this id.");

    private final String assumption;

    OfId(String assumption) {
      this.assumption = assumption;
    }

    @Override
    public String assumption() {
      return assumption;
    }
  }

  /** The grounds for a transaction or a call in it. */
  enum OfCall implements PassGrounds {
    /** All its calls were followed, and none changes another system. */
    NO_EFFECT(
        "A call that is named like a read, a log or a conversion changes no other system, and a change in memory may be repeated."),
    /** It overwrites or deletes, and a retry does so at the same place. */
    SAME_STATE(
        "The receiver only stores the value, no other change of it comes before or during the retry, and a newer timestamp does no harm."),
    /** It carries an idempotency key that comes from the record. */
    KEY_FROM_RECORD(
        "The key differs between events, and the receiver honors it for as long as a retry can come."),
    /** It falsifies its own condition, so a retry matches nothing. */
    OWN_CONDITION("No later record lets an earlier one pass the condition again."),
    /** A unique key rejects the copy, and the code expects that. */
    UNIQUE_KEY("The key exists in the production store, and no part of it is null."),
    /** A check skips it in a retry, and the mark is stored before it or commits with it. */
    DUPLICATE_CHECK(
        "The mark outlasts every retry, and two consumers never pass the check for one event at once."),
    /** It inserts rows after deleting those of an earlier attempt. */
    REPLACES_ROWS("The delete matches all inserted rows."),
    /** It runs only after the Kafka transaction has committed. */
    AFTER_COMMIT("A call that a crash after the commit loses is not needed.");

    private final String assumption;

    OfCall(String assumption) {
      this.assumption = assumption;
    }

    @Override
    public String assumption() {
      return assumption;
    }
  }
}
