package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/** A point at which a failure loses or duplicates a record that passes through a framework. */
public sealed interface DeliveryHazard {

  /** Returns the code or setting that opens the gap. */
  Site site();

  /** Returns the framework's own words for it. */
  default Explanation explanation() {
    return Explanation.NONE;
  }

  /**
   * One operation changes a database and sends a record.
   *
   * @param site the send
   * @param transaction what opens the database transaction, if there is one. If only a callback for
   *     its commit is seen, that stands for both the transaction and the write
   * @param redelivered whether a listener does it, so that a failed operation is repeated
   */
  record SplitWrite(
      Site site,
      Value topic,
      Site write,
      Optional<Site> transaction,
      Order order,
      boolean redelivered,
      List<CallStep> path,
      Explanation explanation)
      implements DeliveryHazard {

    /** Which of the two becomes permanent first. */
    public enum Order {
      /** The record is published while the database transaction is open. */
      SEND_FIRST,
      /** The database commits before the record is sent or its Kafka transaction commits. */
      DATABASE_FIRST,
      /** A relay marks or deletes the row before it sends it. */
      ROW_SETTLED_FIRST,
      /** The relay also deletes the rows that were added after it has read the table. */
      UNREAD_ROWS_SETTLED
    }
  }

  /**
   * A relay commits the mark on a row before the Kafka transaction that sends the row.
   *
   * @param site the write that marks or deletes the row
   */
  record RowSettledBeforeCommit(Site site, Site send, List<CallStep> path, Explanation explanation)
      implements DeliveryHazard {}

  /**
   * A send reports success as soon as its record is buffered.
   *
   * @param site the send, or the function whose result the framework sends
   * @param reliance the code that takes that report for the broker's confirmation
   */
  record BufferedSend(
      Site site, Value topic, Optional<Site> reliance, List<CallStep> path, Explanation explanation)
      implements DeliveryHazard {}

