package dev.eoslint.rules;

import dev.eoslint.analyzer.model.Environments;

/** Names of profiles and files that are not for production. */
public final class DevelopmentNames {

  private DevelopmentNames() {}

  /** Returns whether one of the words in {@code name} speaks of development or tests. */
  public static boolean isOne(String name) {
    return Environments.isDevelopment(name);
  }
}
