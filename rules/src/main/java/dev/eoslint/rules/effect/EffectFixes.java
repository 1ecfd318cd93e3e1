package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.SettingsEntry;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the fix for an effect. Each keeps the effect before the offset commit, since an effect
 * after the commit is lost in a crash, and has the receiving system reject the duplicate.
 *
 * @param commitsOffsets whether an effect that no flow lists runs for a consumed record
 */
public record EffectFixes(KafkaApplication application, boolean commitsOffsets) {

  public static EffectFixes forRecords(KafkaApplication application) {
    return new EffectFixes(application, true);
  }

  static EffectFixes in(TransactionScope transaction, KafkaApplication application) {
    return new EffectFixes(
        application,
        !transaction.offsetCommits().isEmpty()
            || transaction.kind() == TransactionScope.Kind.LISTENER_CONTAINER);
  }

  /**
   * Returns whether the way to a call leads through the method in which a flow receives its
   * records.
   */
  static boolean starts(Flow flow, List<CallStep> path, Site call) {
    return Stream.concat(path.stream().map(CallStep::site), Stream.of(call))
        .anyMatch(flow.origin().declaration()::contains);
  }

  /**
   * Returns a key that every caller of a call has, with the names of the flow on this way to it.
   */
  EventKey keyAt(Site call, List<CallStep> path) {
    List<Flow> callers =
        application.flows().stream()
            .filter(
                flow -> flow.effects().stream().anyMatch(each -> each.effect().site().equals(call)))
            .toList();
    boolean ofRecord =
        (!callers.isEmpty() || commitsOffsets) && callers.stream().allMatch(EffectFixes::consumes);
    return new EventKey(
        Stream.concat(
                Stream.concat(callers.stream(), application.flows().stream())
                    .filter(flow -> starts(flow, path, call)),
                callers.stream())
            .filter(flow -> ofRecord && consumes(flow))
            .findFirst(),
        ofRecord);
  }

  private static boolean consumes(Flow flow) {
    return flow.origin().kind() != Flow.Kind.PRODUCER;
  }

  SuggestedFix of(Effect effect) {
    EventKey key = keyAt(effect.site(), effect.path());
    // The caller of a library has no hand on the request that it builds.
    if (effect.kind().isRequest() && effect.site().library().isPresent()) {
      return SuggestedFix.of(
          "Pass an idempotency key if the library takes one, or else store the id after the call and skip known ids.");
    }
    String id = "the " + key.subject() + " id";
    String choice = " " + key.choice(effect);
    return switch (effect.kind()) {
      case HTTP -> new RequestFixes(key, effect).forHttp();
      case ENTITY, SQL -> new InboxFixes(key, application).forWrite(effect);
      case MAIL, NOTIFICATION, PROCESS ->
          new InboxFixes(key, application).forCallWithoutKey(effect);
      case DOCUMENT -> new NoSqlFixes(key, effect).forDocument();
      case NOSQL -> new NoSqlFixes(key, effect).forUpdate();
      case KEY_VALUE_STORE -> new NoSqlFixes(key, effect).forEntry();
      case REMOTE_CALL ->
          SuggestedFix.of(
              "Pass "
                  + id
                  + " in the request field or metadata that the service deduplicates on."
                  + choice);
      case PAYMENT ->
          SuggestedFix.of("Pass " + id + " as the provider's idempotency key." + choice);
      case SEARCH, OBJECT ->
          SuggestedFix.of("Store it under " + id + ", so that a retry overwrites it." + choice);
      case MESSAGE ->
          SuggestedFix.of(
              "Set the broker's deduplication id to "
                  + id
                  + ", or put it into the message for the receiver to deduplicate on."
                  + choice);
      case WORKFLOW ->
          SuggestedFix.of(
              "Start it under " + id + ", and have the engine reject a duplicate." + choice);
      case FILE ->
          SuggestedFix.of(
              "Write one file per " + key.subject() + " id instead of appending." + choice);
    };
  }

  /** Returns the fix for an effect whose duplicate check does not stop every retry. */
  SuggestedFix besideCheck(Effect effect, IdempotencyEvidence.Kind flaw) {
    return switch (effect.kind()) {
      case MAIL, NOTIFICATION, PROCESS ->
          SuggestedFix.of(
              flaw == IdempotencyEvidence.Kind.LATE_MARK
                  ? "No check can rule out a crash right after the call. Pass an idempotency key if the receiver takes one, or else accept the risk by suppressing this finding."
                  : "If it is urgent or a repeat does no harm, suppress this finding. Otherwise, make this the last call before the record is stored as processed, so that only a crash in between repeats it.");
      default -> of(effect);
    };
  }

  SuggestedFix ofRejectedInsert(Effect insert) {
    if (insert.evidence().stream()
        .anyMatch(each -> each.kind() == IdempotencyEvidence.Kind.QUEUED_DELETE)) {
      return SuggestedFix.of("Call flush() between the delete and the insert.");
    }
    return insert.kind().domain() == FailureDomain.RELATIONAL_DATABASE
        ? of(insert)
        : SuggestedFix.of(
            "Insert it only if it is missing, keep Kafka sends outside that check, and make later writes safe to repeat."
                + (insert.kind() == EffectKind.NOSQL && insert.call().contains("Mongo")
                    ? NoSqlFixes.OF_GUARDED_UPSERT
                    : ""));
  }

  /**
   * Returns the fix for a call whose code is not available, of which only the user knows whether a
   * repeat is safe.
   */
  SuggestedFix ofUnknownCall(Effect call) {
    String choice = keyAt(call.site(), call.path()).choice(call);
    return SuggestedFix.of(
            "Pass an 'idempotencyKey' that the receiver deduplicates on, or declare the call in .eoslint.yml if a repeat is safe. "
                + choice)
        .showing(SettingsEntry.snippetOf(call));
  }

  /** Returns the fix for a statement or script that may well be safe to repeat already. */
  static SuggestedFix ofUnreadWrite(Effect write) {
    return SuggestedFix.of(
            SettingsEntry.methodOf(write).isPresent()
                ? "Make sure that a repeat changes nothing, and then declare the call under 'effects' in .eoslint.yml."
                : "Make sure that a repeat changes nothing. Then give the call a method of its own, and declare that under 'effects' in .eoslint.yml.")
        .showing(SettingsEntry.snippetOf(write));
  }
}
