package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The options of a builder, environment or configuration. They are a map in the state, so that an
 * option which only some paths set is conditional.
 *
 * @param id the map
 */
record Options(int id, State state) {

  /** Returns the options that {@code holder} has under {@code attribute}. */
  static Optional<Options> of(AbstractValue holder, String attribute, State state) {
    return state
        .attribute(holder, attribute)
        .flatMap(AbstractValue::onlyObject)
        .map(id -> new Options(id, state));
  }

  static Options create(ConfigMap content, State state) {
    return new Options(state.allocate(content), state);
  }

  /** Returns options that change with {@code map}, which a library keeps instead of a copy. */
  static Options shared(AbstractValue map, State state) {
    return map.onlyObject()
        .filter(id -> state.object(id, ConfigMap.class).isPresent())
        .map(id -> new Options(id, state))
        .orElseGet(() -> create(ConfigMap.unknown(), state));
  }

  /** Returns the content of a map of the application, which is incomplete if it is not seen. */
  static ConfigMap contentOf(AbstractValue map, State state) {
    return state.object(map, ConfigMap.class).orElseGet(() -> ConfigMap.unknown());
  }

  /** Returns an object of the library that holds {@code options} under {@code attribute}. */
  static AbstractValue holder(String type, String attribute, Options options, Invocation call) {
    return call.newObject(type, Map.of(attribute, options.reference()));
  }

  /** Returns {@code config} as that of a builder, which takes a missing key where it begins. */
  static ClientConfig ofBuilder(ClientConfig config) {
    return config
        .beginning()
        .map(start -> config.withNaming(KeyNaming.after(start, KeyNaming.Style.BUILDER_CALL, "")))
        .orElse(config);
  }

  AbstractValue reference() {
    return new AbstractValue.Reference(id);
  }

  Options copy() {
    return create(content(), state);
  }

  ConfigMap content() {
    return contentOf(reference(), state);
  }

  void change(UnaryOperator<ConfigMap> change) {
    state.update(id, change.apply(content()));
  }

  void put(String key, AbstractValue value, Site site) {
    change(map -> map.with(key, value, site));
  }

  /** An unknown key may replace any option. */
  void put(AbstractValue key, AbstractValue value, Site site) {
    key.text()
        .ifPresentOrElse(name -> put(name, value, site), () -> change(ConfigMap::overwritten));
  }

  void putAll(ConfigMap other) {
    change(map -> map.withAll(other));
  }

  Optional<Setting> setting(String key) {
    return ConfigView.setting(content(), key);
  }

  /** Returns the value of an option, or the elements if it is a collection. */
  List<Value> values(String key) {
    return Optional.ofNullable(content().entries().get(key)).map(ConfigMap.Entry::value).stream()
        .flatMap(value ->
            state
                .object(value, Sequence.class)
                .map(Sequence::elements)
                .orElse(List.of(value))
                .stream())
        .map(AbstractValue::asValue)
        .toList();
  }
}
