package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.Guarantees;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.ClassPathAdvice;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.CostAdvice;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.OutputVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Promise;
import dev.eoslint.analyzer.model.guarantee.Route;
import dev.eoslint.analyzer.model.guarantee.Topic;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.nio.file.Path;
import java.util.List;

/** Maps that no analysis made. */
final class MapSample {

  private MapSample() {}

  /** Returns a relay, a listener after it, and an unrelated producer, all at {@code line}. */
  static LintResult shop(Path root, int line) {
    Site site = new Site("Shop.java", line, 3, line, 9);
    Verdict keyed =
        Verdict.of(
            Grounds.shown(site, "The request has a key.")
                .and(
                    Grounds.broken(
                        Grounds.Harm.ABSORBED_REPETITION, site, "A crash repeats the request."))
                .and(Grounds.assumed(site, "The service honors the key.")));
    Verdict open =
        Verdict.of(Grounds.open(Grounds.Doubt.LOSS, site, "The acks are not known.", "Set them."));
    PipelineVerdict relay =
        relay("Relay.run", new Topic("orders", true), new Topic("paid", true), site);
    PipelineVerdict billing =
        new PipelineVerdict(
            "billing:Billing.on",
            "Billing.on",
            Flow.Kind.LISTENER,
            "Spring Kafka",
            "billing",
            site,
            List.of(new Topic("paid", true), new Topic("refunded", true)),
            List.of(),
            List.of(
                new EffectVerdict(
                    "billing:Billing.on=>RestClient.post",
                    "RestClient.post",
                    EffectKind.HTTP,
                    List.of(site),
                    "keyed",
                    keyed)),
            keyed,
            List.of(new CostAdvice("transaction-per-record", site, "Use batches.")),
            List.of(new Promise(Guarantee.AT_LEAST_ONCE, site)),
            List.of(site));
    PipelineVerdict audit =
        new PipelineVerdict(
            "Audit.log",
            "Audit.log",
            Flow.Kind.PRODUCER,
            "Kafka clients",
            "",
            site,
            List.of(),
            List.of(
                new OutputVerdict(
                    "Audit.log->${TOPIC}", new Topic("${TOPIC}", false), List.of(site), "", open)),
            List.of(),
            open,
            List.of(),
            List.of(),
            List.of());
    Route route =
        new Route(
            List.of(relay.id(), billing.id()),
            List.of("paid"),
            billing.effects().get(0).id(),
            Guarantee.EFFECTIVELY_ONCE,
            billing.id());
    return new ResultBuilder(root)
        .file("Shop.java", "\n".repeat(line - 1) + "  submit(\"hunter2\");\n")
        .finding(ResultBuilder.finding("a-rule", site))
        .gap("Legacy.kt")
        .gap(
            new CoverageGap(
                site,
                CoverageGap.Kind.UNKNOWN_SETTING,
                "The acks are not known.",
                "Set them.",
                List.of(audit.id()),
                false,
                ClassPathAdvice.NONE,
                false))
        .build()
        .withGuarantees(
            Guarantees.of(new GuaranteeMap(List.of(audit, relay, billing), List.of(route))));
  }

  static LintResult of(Path root, PipelineVerdict... pipelines) {
    return new ResultBuilder(root)
        .build()
        .withGuarantees(Guarantees.of(new GuaranteeMap(List.of(pipelines), List.of())));
  }

  static PipelineVerdict relay(String name, Topic from, Topic to) {
    return relay(name, from, to, Site.startOf("Shop.java"));
  }

  private static PipelineVerdict relay(String name, Topic from, Topic to, Site site) {
    Verdict once = Verdict.of(Grounds.shown(site, "The offsets are in the transaction."));
    return new PipelineVerdict(
        name,
        name,
        Flow.Kind.LOOP,
        "Kafka clients",
        "",
        site,
        List.of(from),
        List.of(new OutputVerdict(name + "->" + to.name(), to, List.of(site), "transaction", once)),
        List.of(),
        once,
        List.of(),
        List.of(),
        List.of());
  }
}
