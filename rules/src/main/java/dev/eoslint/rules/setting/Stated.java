package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.model.Candidate.Doubt;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A setting whose value is certain, or certain unless the environment says otherwise.
 *
 * @param setting the setting
 * @param text the value as Kafka reads it, without blanks at both ends ({@code
 *     ConfigDef.parseType})
 * @param variable the variable or property that can replace the value, which is its default then
 */
public record Stated(Setting setting, String text, Optional<String> variable) {

  private static final int LONGEST_NAME = 72;
  private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,18}");

  /** Returns what a setting states; nothing when its value is not certain. */
  public static Optional<Stated> of(Setting setting) {
    Set<Doubt> doubts = SettingResolver.doubtsOf(setting);
    return SettingResolver.textOf(setting)
        .filter(any -> !doubts.contains(Doubt.CONDITION) && !doubts.contains(Doubt.EXAMPLE))
        .map(text -> new Stated(setting, text, setting.value().variables().stream().findFirst()));
  }

  /** Returns whether nothing outside of the sources can replace the value. */
  public boolean isFixed() {
    return variable.isEmpty() && !setting.overridable();
  }

  /** Returns whether the value is one of {@code texts}, in the same letter case. */
  public boolean is(String... texts) {
    return Arrays.asList(texts).contains(text);
  }

  /** Returns whether the value is this boolean, which Kafka reads in any letter case. */
  public boolean is(boolean expected) {
    return text.equalsIgnoreCase(Boolean.toString(expected));
  }

  /** Returns the value as a number, if it is one. */
  public OptionalLong number() {
    return NUMBER.matcher(text).matches()
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }

  /** Returns {@code "acks is 1"}. */
  public String phrase() {
    String shown = text.matches("[\\w-]+") ? text : "'" + text + "'";
    return nameOf(setting)
        + " is "
        + shown
        + variable
            .map(" unless %s is set"::formatted)
            .orElse(isFixed() ? "" : " unless it is overridden");
  }

  /** Returns how a message names a setting: as written, unless that would fill most of the line. */
  public static String nameOf(Setting setting) {
    return setting.spelling().length() > LONGEST_NAME ? setting.key() : setting.spelling();
  }

  /**
   * Returns the severity of a problem with this value: one level less for a mere default, and no
   * error for a value that outside settings can override.
   */
  public Severity severity(Severity certain) {
    if (certain == Severity.ERROR) {
      return isFixed() ? certain : Severity.WARNING;
    }
    return variable.isEmpty() ? certain : Severity.INFO;
  }

  /** Returns whether the user wrote Kafka's own key, and not a property that a framework maps. */
  public boolean isKafkaKey() {
    return setting.spelling().equals(setting.key())
        || setting.spelling().endsWith("." + setting.key());
  }
}
