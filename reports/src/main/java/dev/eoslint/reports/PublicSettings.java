package dev.eoslint.reports;

import dev.eoslint.analyzer.source.SecretNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings whose values a source excerpt shows wherever they stand. */
final class PublicSettings {

  /**
   * The last words of a key in any spelling: {@code group.id}, {@code groupId}, {@code
   * GROUP_ID_CONFIG}.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "(?i)(?<![a-z])(?:acks|ack.?mode|auto.?commit|concurrency|container.?factory"
              + "|(?:application|group|instance|transactional).?id|guarantee|idempotence"
              + "|(?:set)?transaction.?id.?prefix|isolation.?level|offset.?reset|partitions"
              + "|replicas|replication.?factor|retries|topics?|(?:interval|timeout).ms)(?:_config)?$");

  /** Excludes what could carry credentials along: URLs, assignments, several words. */
  private static final Pattern PLAIN_VALUE =
      Pattern.compile("(?:\\$\\{[\\w.-]++:|@[\\w.-]++@|[\\w.${}-]){1,100}+");

  /**
   * What leads from a key to its value. A comma counts only after a literal or a Kafka constant.
   */
  private static final Pattern SEPARATOR =
      Pattern.compile("(?:[\"']? *[=:( ]|\",|(?<=_CONFIG),)\\s*+[\"']?$");

  /** The start of a placeholder with a default. Group 1 is its name. */
  private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{([\\w.-]++):");

  private static final int LOOKBEHIND = 120;

  private PublicSettings() {}

  /** Returns whether {@code text} is the dotted name of a public setting. */
  static boolean isKey(String text) {
    return text.contains(".")
        && !hasSecretDefault(text)
        && PLAIN_VALUE.matcher(text).matches()
        && KEY.matcher(text).find();
  }

  /** Returns whether the range of {@code source} is a plain value that follows a public key. */
  static boolean isValue(String source, int start, int end) {
    String before = source.substring(Math.max(start - LOOKBEHIND, 0), start);
    Matcher separator = SEPARATOR.matcher(before);
    if (!PLAIN_VALUE.matcher(source).region(start, end).matches()
        || !separator.find()
        || hasSecretDefault(source.substring(start, end))) {
      return false;
    }
    String key = before.substring(0, separator.start());
    // In a list of literals, only one with a dot is a key: login("topic", "secret") has none.
    return separator.group().startsWith("\",")
        ? isKey(key.substring(key.lastIndexOf('"') + 1))
        : KEY.matcher(key).find();
  }

  private static boolean hasSecretDefault(String value) {
    return WITH_DEFAULT.matcher(value).results().anyMatch(it -> SecretNames.isSecret(it.group(1)));
  }
}
