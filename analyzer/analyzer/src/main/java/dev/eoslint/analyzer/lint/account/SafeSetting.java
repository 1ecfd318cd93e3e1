package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;

/**
 * The value that a main setting of a consumer must have, and how to make it certain.
 *
 * @param subject the setting at the start of a sentence
 * @param caution when that value does harm, as the end of a sentence; else empty
 */
record SafeSetting(MainSetting setting, String value, String subject, String caution) {
  /** The step for both settings of a consumer whose creation was not found. */
  static final String REVIEW =
      "Include the code that creates the consumer, or check its settings there and suppress 'not-checked' here.";

  private static final SafeSetting AUTO_COMMIT =
      new SafeSetting(
          MainSetting.AUTO_COMMIT,
          "false",
          "Auto-commit",
          ", unless another mode or loop relies on auto-commit");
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
        ? "Set %s to the constant %s, after all other settings of the consumer%s."
            .formatted(propertyOf(consumer), value, caution)
        : REVIEW;
  }

  /**
   * Returns the framework's property for a key that nothing sets yet, or else the key. A framework
   * may drop the key from the block that has the consumer's other settings.
   */
  private String propertyOf(Consumer consumer) {
    return consumer.configs().stream()
        .filter(config -> config.unseen().isEmpty() && !config.mentions(setting.key()))
        .flatMap(config -> config.naming().stream())
        .map(naming -> naming.propertyFor(setting.key()))
        .findFirst()
        .orElse(setting.key());
  }
}
