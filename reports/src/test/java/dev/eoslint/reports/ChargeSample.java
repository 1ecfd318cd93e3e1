package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.Guarantees;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.TestResults;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Counterexample.Kind;
import dev.eoslint.analyzer.model.Counterexample.Step;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Topic;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import java.nio.file.Path;
import java.util.List;

/** A listener that marks an event before it charges, with a finding and a verdict that say so. */
final class ChargeSample {

  static final String BILLING = "shop/Billing.java";
  static final String GATEWAY = "shop/pay/Gateway.java";

  static final Counterexample LOST_CHARGE =
      new Counterexample(
          List.of(
              new Step(Kind.ACTION, at(BILLING, 4), "the event is marked"),
              new Step(Kind.FAULT, at(GATEWAY, 34), "the POST fails"),
              new Step(Kind.RECOVERY, at(BILLING, 1), "the record is redelivered"),
              new Step(Kind.ACTION, at(BILLING, 3), "the check skips it"),
              new Step(Kind.HARM, at(BILLING, 5), "the charge never happens")));

  private static final String SOURCE =
      """
      @KafkaListener(topics = "orders")
      void on(Order order) {
        if (seen.has(order.id())) return;
        seen.add(order.id());
        gateway.charge(order);
      }
      """;

  private ChargeSample() {}

  static Site at(String file, int line) {
    return new Site(file, line, 3, line, 23);
  }

  /** Returns a result whose finding and first two weaknesses all have {@code steps}. */
  static LintResult in(Path root, Counterexample steps) {
    Site mark = at(BILLING, 4);
    Finding finding =
        TestResults.finding(
            "a-rule",
            Severity.WARNING,
            Confidence.HIGH,
            "The event is marked before the charge.",
            mark,
            List.of(),
            List.of(new RelatedSite(at(BILLING, 2), "calls Billing.on")),
            "A failed charge is skipped.",
            "Mark it afterward.",
            steps);
    Verdict verdict =
        Verdict.of(
            Grounds.broken(Harm.LOSS, at(BILLING, 3), "The check skips marked events.", steps)
                .and(Grounds.broken(Harm.LOSS, mark, "The mark comes first.", steps))
                .and(Grounds.broken(Harm.REPETITION, at(BILLING, 1), "A crash repeats it.")));
    EffectVerdict charge =
        new EffectVerdict(
            "Billing.on=>RestClient.post",
            "RestClient.post",
            EffectKind.HTTP,
            List.of(at(GATEWAY, 34)),
            "",
            verdict);
    PipelineVerdict pipeline =
        new PipelineVerdict(
            "Billing.on",
            "Billing.on",
            Flow.Kind.LISTENER,
            "Spring Kafka",
            "",
            at(BILLING, 1),
            List.of(new Topic("orders", true)),
            List.of(),
            List.of(charge),
            verdict,
            List.of(),
            List.of(),
            List.of(mark));
    return new ResultBuilder(root)
        .file(BILLING, SOURCE)
        .finding(finding)
        .build()
        .withGuarantees(Guarantees.of(new GuaranteeMap(List.of(pipeline), List.of())));
  }
}
