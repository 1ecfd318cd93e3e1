package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Keys;
import java.util.List;
import java.util.Locale;

/**
 * Finds the consumers that are meant to see aborted records. An explicit {@code read_uncommitted}
 * alone does not show that, since it is also how the mistake looks. The consumer must be an
 * exception in a module that reads committed records, and must change nothing.
 */
record Observers(KafkaApplication application) {

  private static final String DELIBERATE =
      " This is only an info because it looks deliberate, and the consumer is not seen to send or write anything.";

  /**
   * Returns the problem of such a consumer as an info. No mitigation would count, since Spring Boot
   * makes every container transactional for the sake of one producer.
   */
  Problem weigh(Problem problem, Isolation isolation) {
    return problem.severity().orElse(Severity.WARNING) == Severity.WARNING && includes(isolation)
        ? problem.withSeverity(Severity.INFO).withWhy(problem.why() + DELIBERATE)
        : problem;
  }

  private boolean includes(Isolation isolation) {
    return isolation.explicit()
        && (overridesCommitted(isolation) || hasCommittedTwin(isolation.consumer()))
        && onlyObserves(isolation.consumer());
  }

  /** Two keys of one file that contradict each other are an accident. */
  private static boolean overridesCommitted(Isolation isolation) {
    ClientConfig config = isolation.level().config();
    return isolation.site().isInCode()
        && (config.settings().stream().anyMatch(Observers::asksForCommitted)
            || config.ignored().stream().anyMatch(each -> asksForCommitted(each.setting())));
  }

  /** Returns whether the module also reads the same topics with {@code read_committed}. */
  private boolean hasCommittedTwin(Consumer observer) {
    return !observer.topics().isEmpty()
        && application.consumers().stream()
            .filter(other -> other.module().equals(observer.module()))
            .filter(other ->
                observer.topics().stream()
                    .allMatch(topic -> other.topics().stream().anyMatch(topic::sameMeaning)))
            .anyMatch(other ->
                new SettingResolver(application)
                    .candidates(other, Keys.ISOLATION_LEVEL).stream()
                        .allMatch(level ->
                            level.setting().filter(Observers::asksForCommitted).isPresent()));
  }

  private static boolean asksForCommitted(Setting setting) {
    return setting.key().equals(Keys.ISOLATION_LEVEL)
        && setting
            .value()
            .text()
            .filter(text -> text.toLowerCase(Locale.ROOT).matches("read[_-]committed"))
            .isPresent();
  }

  private boolean onlyObserves(Consumer consumer) {
    List<Flow> flows =
        application.flows().stream()
            .filter(flow ->
                flow.consumer()
                    .filter(own -> own.creation().equals(consumer.creation()))
                    .filter(own -> own.configs().equals(consumer.configs()))
                    .isPresent())
            .toList();
    return !flows.isEmpty() && flows.stream().allMatch(Observers::changesNothing);
  }

  private static boolean changesNothing(Flow flow) {
    return flow.outputs().isEmpty()
        && flow.unseenWork().gaps().isEmpty()
        && flow.grounds().gaps().stream()
            .noneMatch(gap -> gap.kind() == Grounds.GapKind.UNSEEN_CODE)
        && flow.effects().stream()
            .map(Flow.SideEffect::effect)
            .allMatch(effect ->
                effect.repetition() == Effect.Repetition.READS_ONLY
                    || SideWork.of(effect).filter(SideWork.TELEMETRY::equals).isPresent());
  }
}
