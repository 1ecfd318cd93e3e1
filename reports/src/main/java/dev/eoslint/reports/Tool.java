package dev.eoslint.reports;

/** How eoslint calls itself in reports. */
final class Tool {

  static final String NAME = "eoslint";

  private Tool() {}
}
