package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The typed keys that a job declares with {@code ConfigOptions.key}, and their values. */
final class ConfigOptions {
  private static final String KEY = "key";
  private static final String DEFAULT = "default";

  private ConfigOptions() {}

  /** Follows the declaration of an option. One object stands for each step of the builder. */
  static Optional<AbstractValue> call(Invocation call) {
    if (call.calls(FlinkTypes.OPTION_BUILDER, KEY)) {
      return Optional.of(call.newObject(FlinkTypes.OPTION, Map.of(KEY, call.argumentOrOpaque(0))));
    }
    return call.receiverAttribute(KEY)
        .filter(any -> call.isOn(FlinkTypes.OPTION))
        .flatMap(key ->
            switch (call.method()) {
              case KEY -> Optional.of(key);
              case "defaultValue" ->
                  call.argument(0)
                      .<AbstractValue>map(value ->
                          call.newObject(FlinkTypes.OPTION, Map.of(KEY, key, DEFAULT, value)))
                      .or(() -> call.receiverAttribute(DEFAULT));
              default -> call.receiver();
            });
  }

  /** Returns the key of {@code option}, which may be a key already. */
  static AbstractValue keyOf(AbstractValue option, Invocation call) {
    return call.state().attribute(option, KEY).orElse(option);
  }

  /**
   * Returns the value of the option that {@code call} reads. Unless the code sets it, it comes from
   * outside, like a parameter of the job. The default does not count where the code may have loaded
   * a file.
   */
  static Optional<AbstractValue> read(Options configuration, Invocation call) {
    AbstractValue option = call.argumentOrOpaque(0);
    Optional<Value> fallback =
        call.argument(1)
            .or(() -> call.state().attribute(option, DEFAULT))
            .filter(any -> configuration.content().complete())
            .map(AbstractValue::asValue);
    return keyOf(option, call)
        .text()
        .flatMap(key ->
            configuration.setting(key).isEmpty()
                ? Optional.of(new Value.External(key, fallback, List.of(call.site())))
                : configuration.setting(key).filter(set -> !set.conditional()).map(Setting::value))
        .map(AbstractValue::of);
  }
}
