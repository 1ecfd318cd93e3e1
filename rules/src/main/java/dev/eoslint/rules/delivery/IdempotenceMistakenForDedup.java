package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Resend;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports records that are sent again with another idempotent producer.
 *
 * <p>Source: the class documentation of {@code KafkaProducer}: the producer can only guarantee
 * idempotence for messages sent within a single session.
 */
@RuleInfo(
    name = "idempotence-mistaken-for-dedup",
    title = "Record is resent with a new producer",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"producer", "idempotence"})
@Needs
public final class IdempotenceMistakenForDedup implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (Resend resend : application.resends()) {
      boolean plain =
          resend.before().filter(IdempotenceMistakenForDedup::isPlain).isPresent()
              && resend.after().filter(IdempotenceMistakenForDedup::isPlain).isPresent();
      if (plain) {
        resend
            .after()
            .flatMap(producer -> asksForIdempotence(producer, application))
            .ifPresent(setting -> problems.add(problem(resend, setting, application)));
      }
    }
    return Consumers.oncePerSite(problems, Problem::site);
  }

  private static boolean isPlain(Producer producer) {
    return producer.identities().isEmpty()
        && producer.configs().stream().noneMatch(config -> config.mentions(Keys.TRANSACTIONAL_ID))
        && !producer.transactionCalls().contains(ProducerCall.Kind.INITIALISE)
        && !producer.transactionCalls().contains(ProducerCall.Kind.BEGIN);
  }

  /** Who turns it on expects something of it; the default is just there. */
  private static Optional<Setting> asksForIdempotence(
      Producer producer, KafkaApplication application) {
    return producer.configs().stream()
        .map(config -> application.effective(producer, config, Keys.IDEMPOTENCE))
        .filter(Effective.SetHere.class::isInstance)
        .map(effective -> ((Effective.SetHere) effective).setting())
        .filter(setting -> setting.value().text().filter("true"::equalsIgnoreCase).isPresent())
        .findFirst();
  }

  private static Problem problem(Resend resend, Setting setting, KafkaApplication application) {
    return Problem.at(
            resend.again(),
            "A record that may already be written is sent again with a new producer.")
        .withWhy(
            "Idempotence only deduplicates retries within one producer, so the record can be"
                + " written twice.")
        .withFix(
            "If consumers deduplicate on an id in the record, suppress this finding. Otherwise, report the failure instead of sending again, and let the first producer retry longer by raising %s."
                .formatted(application.versions().retryLimitAt(resend.first())))
        .withRelated(resend.first(), "sends the record first")
        .withRelated(resend.handler(), "handles the failure")
        .withRelated(setting.site(), "turns idempotence on")
        .withPath(resend.path());
  }
}
