package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rule that reports an unguarded external effect in the processing of records outside of Kafka
 * transactions.
 *
 * <p>Source: the delivery semantics of {@code KafkaConsumer}: records whose offsets are not
 * committed are delivered again after a crash or rebalance. Messages to other brokers and files are
 * left alone: outside of Kafka transactions they are too common and too often meant to happen at
 * least once.
 */
@RuleInfo(
    name = "external-effect-without-idempotency-key",
    title = "Redelivered record repeats a side effect",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the effect is a nonessential call such as an alert or a request that seems repeatable, or a database write is deduplicated only in another system",
    confidence = Confidence.MEDIUM,
    showsFailure = true,
    showsDuplicate = true,
    evidence = {
      EvidenceClass.REPEATED_WRITE,
      EvidenceClass.REPEATED_REQUEST,
      EvidenceClass.CONDITION,
      EvidenceClass.UNCONFIRMED
    },
    tags = {"consumer", "effects", "idempotency"})
@Needs(value = FlowTrait.TRANSACTION, forInfos = FlowTrait.CONSUMER)
public final class ExternalEffectWithoutIdempotencyKey implements Rule {

  private static final RepeatedEffects EFFECTS =
      new RepeatedEffects("in a consumer", "Kafka redelivers records after a crash or rebalance");

  private static final HazardText SINK =
      new HazardText(
          "The sink writes a redelivered record twice.",
          "Kafka redelivers records after a crash or rebalance.",
          "Write each record under a key.");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    List<Site> handlers =
        application.flows().stream()
            .flatMap(flow -> flow.review().suspects().stream())
            .filter(suspect -> suspect.form() == Suspect.Form.CATCH_BLOCK)
            .map(Suspect::site)
            .toList();
    for (Pipeline pipeline : application.pipelines()) {
      Stream.concat(calls(pipeline, application), inserts(pipeline, handlers, application))
          .filter(any -> !skipsOnRestart(pipeline, application))
          .map(problem -> problem.withRelated(pipeline.entry(), "reads the records"))
          .forEach(problems::add);
    }
    application.hazards(DeliveryHazard.RepeatedWrite.class).map(SINK::at).forEach(problems::add);
    // A flaw in a duplicate check adds nothing to a write that is reported as unprotected.
    Set<Site> unprotected = problems.stream().map(Problem::site).collect(Collectors.toSet());
    new ProvenHarms(application, ProvenHarm.Kind.GUARD_DEFEATED)
        .problems(harm -> Stream.of(), harm -> fixForStore(harm, application)).stream()
            .filter(flaw -> !unprotected.contains(flaw.site()))
            .forEach(problems::add);
    return Compensations.of(application).weigh(problems);
  }

  /** The lookup may be no duplicate check at all, so the fix is that for an unprotected write. */
  private static Optional<SuggestedFix> fixForStore(ProvenHarm flaw, KafkaApplication application) {
    return application.flows().stream()
        .flatMap(flow -> flow.effects().stream())
        .map(Flow.SideEffect::effect)
        .filter(effect -> effect.site().equals(flaw.site()))
        .findFirst()
        .map(effect -> EffectFixes.forRecords(application).of(effect));
  }

  /** A poll loop that is reported for never committing gets no record twice. */
  private static boolean skipsOnRestart(Pipeline pipeline, KafkaApplication application) {
    return pipeline.consumer().framework() == Framework.KAFKA_CLIENTS
        && application
            .hazards(DeliveryHazard.AcknowledgmentMismatch.class)
            .anyMatch(mismatch -> mismatch.site().equals(pipeline.entry()));
  }

  /**
   * The statements or requests of one method that a retry repeats for the same reason share a
   * finding.
   */
  private static Stream<Problem> calls(Pipeline pipeline, KafkaApplication application) {
    return pipeline.effects().stream()
        .filter(effect -> !effect.kind().oftenMeantAtLeastOnce())
        .flatMap(effect ->
            EFFECTS
                .problemWithoutTransaction(effect, EffectFixes.forRecords(application))
                .map(problem -> problem.withCause(causeOf(effect, problem)))
                .stream());
  }

  /** A request only stands for another of the same weight. */
  private static Object causeOf(Effect effect, Problem problem) {
    List<Object> step = List.of(effect.path(), effect.reason(), effect.evidence());
    if (effect.path().isEmpty()) {
      return effect;
    }
    return switch (effect.kind()) {
      case SQL -> step;
      case HTTP, REMOTE_CALL -> List.of(step, problem.severity(), SideWork.of(effect));
      default -> effect;
    };
  }

  /** A row that is only saved in a catch block is an entry in a log of failures. */
  private static boolean recordsFailure(Effect save, List<Site> handlers) {
    return Stream.concat(Stream.of(save.site()), save.path().stream().map(CallStep::site))
        .anyMatch(call -> handlers.stream().anyMatch(handler -> handler.contains(call)));
  }

  /** One duplicate check covers all objects that a consumer saves, so they share a finding. */
  private static Stream<Problem> inserts(
      Pipeline pipeline, List<Site> handlers, KafkaApplication application) {
    List<Effect> saves =
        pipeline.effects().stream()
            .filter(effect ->
                effect.kind() == EffectKind.ENTITY || effect.kind() == EffectKind.DOCUMENT)
            .filter(Effect::isUnguarded)
            .toList();
    boolean sideWork =
        saves.stream()
            .allMatch(
                effect -> SideWork.of(effect).isPresent() || recordsFailure(effect, handlers));
    return saves.stream()
        .flatMap(effect -> EFFECTS.problem(effect, EffectFixes.forRecords(application)).stream())
        .map(problem -> problem.withMitigationIf(sideWork, Mitigation.SIDE_WORK))
        .map(problem -> problem.withCause(pipeline.entry()));
  }
}