  /**
   * A loss or duplicate that the search for failures has found, or that the code or a setting
   * shows.
   *
   * @param site the cause
   * @param other a second place, as the kind says
   * @param work the send or effect that is lost or repeated
   * @param topic that of a send; empty if it is not known
   * @param counterexample empty if no run of the search shows it
   * @param assumption full sentences on what was not checked; empty if the harm is proven
   * @param context empty if the kind says all
   * @param evidence its class in the pipeline that has it; empty for a misuse of a transaction
   * @param choices the choices of call targets on which it rests
   */
  record ProvenHarm(
      Site site,
      Kind kind,
      Site other,
      Site work,
      String topic,
      List<CallStep> path,
      Counterexample counterexample,
      Stake stake,
      String assumption,
      Optional<HarmContext> context,
      Explanation explanation,
      Optional<EvidenceClass> evidence,
      List<TargetChoice> choices)
      implements DeliveryHazard {

    /** Creates a harm that reads the same in any framework. */
    public ProvenHarm(
        Site site,
        Kind kind,
        Site other,
        Site work,
        String topic,
        List<CallStep> path,
        Counterexample counterexample,
        Stake stake,
        String assumption) {
      this(
          site,
          kind,
          other,
          work,
          topic,
          path,
          counterexample,
          stake,
          assumption,
          Optional.empty(),
          Explanation.NONE,
          Optional.empty(),
          TargetChoice.along(path));
    }

    /** Creates a proven harm to the work of a pipeline. */
    public ProvenHarm(
        Site site,
        Kind kind,
        Site other,
        Site work,
        String topic,
        List<CallStep> path,
        Counterexample counterexample) {
      this(site, kind, other, work, topic, path, counterexample, Stake.WORK, "");
    }

    /** Returns this harm in its context and in the words of its framework. */
    public ProvenHarm in(HarmContext around, Explanation words) {
      return new ProvenHarm(
          site,
          kind,
          other,
          work,
          topic,
          path,
          counterexample,
          stake,
          assumption,
          Optional.of(around),
          words,
          evidence,
          choices);
    }

    /** Returns this harm with the choices of call targets on which it rests. */
    public ProvenHarm withChoices(List<TargetChoice> chosen) {
      return new ProvenHarm(
          site,
          kind,
          other,
          work,
          topic,
          path,
          counterexample,
          stake,
          assumption,
          context,
          explanation,
          evidence,
          chosen);
    }

    /** Returns the context if it is of this type. */
    public <T extends HarmContext> Optional<T> context(Class<T> type) {
      return context.filter(type::isInstance).map(type::cast);
    }

    /**
     * Returns whether a setting, a handler or a call shows it by itself, so that it needs neither a
     * run of the search nor an assumption.
     */
    public boolean isSelfEvident() {
      return context.isPresent() && counterexample.isEmpty() && assumption.isEmpty();
    }

    /**
     * Returns the call whose failure a {@link FailureHandler} ends. A catch can skip more work than
     * that call.
     */
    public Site failingCall() {
      return context.equals(Optional.of(FailureHandler.CATCH)) ? other : work;
    }

    /** How much it matters, the most first. Later releases may add more. */
    public enum Stake {
      /** The work of the pipeline. */
      WORK,
      /** Work for which a setting chooses weaker delivery. */
      DELIBERATE,
      /** Only {@link SideWork}. */
      SIDE_WORK,
      /** Nothing shows that it matters, or the code shows a precaution that was not confirmed. */
      SLIGHT
    }

    /** The mistake. Later releases may add more. */
    public enum Kind {
      EARLY_COMMIT,
      COMMIT_IN_DATABASE_TRANSACTION,
      COMMIT_AFTER_FAILURE,
      UNPROCESSED,
      UNCONFIRMED_SEND,
      /** An unconfirmed send on whose delivery nothing depends. */
      UNOBSERVED_SEND,
      HAND_OFF,
      OUT_OF_ORDER,
      BUFFERED,
      SWALLOWED,
      SWALLOWED_IN_TRANSACTION,
      NOT_RECOVERED,
      IGNORED_STATUS,
      NOT_REWOUND,
      MARKED_EARLY,
      /** As {@link #MARKED_EARLY}, where the work is the send at the site. */
      SEND_SKIPPED,
      /** As {@link #SEND_SKIPPED}, where each retry throws. */
      RETRY_THROWS,
      /** As {@link #SEND_SKIPPED}, where the retry publishes another outcome. */
      OTHER_OUTCOME,
      SHARED_KEY,
      INVERTED_CHECK,
      /** A notification or an unknown call is lost, while the main work of its record is not. */
      SECONDARY_LOST,
      /** A redelivery repeats a database write in spite of its duplicate check. */
      GUARD_DEFEATED,
      RETRIED_IN_TRANSACTION,
      /** A transaction is run again after its commit has timed out. */
      RECOMMITTED,
      OFFSET_LEFT_OUT,
      REPLAYED,
      /** A detached entity is changed and never saved. */
      UNSAVED_CHANGE,
      /** The code that empties a buffer swallows the failure of the work on its records. */
      SWALLOWED_IN_DRAIN,
      /** Records wait for a punctuator in a state store without a changelog. */
      UNLOGGED_STORE,
      /** A bulk write tells of failures in its response or to a listener, and nothing acts. */
      FAILED_ITEMS,
      /** The work of a record waits in a punctuator that was scheduled for it. */
      PUNCTUATOR,
      /** The record is skipped if a lock or permit is not free. */
      REFUSED,
      /**
       * A sender marks its work as done although the send may have failed, and a later run skips
       * it.
       */
      MARKED_UNSENT,
      /** A call of an inbox class has the id of an earlier one for the same record. */
      SHARED_INBOX_ID,
      /** The code aborts the transaction of a send each time that it makes that send. */
      SEND_ABORTED
    }
  }

  /**
   * A transactional container keeps a default of its framework that undoes exactly-once.
   *
   * @param site the factory or its handler; the listener if the framework makes the factory
   * @param certain whether all code that configures the container is known
   */
  record ContainerDefault(
      Site site, Behavior behavior, Site listener, boolean certain, Explanation explanation)
      implements DeliveryHazard {
    /** What the container does. */
    public enum Behavior {
      DROPS_AFTER_RETRIES,
      SKIPS_FENCED_RECORDS,
      LEAVES_RECOVERED_OFFSET,
      /** Rollbacks get past the error handler or the retry topics to the default processor. */
      DROPS_AFTER_ROLLBACKS
    }
  }

  /** A send returns a publisher, and nothing subscribes to it. */
  record UnsubscribedSend(Site site, List<CallStep> path) implements DeliveryHazard {}

  /**
   * A library begins a transaction and leaves its commit to the application, which does not commit.
   *
   * @param site what begins it
   */
  record UncommittedTransaction(Site site, Explanation explanation) implements DeliveryHazard {}

  /**
   * A setting of the framework itself, not of a Kafka client, promises something and has no effect.
   *
   * @param site the setting
   * @param onlyTunes whether the guarantee would be the same with it
   */
  record IneffectiveSetting(Site site, Explanation explanation, boolean onlyTunes)
      implements DeliveryHazard {
    /** Creates the hazard of a setting that would change the guarantee. */
    public IneffectiveSetting(Site site, Explanation explanation) {
      this(site, explanation, false);
    }
  }

