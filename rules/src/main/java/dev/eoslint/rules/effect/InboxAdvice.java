package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.FixContext.SqlClient;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.rule.Advice;
import dev.eoslint.analyzer.rule.Remedy.Snippet;
import dev.eoslint.analyzer.rule.SettingsEntry;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Advises one duplicate check for all that a listener writes to its relational database. */
record InboxAdvice(EventKey key, KafkaApplication application) {
  private static final Set<EffectKind> WITHOUT_KEY =
      Set.of(EffectKind.MAIL, EffectKind.NOTIFICATION);

  /**
   * Returns the advice for a write. If a retry would also publish another outcome, the same change
   * settles that.
   */
  Advice forWrite(Effect write) {
    if (isGuarded(write) && commitsAroundCall()) {
      return Advice.of(
              "Make this write in the transaction that stores the record as processed. If a repeat is safe, as for a count of attempts, declare that in .eoslint.yml.")
          .showing(Optional.of(SettingsEntry.snippetOf(write)));
    }
    return (publishesOtherOutcome() || sendsAfterRequest()
            ? forOutcome()
            : check("database writes"))
        .under(key.cause("has no duplicate check that covers its database writes"));
  }

  Advice forThrowingRetry() {
    return publishesOtherOutcome() ? forOutcome() : check("validation and database writes");
  }

  Advice forOutcome() {
    return Advice.of(
            "%s store the outcome under the event id together with the writes. For a known id, skip them and send the stored outcome again."
                .formatted(transaction()))
        .showing(code().flatMap(code -> code.keepingOutcome(key.inEntry(), caveatOnOutcome())));
  }

  /** Returns the advice for a call that no receiver deduplicates, such as a mail. */
  Advice forCallWithoutKey(Effect call) {
    String text =
        "Make this the last call, store the %s id after it and skip known ids, so that only a crash in between repeats it."
            .formatted(key.subject());
    // The call may lie outside of the transaction that an EntityManager needs, and in a class
    // without the listener's fields.
    Optional<Snippet> code =
        key.context()
            .database()
            .map(
                known ->
                    known.client() == SqlClient.OTHER
                            || (known.client() != SqlClient.ENTITY_MANAGER && call.path().isEmpty())
                        ? known
                        : new FixContext.Database(
                            known.dialect(),
                            known.manager().isPresent() ? SqlClient.JDBC_TEMPLATE : SqlClient.OTHER,
                            Optional.empty(),
                            known.inTransaction(),
                            known.manager()))
            .flatMap(known -> new InboxCode(known).after("the call", key.ofMark(call)))
            .map(
                known ->
                    withDropWarning(
                        withOtherListeners(known, effect -> effect.site().equals(call.site()))));
    boolean swallowed =
        application
            .hazards(ProvenHarm.class)
            .anyMatch(
                harm ->
                    harm.kind() == ProvenHarm.Kind.SWALLOWED && harm.work().equals(call.site()));
    return Advice.of(
            swallowed
                ? text + " Rethrow its failure, or the call is lost."
                : code.isPresent() ? text : text + " " + key.choice(call))
        .showing(code)
        .under(key.cause("repeats %s in a retry".formatted(call.kind().phrase())));
  }

  private Advice check(String guarded) {
    boolean sends = key.flow().map(flow -> !flow.outputs().isEmpty()).orElse(true);
    return Advice.of(
            "%s store the %s id under a unique key, and skip the %s for a known id.%s"
                .formatted(
                    transaction(),
                    key.subject(),
                    guarded,
                    sends ? " Keep Kafka sends outside that check." : ""))
        .showing(
            code()
                .map(
                    code ->
                        withOtherListeners(
                            code.around(guarded, key.inEntry()), InboxAdvice::isDatabaseWrite)));
  }

