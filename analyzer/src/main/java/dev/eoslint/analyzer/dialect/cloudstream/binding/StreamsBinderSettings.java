package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.FrameworkDefault;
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
  public static ClientConfig of(String function, BindingView view, Binders binders) {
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
    BootSettings.settingsOf(ClientRole.PRODUCER, view.binder()).stream()
        .filter(boot -> !settings.contains(view.spelled(boot)))
        .map(boot -> prefixed("producer.", view.spelled(boot)))
        .toList()
        .forEach(settings::add);
    for (String side : List.of("consumer", "producer")) {
      view.map(BINDER + "." + side + "-properties")
          .forEach(setting -> settings.add(prefixed(side + ".", setting)));
    }
    settings.addAll(block(BINDER + ".functions." + function, view));
    List<String> binding =
        List.of(STREAMS + ".default.consumer", STREAMS + ".bindings." + view.name() + ".consumer");
    binding.forEach(prefix -> settings.addAll(block(prefix, view)));
    // Unlike the binder's, the handler of a binding wins over its configuration.
    binding.forEach(prefix -> settings.addAll(handler(prefix, view)));
    boolean complete =
        binders.isComplete() && !binders.code().mentions("StreamsBuilderFactoryBean");
    return new ClientConfig(
        ClientRole.STREAMS,
        settings,
        List.of(),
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

  private static Setting prefixed(String prefix, Setting setting) {
    String key = setting.key().startsWith(prefix) ? setting.key() : prefix + setting.key();
    return new Setting(key, setting.value(), setting.site(), setting.spelling(), false);
  }
}
