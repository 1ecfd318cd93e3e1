package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;

/**
 * The value that a main setting of a consumer must have, and how to make it certain.
 *
 * @param subject the setting at the start of a sentence
 * @param caution what can go wrong with that value, after a space; else empty
 */
record SafeSetting(MainSetting setting, String value, String subject, String caution) {
  private static final SafeSetting AUTO_COMMIT =
      new SafeSetting(
          MainSetting.AUTO_COMMIT,
          "false",
          "Auto-commit",
          " If another mode or loop has no commit but auto-commit, first give it a consumer with settings of its own.");
  private static final SafeSetting ISOLATION_LEVEL =
      new SafeSetting(MainSetting.ISOLATION_LEVEL, "read_committed", "The isolation level", "");

  /** Takes one of the two settings of a consumer. */
  static SafeSetting of(MainSetting setting) {
    return setting == MainSetting.AUTO_COMMIT ? AUTO_COMMIT : ISOLATION_LEVEL;
  }

  /**
   * Returns the step that settles it. Without the consumer's creation, there is nothing to edit.
   */
  String stepFor(Consumer consumer, KafkaApplication application) {
    return application.consumers().stream()
            .anyMatch(each -> each.creation().equals(consumer.creation()))
        ? "Set %s to the constant %s, after all other settings of the consumer.%s"
            .formatted(setting.key(), value, caution)
        : "Include the code that creates the consumer, or check there that %s is %s and suppress 'not-checked' here."
            .formatted(setting.key(), value);
  }
}
