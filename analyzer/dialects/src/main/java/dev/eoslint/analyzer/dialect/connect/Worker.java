package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.model.Site;
import java.util.Locale;
import java.util.Optional;

/**
 * The configuration of the workers of one cluster.
 *
 * @param name the name of its Strimzi resource
 */
record Worker(ConnectConfig properties, Mode mode, Optional<String> name) {

  static final String EXACTLY_ONCE = "exactly.once.source.support";

  /** How the workers run. */
  enum Mode {
    STANDALONE,
    DISTRIBUTED,
    /** Distributed, with the keys as {@code CONNECT_} variables of a container. */
    CONTAINER,
    /** Distributed, inside a dedicated MirrorMaker process. */
    DEDICATED
  }

  Site site() {
    return properties.site();
  }

  /** Returns whether it runs source connectors exactly once, if that is known. */
  Optional<Boolean> isExactlyOnce() {
    return mode == Mode.STANDALONE
        ? Optional.of(false)
        : properties.textOr(EXACTLY_ONCE, "disabled").map("enabled"::equalsIgnoreCase);
  }

  /** Returns how its file spells {@code key}. */
  String spelling(String key) {
    return switch (mode) {
      case CONTAINER -> "CONNECT_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
      case DEDICATED -> properties.prefix() + key;
      case STANDALONE, DISTRIBUTED -> key;
    };
  }
}