  /** Returns the start of a sentence that says where the mark and the writes commit together. */
  private String transaction() {
    Optional<String> outside =
        key.context()
            .database()
            .filter(known -> !known.inTransaction())
            .flatMap(FixContext.Database::manager)
            .map(manager -> manager.bean());
    if (outside.isPresent()
        && key.context().calls().stream()
            .anyMatch(call -> WITHOUT_KEY.contains(call.effect().kind()))) {
      // One around the listener would hold the writes back until after the call, whose mark a
      // failed write would then undo.
      return "In another bean's @Transactional(\"%s\") method that returns before any mail or notice,"
          .formatted(outside.get());
    }
    return key.flow()
        .flatMap(
            flow -> {
              String name = flow.origin().name();
              String method = name.substring(name.lastIndexOf('.') + 1) + "()";
              return key.context()
                  .database()
                  .flatMap(
                      database ->
                          database.inTransaction()
                              ? Optional.of("In " + method + ",")
                              : database
                                  .manager()
                                  .map(
                                      manager ->
                                          "Make %s @Transactional(\"%s\"),"
                                              .formatted(method, manager.bean())));
            })
        .orElse("In one transaction of the database,");
  }

  /**
   * Names the other listeners that make one of these calls, since a call has one finding for all of
   * them.
   */
  private Snippet withOtherListeners(Snippet code, Predicate<Effect> guarded) {
    Set<Site> calls =
        key.flow().stream()
            .flatMap(flow -> unguardedCallsOf(flow, guarded))
            .collect(Collectors.toSet());
    String others =
        application.flows().stream()
            .filter(
                flow ->
                    key.flow()
                            .filter(
                                own ->
                                    own.entry().equals(flow.entry())
                                        || own.commitsInTransaction()
                                            != flow.commitsInTransaction())
                            .isEmpty()
                        && unguardedCallsOf(flow, guarded).anyMatch(calls::contains))
            .map(flow -> flow.origin().name())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return others.isEmpty()
        ? code
        : new Snippet(
            code.language(),
            code.text() + "\n/* Do the same, each with its own prefix, in " + others + " */");
  }

  /**
   * Adds that a failed call is not tried for long. A transactional container has a finding of its
   * own for that.
   */
  private Snippet withDropWarning(Snippet code) {
    boolean drops =
        key.flow()
            .filter(
                flow ->
                    !flow.commitsInTransaction()
                        && flow.claims().stream()
                            .anyMatch(claim -> claim.fact() == Claim.Failure.RETRIED_THEN_SKIPPED))
            .isPresent();
    return drops
        ? new Snippet(
            code.language(),
            code.text()
                + "\n/* An outage that outlasts the retries drops the record: add a back-off and a dead-letter topic */")
        : code;
  }

  private static Stream<Site> unguardedCallsOf(Flow flow, Predicate<Effect> wanted) {
    return flow.effects().stream()
        .map(Flow.SideEffect::effect)
        .filter(wanted.and(Effect::isUnguarded))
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
            .anyMatch(call -> !call.kind().domain().remembers() && isGuarded(call));
  }

  private static boolean isGuarded(Effect effect) {
    return effect.evidence().stream()
        .anyMatch(
            each -> each.accepted() && each.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK);
  }

  /**
   * Returns whether the listener catches failures, and both makes requests and sends, so that a
   * retry may decide anew what to send.
   */
  private boolean sendsAfterRequest() {
    return catchesExceptions()
        && key.flow().filter(flow -> !flow.outputs().isEmpty()).isPresent()
        && key.context().calls().stream().anyMatch(call -> call.effect().kind().isRequest());
  }

  /**
   * Returns which of the failures that the listener catches are outcomes. Spring cannot commit one
   * after an exception.
   */
  private Optional<String> caveatOnOutcome() {
    return Optional.of(
            sendsAfterRequest()
                ? "return a rejection, but throw on a timeout: the request may have succeeded"
                : "return a rejection too: throwing it rolls back")
        .filter(any -> catchesExceptions());
  }

  private boolean catchesExceptions() {
    return key.flow().stream()
        .flatMap(flow -> flow.review().suspects().stream())
        .anyMatch(each -> each.form() == Suspect.Form.CATCH_BLOCK);
  }

  private boolean publishesOtherOutcome() {
    return application
        .hazards(ProvenHarm.class)
        .filter(harm -> harm.kind() == ProvenHarm.Kind.OTHER_OUTCOME)
        .anyMatch(
            harm ->
                key.flow()
                    .filter(flow -> EffectFixes.starts(flow, harm.path(), harm.site()))
                    .isPresent());
  }

  private Optional<InboxCode> code() {
    return key.context().database().map(InboxCode::new);
  }
}
