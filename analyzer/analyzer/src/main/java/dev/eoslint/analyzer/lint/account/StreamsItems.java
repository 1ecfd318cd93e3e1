package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Candidate.Doubt;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsApplication;
import dev.eoslint.analyzer.model.TopologyOutput;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for the applications of Kafka Streams that ask for exactly-once. */
record StreamsItems(KafkaApplication application, EffectItems effects) {
  private static final String GUARANTEE = "processing.guarantee";

  Stream<CheckedItem> all() {
    return application.streams().applications().stream()
        .flatMap(streams -> guaranteeOf(streams).stream().flatMap(site -> of(streams, site)));
  }

  /** Returns the outputs of the Streams applications that run with exactly-once. */
  static Stream<TopologyOutput> outputsOf(KafkaApplication application) {
    Set<ApplicationModule> modules =
        application.streams().applications().stream()
            .filter(each -> guaranteeOf(each).isPresent())
            .map(StreamsApplication::module)
            .collect(Collectors.toSet());
    return application.streams().outputs().stream().filter(each -> modules.contains(each.module()));
  }

  private static Optional<Site> guaranteeOf(StreamsApplication streams) {
    return SettingResolver.possible(streams, GUARANTEE)
        .filter(setting ->
            SettingResolver.textOf(setting)
                .filter(text -> text.startsWith("exactly_once"))
                .isPresent())
        .map(Setting::site)
        .findFirst();
  }

  /** Returns whether each configuration that production may get is exactly-once. */
  private boolean readsCommitted(StreamsApplication streams) {
    return new SettingResolver(application)
        .candidates(streams, GUARANTEE).stream()
            .filter(each -> !each.has(Doubt.DEPLOYED_PROFILE))
            .filter(each -> !Environments.isLocal(streams, each.config(), GUARANTEE))
            .allMatch(each ->
                !each.has(Doubt.OVERRIDABLE, Doubt.EXAMPLE)
                    && each.value().filter(text -> text.startsWith("exactly_once")).isPresent());
  }

  private Stream<CheckedItem> of(StreamsApplication streams, Site guarantee) {
    return Stream.concat(
        Stream.of(MainSetting.values())
            .map(setting ->
                setting == MainSetting.ISOLATION_LEVEL && !readsCommitted(streams)
                    ? new Items(MainCheck.ISOLATION_LEVEL)
                        .notChecked(
                            guarantee,
                            "Kafka Streams sets isolation.level only under exactly-once, which processing.guarantee may not be.",
                            "Set processing.guarantee to the constant %s on every path and in every profile, after all other settings."
                                .formatted(application.versions().exactlyOnceAt(guarantee)))
                    : new Items(MainCheck.of(setting))
                        .passed(
                            guarantee,
                            PassGrounds.OfSetting.SET_BY_STREAMS,
                            "Under exactly-once, Kafka Streams sets %s itself."
                                .formatted(setting.key()))),
        effects.of(guarantee, effectsOf(streams, application).toList()));
  }

  /** Returns the effects of all such applications. */
  static Stream<Effect> effectsOf(KafkaApplication application) {
    return application.streams().applications().stream()
        .filter(streams -> guaranteeOf(streams).isPresent())
        .flatMap(streams -> effectsOf(streams, application));
  }

  private static Stream<Effect> effectsOf(
      StreamsApplication streams, KafkaApplication application) {
    return application.streams().steps().stream()
        .filter(step -> step.module().equals(streams.module()))
        .flatMap(step -> step.actions().stream())
        .filter(Effect.class::isInstance)
        .map(Effect.class::cast)
        .filter(effect -> !TransactionEffects.isProvenRead(effect));
  }

  /** Returns the entries of the topologies for which a setting asks for exactly-once. */
  static Stream<Site> topologiesUnder(Site guarantee, KafkaApplication application) {
    return application.streams().applications().stream()
        .filter(streams -> guaranteeOf(streams).equals(Optional.of(guarantee)))
        .flatMap(streams ->
            application.flows().stream()
                .filter(flow ->
                    flow.origin().kind() == Flow.Kind.TOPOLOGY
                        && flow.module().equals(streams.module())))
        .map(Flow::entry);
  }
}
