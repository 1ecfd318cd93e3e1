package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.InboxCall;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.rule.SettingsEntry;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Suggests one duplicate check for all that a listener writes to its relational database. */
record InboxFixes(EventKey key, KafkaApplication application) {

  /**
   * Returns the fix for a write. If a retry would also publish another outcome, the same change
   * settles that.
   */
  SuggestedFix forWrite(Effect write) {
    if (write.hasDuplicateCheck() && commitsAroundCall()) {
      return SuggestedFix.of(
              "Make this write in the transaction that stores the record as processed. If a repeat is safe, as for a count of attempts, declare that in .eoslint.yml.")
          .showing(SettingsEntry.snippetOf(write));
    }
    return forListener().under(key.cause("has no duplicate check that covers its database writes"));
  }

  /**
   * Returns the fix for all database work of the listener, which each of its findings gets. Where
   * the inbox class would change the work or miss a write, it says what to achieve and to take care
   * of.
   */
  SuggestedFix forListener() {
    boolean outcome = needsOutcome();
    return orElse(
        inbox()
            .flatMap(InboxCall::obstacle)
            .map(obstacle -> goalDespite(obstacle, outcome))
            .orElseGet(() -> goal(outcome)));
  }

  /** Returns the call of the inbox class, or {@code goal} if no call fits. */
  SuggestedFix orElse(String goal) {
    return SuggestedFix.choose(
        inbox().stream()
            .flatMap(call ->
                call.id().stream()
                    .map(id -> new InboxCode(call, id, key, needsOutcome()))
                    .map(code -> code.fix(remarks(call))))
            .toList(),
        goal);
  }

  /** Returns the fix for a call that no receiver deduplicates, such as a mail. */
  SuggestedFix forCallWithoutKey(Effect call) {
    String text =
        "If it can wait, make this the last call, store the %s id after it and skip known ids, so that only a crash in between repeats it."
            .formatted(key.subject());
    boolean swallowed =
        application
            .hazards(ProvenHarm.class)
            .anyMatch(harm ->
                harm.kind() == ProvenHarm.Kind.SWALLOWED && harm.work().equals(call.site()));
    String next =
        dropsFailedRecords()
            ? "Add a back-off and a dead-letter topic, or a long outage drops the record."
            : key.choice(call);
    return SuggestedFix.of(
            text + " " + (swallowed ? "Rethrow its failure, or the call is lost." : next))
        .under(key.cause("repeats %s in a retry".formatted(call.kind().phrase())));
  }

  /**
   * Returns whether a failed call is not tried for long. A transactional container has a finding
   * for that.
   */
  private boolean dropsFailedRecords() {
    return key.flow().stream()
        .filter(flow -> !flow.commitsInTransaction())
        .flatMap(flow -> flow.claims().stream())
        .anyMatch(claim -> claim.fact() == Claim.Failure.RETRIED_THEN_SKIPPED);
  }

  private Optional<InboxCall> inbox() {
    return key.context().database().flatMap(FixContext.Database::inbox);
  }

  private boolean needsOutcome() {
    return inbox().filter(call -> call.sends().needOutcome()).isPresent()
        || sendsAfterRequest()
        || (key.sends()
            && hasDuplicateCheck()
            && inbox().filter(call -> !call.field().exists()).isPresent())
        || suffers(ProvenHarm.Kind.OTHER_OUTCOME)
        || (key.sends() && suffers(ProvenHarm.Kind.RETRY_THROWS));
  }

  /** Returns what to achieve where the inbox class would not cover the writes. */
  private String goal(boolean outcome) {
    String check =
        outcome
            ? "store the outcome under the event id together with the writes. For a known id, skip them and send the stored outcome again."
            : "store the %s id under a unique key, and skip the database writes for a known id.%s"
                .formatted(
                    key.subject(), key.sends() ? " Keep Kafka sends outside that check." : "");
    return where() + check;
  }

  private String goalDespite(InboxObstacle obstacle, boolean outcome) {
    if (fails(Precondition.WORK_ON_LISTENER_THREAD)) {
      return goal(outcome);
    }
    String check =
        outcome
            ? "store the outcome under the record's id, so that a retry skips the writes and sends that outcome. "
            : "store the record's id under a unique key, so that a retry skips the writes%s. "
                .formatted(key.sends() ? " but not the sends" : "");
    return where() + check + obstacle.step();
  }