  /**
   * A setting asks a connector's runtime for exactly-once, and does not get it.
   *
   * @param rejected whether the connector or its worker certainly does not start
   * @param worker the configuration of the worker, if the setting is elsewhere
   */
  record ExactlyOnceUnavailable(
      Site site, boolean rejected, Optional<Site> worker, Explanation explanation)
      implements DeliveryHazard {}

  /** A sink is configured so that a redelivered record is written twice. */
  record RepeatedWrite(Site site, Explanation explanation) implements DeliveryHazard {}

  /** A framework or a timer commits transactions no sooner than they time out. */
  record LateCommit(Site site, Explanation explanation) implements DeliveryHazard {}

  /**
   * A listener does lasting work in a consumer group that is new at each start.
   *
   * @param site the listener
   */
  record AnonymousGroup(Site site, Site processing, Explanation explanation)
      implements DeliveryHazard {}

  /**
   * A send that does not take part in the transaction that the code around it suggests.
   *
   * @param site the send
   * @param boundary the transaction that it misses, or what takes it out of one
   */
  record StraySend(
      Site site,
      Value topic,
      Reason reason,
      Site boundary,
      List<CallStep> path,
      Explanation explanation)
      implements DeliveryHazard {

    /** Why it does not take part. */
    public enum Reason {
      /** Its producer is not transactional. */
      PLAIN_PRODUCER,
      /** It runs in a second transaction, which commits on its own. */
      NESTED_TRANSACTION,
      /** The transaction belongs to another producer factory. */
      OTHER_FACTORY,
      /** It runs on a thread without a transaction. */
      OTHER_THREAD,
      /** It joins a transaction that has already completed. */
      AFTER_COMPLETION
    }
  }

  /**
   * A listener and its container disagree on who commits the offset.
   *
   * @param site the listener or its acknowledgment parameter
   * @param mode the container's acknowledgment mode, as the framework names it
   * @param manual whether the container waits for acknowledgments
   * @param setting where the mode is set, or the container factory that lacks it
   * @param ownFactory whether the mode has to be set in code
   */
  record AcknowledgmentMismatch(
      Site site,
      String mode,
      boolean manual,
      Optional<Site> setting,
      boolean ownFactory,
      Explanation explanation)
      implements DeliveryHazard {}

  /**
   * A container that waits for acknowledgments has a consumer that commits by itself.
   *
   * @param site the setting that turns auto-commit on
   */
  record ManualModeWithAutoCommit(Site site, String mode, Site listener)
      implements DeliveryHazard {}

  /**
   * A listener reads a retry topic that the framework already consumes.
   *
   * @param site the listener
   * @param retries what makes the framework consume the topic
   */
  record SecondRetryConsumer(Site site, String topic, Site retries) implements DeliveryHazard {}

  /**
   * A transactional method names no manager and does not get that of its database.
   *
   * @param site the annotation
   * @param write a write that commits on its own under the Kafka manager; empty if the framework
   *     cannot choose a manager at all
   * @param lookup the details
   */
  record UnnamedManager(Site site, Optional<Site> write, Optional<ManagerLookup> lookup)
      implements DeliveryHazard {}

  /** A bean, or an annotation that names a manager, does not get the one that it needs. */
  record UnfitManager(ManagerLookup lookup) implements DeliveryHazard {
    @Override
    public Site site() {
      return lookup.site();
    }
  }

  /**
   * A transactional template sends while no transaction is open, and so throws.
   *
   * @param entry the container factory or entry point that opens no transaction
   * @param fix one sentence: how the framework opens one there
   * @param doubt one sentence on code that was not followed and may open a transaction
   * @param unreadSettings whether settings that were not read may allow such a send
   */
  record SendWithoutTransaction(
      Site site,
      Site entry,
      String fix,
      List<CallStep> path,
      Explanation explanation,
      Optional<String> doubt,
      boolean unreadSettings)
      implements DeliveryHazard {}

  /**
   * A framework commits the offsets of records that a transaction of the listener commits too.
   *
   * @param site the setting that makes it commit, or where one belongs
   * @param transaction what begins the transaction
   */
  record CommitBesideTransaction(Site site, Site transaction, Explanation explanation)
      implements DeliveryHazard {}

  /**
   * Something needs transactions from a producer factory that has no transaction id prefix.
   *
   * @param user the class or method that needs them
   * @param configuration where the factory or its missing prefix is configured
   * @param overridable whether an environment variable can still supply the prefix
   * @param fix how the factory gets a prefix
   * @param doubt one sentence on code that was not followed and may give the factory a prefix
   */
  record FactoryWithoutPrefix(
      Site site,
      String user,
      Site configuration,
      boolean overridable,
      String fix,
      Optional<String> doubt)
      implements DeliveryHazard {}
}
