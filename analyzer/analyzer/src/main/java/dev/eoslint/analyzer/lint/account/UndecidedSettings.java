package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.ClassPathAdvice;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.GapSubject;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Comparator;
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
  private static final String ID = "transactional.id";

  /**
   * A gap, and the others that say less about the same.
   *
   * @param ofVerdicts the places at which verdicts have a gap for the setting's key
   * @param plain the gap that an id has because it is unknown at all
   * @param cureSeen whether it is of an id with a part from outside the repository
   */
  public record Undecided(
      MainSetting setting,
      CoverageGap gap,
      List<Site> ofVerdicts,
      Optional<CoverageGap> plain,
      boolean cureSeen) {

    /** Returns whether it takes the place of a verdict's gap. */
    public boolean replaces(Grounds.Gap open) {
      return open.subject().equals(new GapSubject.Setting(setting.key()))
          && ofVerdicts.contains(open.site());
    }
  }

  /** Returns them for all transactional clients. */
  public List<Undecided> all() {
    return Stream.of(ofConsumers(), ofIds(), ofUnseenIds()).flatMap(Function.identity()).toList();
  }

  private Stream<Undecided> ofConsumers() {
    return CheckedConsumers.transactionalPipelines(application)
        .flatMap(pipeline ->
            Stream.of(MainSetting.AUTO_COMMIT, MainSetting.ISOLATION_LEVEL)
                .flatMap(setting -> of(setting, pipeline).stream()));
  }

  /** Returns the gap of one of the two settings of a consumer, if its value is lost. */
  Optional<Undecided> of(MainSetting setting, Pipeline pipeline) {
    SafeSetting safe = SafeSetting.of(setting);
    Consumer consumer = pipeline.consumer();
    if (AssumedSettings.agreeingOn(setting.key(), consumer, application).stream()
        .anyMatch(source -> decides(source, setting))) {
      return Optional.empty();
    }
    List<Site> ofVerdicts =
        SettingValue.of(consumer.configs(), setting.key(), "", consumer.creation())
            .caveats()
            .gaps()
            .stream()
            .map(Grounds.Gap::site)
            .toList();
    return consumer.configs().stream()
        .flatMap(config ->
            LostSetting.in(config, setting.key(), firstAlike(consumer, setting.key())).stream())
        .findFirst()
        .flatMap(lost ->
            gap(
                safe.subject() + " of a transactional pipeline",
                lost,
                pipeline.entry(),
                safe.stepFor(consumer, application)))
        .map(gap -> new Undecided(setting, gap, ofVerdicts, Optional.empty(), false));
  }

  /**
   * Returns the first consumer that a framework makes from the same entries of a file. One entry
   * there settles them all, so they share a gap.
   */
  private Site firstAlike(Consumer consumer, String key) {
    List<KeyNaming> files = filesLacking(key, consumer);
    if (files.isEmpty()) {
      return consumer.creation();
    }
    return CheckedConsumers.transactionalPipelines(application)
        .map(Pipeline::consumer)
        .filter(other ->
            other.module().equals(consumer.module()) && filesLacking(key, other).equals(files))
        .map(Consumer::creation)
        .filter(reported)
        .min(Comparator.naturalOrder())
        .orElse(consumer.creation());
  }

  /** Returns where a framework would read a key that only unseen settings may have. */
  private static List<KeyNaming> filesLacking(String key, Consumer consumer) {
    return consumer.configs().stream()
        .filter(config -> !config.complete() && config.unreadSource().isEmpty())
        .filter(config -> !config.mentions(key))
        .flatMap(config -> config.naming().stream())
        .toList();
  }

  private static boolean decides(Consumer source, MainSetting setting) {
    return source.configs().stream()
        .allMatch(config -> LostSetting.in(config, setting.key(), source.creation()).isEmpty());
  }

  private Stream<Undecided> ofIds() {
    return UnknownIds.in(application)
        .filter(identity -> reported.test(identity.site()) && identity.site().library().isEmpty())
        .flatMap(identity -> {
          CoverageGap plain = UnknownIds.gap(identity, application);
          return gap(
              identity.prefix() ? "The transaction id prefix" : "The " + ID,
              LostSetting.ofId(identity),
              identity.site(),
              plain.remedy())
              .map(gap ->
                  new Undecided(
                      MainSetting.TRANSACTIONAL_ID,
                      gap,
                      List.of(),
                      Optional.of(plain),
                      new UniqueParts(identity).includeOutsidePart()))
              .stream();
        });
  }

  /** A producer that begins transactions has an id, even if none is seen. */
  private Stream<Undecided> ofUnseenIds() {
    return application.protocol().calls(ProducerCall.Kind.BEGIN).stream()
        .flatMap(begin -> begin.producer().stream())
        .filter(producer -> producer.identities().isEmpty())
        .flatMap(producer ->
            producer.configs().stream()
                .flatMap(config -> LostSetting.in(config, ID, producer.creation()).stream())
                .limit(1)
                .flatMap(lost ->
                    gap(
                        "The " + ID,
                        lost,
                        producer.creation(),
                        FencingById.adviceOr(
                            "Set it after all other settings of the producer, with a part that is unique to each instance.",
                            producer,
                            application))
                        .stream()))
        .map(gap ->
            new Undecided(MainSetting.TRANSACTIONAL_ID, gap, List.of(), Optional.empty(), false));
  }

  /** Returns the gap, which stands at {@code user} if the run does not report on its own place. */
  private Optional<CoverageGap> gap(String subject, LostSetting lost, Site user, String remedy) {
    return Stream.of(lost.site(), user)
        .filter(site -> reported.test(site) && site.library().isEmpty())
        .findFirst()
        .map(site ->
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
