package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.ClassPathAdvice;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says where auto-commit, the isolation level or the id of a transactional pipeline stays unknown.
 * A run without a finding would otherwise pass for one that has checked them.
 *
 * <p>Each such gap stands at the expression from which on the value is unknown. It takes the place
 * of the gap that a verdict has for the same setting.
 */
public record UndecidedSettings(
    KafkaApplication application, SourceTree sources, Predicate<Site> reported) {
  private static final List<Check> OF_CONSUMER =
      List.of(
          new Check(
              MainSetting.AUTO_COMMIT,
              "false",
              "Auto-commit",
              " If another mode or loop has no commit but auto-commit, first give it a consumer with settings of its own."),
          new Check(MainSetting.ISOLATION_LEVEL, "read_committed", "The isolation level", ""));
  private static final String ID = "transactional.id";

  private record Check(MainSetting setting, String safe, String subject, String caution) {}

  /** A gap, and the others that say less about the same. */
  public record Undecided(MainSetting setting, CoverageGap gap, Predicate<CoverageGap> replaces) {}

  /** Returns them for all transactional clients. */
  public List<Undecided> all() {
    return Stream.of(ofConsumers(), ofIds(), ofUnseenIds()).flatMap(Function.identity()).toList();
  }

  private Stream<Undecided> ofConsumers() {
    return application.pipelines().stream()
        .filter(each -> each.transaction().isPresent() || !each.ownTransactions().isEmpty())
        .flatMap(
            pipeline -> OF_CONSUMER.stream().flatMap(check -> undecided(check, pipeline).stream()));
  }

  private Optional<Undecided> undecided(Check check, Pipeline pipeline) {
    Consumer consumer = pipeline.consumer();
    if (AssumedSettings.agreeingOn(check.setting().key(), consumer, application).stream()
        .anyMatch(source -> decides(source, check))) {
      return Optional.empty();
    }
    List<Grounds.Gap> ofVerdict =
        SettingValue.of(consumer.configs(), check.setting().key(), "", consumer.creation())
            .caveats()
            .gaps();
    return consumer.configs().stream()
        .flatMap(
            config -> LostSetting.in(config, check.setting().key(), consumer.creation()).stream())
        .findFirst()
        .flatMap(
            lost ->
                gap(
                    check.subject() + " of a transactional pipeline",
                    lost,
                    pipeline.entry(),
                    "Set %s to the constant %s, after all other settings of the consumer.%s"
                        .formatted(check.setting().key(), check.safe(), check.caution())))
        .map(
            gap ->
                new Undecided(
                    check.setting(),
                    gap,
                    other ->
                        ofVerdict.stream()
                            .anyMatch(
                                open ->
                                    open.site().equals(other.site())
                                        && open.reason().equals(other.reason()))));
  }

  private static boolean decides(Consumer source, Check check) {
    return source.configs().stream()
        .allMatch(
            config -> LostSetting.in(config, check.setting().key(), source.creation()).isEmpty());
  }

  private Stream<Undecided> ofIds() {
    return UnknownIds.in(application)
        .filter(identity -> reported.test(identity.site()) && identity.site().library().isEmpty())
        .flatMap(
            identity -> {
              CoverageGap plain = UnknownIds.gap(identity);
              return gap(
                  identity.prefix() ? "The transaction id prefix" : "The " + ID,
                  LostSetting.ofValue(
                      identity.value(),
                      identity.site().isInCode() ? identity.assignment() : identity.site()),
                  identity.site(),
                  plain.remedy())
                  .map(
                      gap ->
                          new Undecided(
                              MainSetting.TRANSACTIONAL_ID,
                              gap,
                              other -> other.withPipelines(List.of()).equals(plain)))
                  .stream();
            });
  }

  /** A producer that begins transactions has an id, even if none is seen. */
  private Stream<Undecided> ofUnseenIds() {
    return application.protocol().calls(ProducerCall.Kind.BEGIN).stream()
        .flatMap(begin -> begin.producer().stream())
        .filter(producer -> producer.identities().isEmpty())
        .flatMap(
            producer ->
                producer.configs().stream()
                    .flatMap(config -> LostSetting.in(config, ID, producer.creation()).stream())
                    .limit(1)
                    .flatMap(
                        lost ->
                            gap(
                                "The " + ID,
                                lost,
                                producer.creation(),
                                "Set it after all other settings of the producer, with a part that is unique to each instance.")
                                .stream()))
        .map(gap -> new Undecided(MainSetting.TRANSACTIONAL_ID, gap, other -> false));
  }

  /** Returns the gap, which stands at {@code user} if the run does not report on its own place. */
  private Optional<CoverageGap> gap(String subject, LostSetting lost, Site user, String remedy) {
    return Stream.of(lost.site(), user)
        .filter(site -> reported.test(site) && site.library().isEmpty())
        .findFirst()
        .map(
            site ->
                new CoverageGap(
                    site,
                    CoverageGap.Kind.UNKNOWN_SETTING,
                    "%s was not checked: %s.".formatted(subject, lost.explanation(sources)),
                    remedy,
                    List.of(),
                    false,
                    ClassPathAdvice.NONE,
                    true));
  }
}
