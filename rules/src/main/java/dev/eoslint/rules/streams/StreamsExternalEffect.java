package dev.eoslint.rules.streams;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.TopologyStep;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.effect.EffectFixes;
import dev.eoslint.rules.effect.RepeatedEffects;
import dev.eoslint.rules.effect.TransactionalEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports an unguarded external effect in the code of a topology.
 *
 * <p>Source: KIP-129: exactly-once covers topics and state stores. Saved objects, messages to other
 * brokers and files are reported with exactly-once only: elsewhere they are too common and too
 * often meant to happen at least once.
 */
@RuleInfo(
    name = "streams-external-effect",
    title = "Non-idempotent side effect in a Streams topology",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the effect is a nonessential call such as an alert or a request that seems repeatable without exactly-once, or a database write is deduplicated only in another system",
    confidence = Confidence.HIGH,
    evidence = {
      EvidenceClass.REPEATED_WRITE,
      EvidenceClass.REPEATED_REQUEST,
      EvidenceClass.UNKNOWN_CALL
    },
    tags = {"streams", "effects", "idempotency"})
@Needs(value = FlowTrait.TRANSACTION, forInfos = FlowTrait.CONSUMER)
public final class StreamsExternalEffect implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    EffectFixes fixes = EffectFixes.forRecords(application);
    for (TopologyStep step : application.streams().steps()) {
      Optional<Setting> exactlyOnce = Streams.exactlyOnceIn(step.module(), application);
      RepeatedEffects effects =
          new RepeatedEffects(
              "in the topology's '%s'".formatted(step.operator()),
              "A failed task reprocesses its records even with exactly-once");
      step.effects().stream()
          .filter(effect -> exactlyOnce.isPresent() || !effect.kind().oftenMeantAtLeastOnce())
          .flatMap(effect ->
              (exactlyOnce.isPresent()
                      ? new TransactionalEffects(effects).problem(effect, fixes)
                      : effects.problemWithoutTransaction(effect, fixes))
                  .stream())
          .map(problem -> problem.withRelated(step.entry(), "runs for each record"))
          .map(problem ->
              exactlyOnce
                  .map(setting -> problem.withRelated(setting.site(), "enables exactly-once"))
                  .orElseGet(() -> problem.withConfidence(Confidence.MEDIUM)))
          .forEach(problems::add);
    }
    return problems;
  }
}
