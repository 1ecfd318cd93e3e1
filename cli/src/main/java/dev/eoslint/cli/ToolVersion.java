package dev.eoslint.cli;

import java.util.Optional;

/** The version of eoslint, as the jar file says it. */
final class ToolVersion {

  private static final String OUTSIDE_OF_A_JAR = "0.0.0-development";

  private ToolVersion() {}

  /** Returns the version in the form of semantic versioning. */
  static String number() {
    return Optional.ofNullable(ToolVersion.class.getPackage().getImplementationVersion())
        .orElse(OUTSIDE_OF_A_JAR);
  }
}
