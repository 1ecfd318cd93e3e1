package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a channel turns acknowledgments into commits.
 *
 * <p>Source: {@code KafkaSource} and the package {@code kafka.commit} of SmallRye.
 */
enum CommitStrategy {
  /** Commits from time to time, up to the first record that is not acknowledged. */
  THROTTLED,
  /** Commits each acknowledged record, whether or not earlier ones are done. */
  LATEST,
  /** Commits nothing. */
  IGNORE,
  /** The consumer commits what it has polled. */
  AUTO_COMMIT,
  /** A state store, a handler of the application, or settings that are not known. */
  OTHER;

  static final String KEY = "commit-strategy";
  static final String AUTO_COMMIT_KEY = "enable.auto.commit";

  /** Returns the strategy that {@code channel} has in every profile. */
  static CommitStrategy of(Channel channel) {
    return of(channel, channel.value(KEY, "throttled"));
  }

  /** Returns its strategy as long as no setting from outside the sources names one. */
  static CommitStrategy assumed(Channel channel) {
    return of(channel, channel.assumedValue(KEY, "throttled"));
  }

  private static CommitStrategy of(Channel channel, Optional<String> named) {
    if (channel.setting(AUTO_COMMIT_KEY, "true").isPresent()) {
      return AUTO_COMMIT;
    }
    boolean shares =
        Stream.of("share-group", "share-group.enabled")
            .flatMap(channel::settings)
            .anyMatch(enabled -> !enabled.is("false"));
    if (shares || channel.settings(AUTO_COMMIT_KEY).anyMatch(setting -> !setting.is("false"))) {
      return OTHER;
    }
    return switch (named.orElse("")) {
      case "throttled" -> THROTTLED;
      case "latest" -> LATEST;
      case "ignore" -> IGNORE;
      default -> OTHER;
    };
  }

  /** Returns whether an acknowledgment is known to lead to a commit. */
  boolean commitsAcknowledged() {
    return this == THROTTLED || this == LATEST;
  }
}
