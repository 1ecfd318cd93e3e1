package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.model.Site;

/**
 * A name that a text of any language gives a value.
 *
 * @param name with the names of the mappings around it, if those are known
 * @param value without quotes
 * @param option whether it is written as an option of a command, with {@code -D} or {@code --}
 * @param readByShell whether a shell expands its value
 * @param site the start of its line
 */
public record Assignment(
    String name, String value, boolean option, boolean readByShell, Site site) {
  /** Returns the same under another name. */
  public Assignment withName(String other) {
    return new Assignment(other, value, option, readByShell, site);
  }
}
