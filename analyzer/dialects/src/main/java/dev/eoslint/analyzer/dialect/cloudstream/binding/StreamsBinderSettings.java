package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the Kafka Streams binder gives to the topology of one function.
 *
 * <p>Source: {@code KafkaStreamsBinderSupportAutoConfiguration} and {@code
 * AbstractKafkaStreamsBinderProcessor}.
 */
public final class StreamsBinderSettings {
  /** The binder's own handler that drops a record without logging it. */
  public static final String SKIPPING_HANDLER =
      "org.springframework.cloud.stream.binder.kafka.streams.SkipAndContinueExceptionHandler";

  private static final String RECOVERING_HANDLER =
      "org.springframework.kafka.streams.RecoveringDeserializationExceptionHandler";
  private static final String RECOVERER =
      "org.springframework.cloud.stream.binder.kafka.streams.SendToDlqAndContinue";
  private static final String STREAMS = BindingView.KAFKA + ".streams";
  private static final String BINDER = STREAMS + ".binder";
  private static final String APPLICATION_ID = "application.id";
  private static final String REPLICATION = "replication.factor";
  private static final String ISOLATION = "isolation.level";
  private static final String CONSUMER_ISOLATION = "consumer." + ISOLATION;
  private static final String HANDLER = "deserialization-exception-handler";
  private static final Map<String, String> HANDLERS =
      Map.of(
          "logAndContinue",
          "org.apache.kafka.streams.errors.LogAndContinueExceptionHandler",
          "logAndFail",
          "org.apache.kafka.streams.errors.LogAndFailExceptionHandler",
          "sendToDlq",
          RECOVERING_HANDLER,
          "skipAndContinue",
          SKIPPING_HANDLER);

  private StreamsBinderSettings() {}

  /** Returns the configuration of {@code function}, whose first input is {@code view}. */
  public static ClientConfig of(
      String function, BindingView view, Binders binders, ConfigKeys keys) {
    List<Setting> settings = new ArrayList<>();
    BootSettings.settingsOf(ClientRole.STREAMS, view.binder())
        .forEach(boot -> settings.add(view.spelled(boot)));
    settings.addAll(view.brokers(BindingView.KAFKA + ".binder"));
    settings.addAll(view.brokers(BINDER));
    settings.addAll(view.field(BINDER + ".replication-factor", REPLICATION));
    // The binder itself has no branch for skipAndContinue.
    handler(BINDER, view).stream()
        .filter(setting -> !setting.value().text().equals(Optional.of(SKIPPING_HANDLER)))
        .forEach(settings::add);
    settings.addAll(block(BINDER, view));
    List<Setting> ofClients = new StreamsBinderClients(BINDER, view, keys).settings();
    List<Setting> overridden = new ArrayList<>(take(CONSUMER_ISOLATION, settings));
    settings.addAll(ofClients);
    settings.addAll(block(BINDER + ".functions." + function, view));
    // A binder that the binding names applies its configuration once more.
    if (view.application()
        .find(Binders.ROOT + ".bindings." + view.name() + ".binder")
        .isPresent()) {
      List<Setting> again = view.map(BINDER + ".configuration");
      settings.removeAll(again);
      settings.addAll(again);
    }
    List<String> binding =
        List.of(STREAMS + ".default.consumer", STREAMS + ".bindings." + view.name() + ".consumer");
    binding.forEach(prefix -> settings.addAll(block(prefix, view)));
    // Unlike the binder's, the handler of a binding wins over its configuration.
    binding.forEach(prefix -> settings.addAll(handler(prefix, view)));
    // Boot's consumer settings always hold a level, so one without the prefix never applies.
    overridden.addAll(take(ISOLATION, settings));
    boolean levelSet = settings.stream().anyMatch(each -> each.key().equals(CONSUMER_ISOLATION));
    boolean complete =
        binders.isComplete() && !binders.code().mentions("StreamsBuilderFactoryBean");
    return new ClientConfig(
        ClientRole.STREAMS,
        settings,
        levelSet ? List.of() : overridden.stream().map(StreamsBinderSettings::ignored).toList(),
        List.of(new FrameworkDefault(REPLICATION, "-1", "the Kafka Streams binder sets it")),
        complete,
        view.application().profile(),
        Optional.empty(),
        Optional.of(
            new KeyNaming(
                BootSettings.mainFile(view.application()),
                view.inBinder(BINDER + ".configuration."),
                Map.of())));
  }

  private static List<Setting> take(String key, List<Setting> settings) {
    List<Setting> taken = settings.stream().filter(each -> each.key().equals(key)).toList();
    settings.removeAll(taken);
    return taken;
  }

  private static IgnoredSetting ignored(Setting level) {
    return new IgnoredSetting(
        new Setting(ISOLATION, level.value(), level.site(), level.spelling(), false),
        "The Kafka Streams binder overrides it with Spring Boot's consumer default.",
        /* misplaced= */ false);
  }

  private static List<Setting> block(String prefix, BindingView view) {
    List<Setting> settings =
        new ArrayList<>(view.field(prefix + ".application-id", APPLICATION_ID));
    settings.addAll(view.map(prefix + ".configuration"));
    return settings;
  }

  private static List<Setting> handler(String prefix, BindingView view) {
    List<Setting> settings = new ArrayList<>();
    for (Setting written :
        view.field(prefix + "." + HANDLER, "default.deserialization.exception.handler")) {
      Setting handler = withClassName(written);
      settings.add(handler);
      if (handler.value().text().equals(Optional.of(RECOVERING_HANDLER))) {
        settings.add(
            new Setting(
                "spring.deserialization.recoverer",
                Value.known(RECOVERER, handler.site()),
                handler.site(),
                handler.spelling(),
                false));
      }
    }
    return settings;
  }

  private static Setting withClassName(Setting handler) {
    String written = handler.value().text().orElse("");
    Value name =
        HANDLERS.entrySet().stream()
            .filter(known -> SpringNames.same(known.getKey(), written))
            .findFirst()
            .map(known -> Value.known(known.getValue(), handler.site()))
            .orElseGet(() -> Value.unknown(handler.site()));
    return new Setting(handler.key(), name, handler.site(), handler.spelling(), false);
  }
}
