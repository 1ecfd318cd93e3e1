package dev.eoslint.analyzer.rule;

/**
 * A fact that can make a finding less severe than its rule. The finding's text states it for
 * people; code asks for this value, so that the text can be reworded.
 */
public enum Circumstance {
  /** The file, profile or program seems to be for local use or tests. */
  LOCAL_USE,
  /** The framework is newer than the supported releases. */
  NEWER_RELEASE,
  /** The cause is a default of a transactional listener container, not the application's code. */
  CONTAINER_DEFAULT,
  /** Only a call whose target is a guess leads to the place. */
  GUESSED_TARGET
}