  /** Returns the start of a sentence on where the id is stored. */
  private String where() {
    if (fails(Precondition.WORK_ON_LISTENER_THREAD)) {
      return "Make the writes on the listener's own thread, and in one transaction ";
    } else if (fails(Precondition.WRITES_TO_ONE_DATABASE)) {
      return "In each database that it writes to, and in one transaction, ";
    }
    return inbox()
        .flatMap(InboxCall::joined)
        .flatMap(InboxCall.Joined::method)
        .map("In the transaction of %s(), "::formatted)
        .orElse("In one transaction of the database, ");
  }

  private boolean fails(Precondition precondition) {
    return inbox().stream()
        .flatMap(call -> call.needs().stream())
        .anyMatch(precondition.holdsIf(false)::equals);
  }

  private List<String> remarks(InboxCall call) {
    List<String> remarks = new ArrayList<>();
    if (catchesExceptions()
        && key.sends()
        && call.sends().sender() == InboxCall.Sender.SAME_METHOD) {
      remarks.add(
          call.joined().isPresent()
              ? "Return a rejection as the outcome: after an exception, no id is stored"
              : "Catch a rejection around this call, so that it undoes the writes; rethrow other failures");
    }
    if (hasDuplicateCheck() && !call.field().exists()) {
      remarks.add(
          "Move your own duplicate check into the lambda too: it knows the earlier records");
      if (key.sends()) {
        remarks.add(
            "Give a duplicate that it finds an outcome too, and send for that only what is sent today");
      }
    }
    if (call.id().flatMap(InboxCall.Id::record).isEmpty()) {
      remarks.add(
          "The record's position will not do as the id: a retry topic gets a copy at another one");
    } else if (!call.type().exists() && !hasDuplicateCheck()) {
      remarks.add(
          "If producers may publish an event twice, pass its own id in place of the record");
    }
    if (sendsAfterRequest()) {
      remarks.add(
          "Only a final refusal, such as a 422, is an outcome: after any other failure, a request may have succeeded");
      remarks.add(
          "So let a timeout or outage fail the record, and send its failure event from the recoverer");
    }
    otherListeners()
        .map("Do the same, each with its own step, in "::concat)
        .ifPresent(remarks::add);
    return remarks;
  }

  /** Names the other listeners that make one of the writes, which has one finding for them all. */
  private Optional<String> otherListeners() {
    Set<Site> writes =
        key.flow().stream().flatMap(InboxFixes::unguardedWritesOf).collect(Collectors.toSet());
    return application.flows().stream()
        .filter(flow ->
            key.flow()
                    .filter(own ->
                        own.entry().equals(flow.entry())
                            || own.commitsInTransaction() != flow.commitsInTransaction())
                    .isEmpty()
                && unguardedWritesOf(flow).anyMatch(writes::contains))
        .map(flow -> flow.origin().name())
        .distinct()
        .sorted()
        .reduce((one, other) -> one + ", " + other);
  }

  private static Stream<Site> unguardedWritesOf(Flow flow) {
    return flow.effects().stream()
        .map(Flow.SideEffect::effect)
        .filter(effect -> isDatabaseWrite(effect) && effect.isUnguarded())
        .map(Effect::site);
  }

  private static boolean isDatabaseWrite(Effect effect) {
    return effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE;
  }

  /**
   * Returns whether separate commits guard a remote call, which one transaction around the listener
   * would undo.
   */
  private boolean commitsAroundCall() {
    return key.context().database().filter(FixContext.Database::inTransaction).isEmpty()
        && key.flow().stream()
            .flatMap(flow -> flow.effects().stream())
            .map(Flow.SideEffect::effect)
            .anyMatch(call -> !call.kind().domain().remembers() && call.hasDuplicateCheck());
  }

  private boolean hasDuplicateCheck() {
    return key.flow().stream()
        .flatMap(flow -> flow.effects().stream())
        .map(Flow.SideEffect::effect)
        .anyMatch(effect -> isDatabaseWrite(effect) && effect.hasDuplicateCheck());
  }

  /**
   * Returns whether the listener catches failures, and sends after work that makes a request, so
   * that a retry may decide anew what to send.
   */
  private boolean sendsAfterRequest() {
    return catchesExceptions()
        && key.sends()
        && inbox().filter(call -> call.sends().afterRequest()).isPresent();
  }

  private boolean catchesExceptions() {
    return key.flow().stream()
        .flatMap(flow -> flow.review().suspects().stream())
        .anyMatch(each -> each.form() == Suspect.Form.CATCH_BLOCK);
  }

  private boolean suffers(ProvenHarm.Kind kind) {
    return application
        .hazards(ProvenHarm.class)
        .filter(harm -> harm.kind() == kind)
        .anyMatch(harm ->
            key.flow()
                .filter(flow -> EffectFixes.starts(flow, harm.path(), harm.site()))
                .isPresent());
  }
}
