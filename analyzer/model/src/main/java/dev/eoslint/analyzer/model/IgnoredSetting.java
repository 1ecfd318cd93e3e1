package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * A setting that the user wrote in a place from which it never reaches the client.
 *
 * @param setting the setting as written
 * @param reason why it has no effect: a full sentence
 * @param misplaced whether nothing at all reads it there, so that the fix is to move it; else it
 *     holds for other clients, and this one needs a setting of its own
 * @param remedy the whole fix, where it is not to set the key in another place
 */
public record IgnoredSetting(
    Setting setting, String reason, boolean misplaced, Optional<String> remedy) {

  /** Creates a setting that takes effect in another place. */
  public IgnoredSetting(Setting setting, String reason, boolean misplaced) {
    this(setting, reason, misplaced, Optional.empty());
  }
}
