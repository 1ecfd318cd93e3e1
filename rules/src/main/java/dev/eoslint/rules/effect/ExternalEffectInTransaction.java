package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.ListenerAdviser;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rule that reports an unguarded external effect inside a Kafka transaction.
 *
 * <p>Source: KIP-98: a transaction covers records and offsets in Kafka and nothing else.
 */
@RuleInfo(
    name = "external-effect-in-transaction",
    title = "Non-idempotent side effect in a Kafka transaction",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "a database write is deduplicated only in another system, a unique key fails a retry that has no other work to do, a save needs a row that other code may have made, only a crash gets a retry past a duplicate check, a check could not be confirmed, a call may only undo another, or only a name suggests that a call can be repeated",
    confidence = Confidence.HIGH,
    showsFailure = true,
    showsDuplicate = true,
    evidence = {EvidenceClass.UNKNOWN_CALL, EvidenceClass.CONDITION},
    tags = {"transactions", "effects", "idempotency"})
@Needs(FlowTrait.TRANSACTION)
public final class ExternalEffectInTransaction implements Rule, ListenerAdviser {

  private static final TransactionalEffects EFFECTS =
      new TransactionalEffects(
          new RepeatedEffects(
              "inside a Kafka transaction", "Aborting the transaction does not undo the call"));
  private static final TransactionalEffects IN_CALLBACK =
      new TransactionalEffects(
          new RepeatedEffects(
              "in a transactional pipeline", "An abort has the record delivered again"));

  @Override
  public SuggestedFix forDatabaseWrites(Flow listener, KafkaApplication application) {
    return new InboxFixes(new EventKey(Optional.of(listener), /* ofRecord= */ true), application)
        .forListener();
  }

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (TransactionScope transaction : application.transactions()) {
      transaction.effects().stream()
          .flatMap(effect -> problem(effect, transaction, application).stream())
          .map(problem -> problem.withRelated(transaction.begin(), transaction.kind().phrase()))
          .forEach(problems::add);
    }
    Set<Site> followed =
        application.transactions().stream()
            .flatMap(each -> each.effects().stream())
            .map(Effect::site)
            .collect(Collectors.toSet());
    for (EvidentTransaction transaction : application.evidentTransactions()) {
      transaction.effects().stream()
          .filter(effect -> !followed.contains(effect.site()))
          .flatMap(effect ->
              EFFECTS
                  .problem(effect, new EffectFixes(application, /* commitsOffsets= */ false))
                  .stream())
          .forEach(problem -> problems.add(assumedIn(transaction, problem)));
    }
    inCallbacks(application).forEach(problems::add);
    return Compensations.of(application).weigh(problems);
  }

  private static Problem assumedIn(EvidentTransaction transaction, Problem problem) {
    return transaction.bySend()
        ? problem
            .withWhy(
                problem.why()
                    + " This assumes that the transaction which another method begins is open here.")
            .withRelated(transaction.site(), "needs an open transaction")
        : problem
            .withWhy(
                problem.why() + " This assumes that the transaction is still open at the call.")
            .withRelated(transaction.site(), TransactionScope.Kind.PRODUCER_CALLS.phrase());
  }

  /**
   * A task, a stored function or the stage of a future runs at an unknown time, so no transaction
   * is seen around it. It counts if a redelivery starts it again.
   */
  private static Stream<Problem> inCallbacks(KafkaApplication application) {
    Set<Site> judged =
        Stream.concat(
                application.transactions().stream().flatMap(each -> each.effects().stream()),
                application.pipelines().stream().flatMap(each -> each.effects().stream()))
            .map(Effect::site)
            .collect(Collectors.toSet());
    return application.flows().stream()
        .filter(Flow::commitsInTransaction)
        .flatMap(flow ->
            flow.effects().stream()
                .filter(
                    each -> isStartedByListener(each.effect(), flow) || isSeenToRun(each, flow)))
        .map(Flow.SideEffect::effect)
        .filter(effect ->
            effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT
                && !judged.contains(effect.site()))
        .flatMap(
            effect -> IN_CALLBACK.problem(effect, EffectFixes.forRecords(application)).stream());
  }

  private static boolean isStartedByListener(Effect effect, Flow flow) {
    return flow.origin().kind() == Flow.Kind.LISTENER
        && flow.origin()
            .declaration()
            .contains(effect.path().stream().map(CallStep::site).findFirst().orElse(effect.site()));
  }

  /**
   * The path of a task object starts at its own method, but a run that loses its work shows that
   * the listener starts it.
   */
  private static boolean isSeenToRun(Flow.SideEffect effect, Flow flow) {
    return effect.grounds().weaknesses().stream()
        .anyMatch(weakness ->
            (weakness.harm() == Grounds.Harm.DUPLICATE
                    || flow.origin().kind() == Flow.Kind.LISTENER)
                && !weakness.counterexample().isEmpty());
  }

  private static Optional<Problem> problem(
      Effect effect, TransactionScope transaction, KafkaApplication application) {
    EffectFixes fixes = EffectFixes.in(transaction, application);
    return EFFECTS.problem(effect, fixes).filter(any -> !isReportedAtCommit(effect, transaction));
  }

  private static boolean isReportedAtCommit(Effect effect, TransactionScope transaction) {
    return transaction.databaseCommits().stream()
        .flatMap(commit -> DatabaseCommitInTransaction.leftOver(commit, transaction).stream())
        .anyMatch(write -> write.site().equals(effect.site()));
  }
}
