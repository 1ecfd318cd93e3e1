package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The places that make up a setting. */
final class SettingSites {

  private SettingSites() {}

  /** Returns the statement or entry that puts the value under its key. */
  static Site entry(Setting setting) {
    List<Site> origins = setting.value().origins();
    Site last = origins.isEmpty() ? setting.site() : origins.get(origins.size() - 1);
    // The origins of a placeholder that has a default end inside of its entry.
    return setting.site().contains(last) ? setting.site() : last;
  }

  /** Returns the text that holds unless the environment overrides it, with its own origins. */
  static Optional<Value.Known> written(Value value) {
    if (value instanceof Value.External external) {
      return external.defaultValue().flatMap(SettingSites::written);
    }
    return value instanceof Value.Known known && !known.origins().isEmpty()
        ? Optional.of(known)
        : Optional.empty();
  }

  static Stream<Site> all(Setting setting) {
    return Stream.of(
            List.of(setting.site()),
            setting.value().origins(),
            written(setting.value()).map(Value::origins).orElse(List.of()))
        .flatMap(List::stream);
  }
}
