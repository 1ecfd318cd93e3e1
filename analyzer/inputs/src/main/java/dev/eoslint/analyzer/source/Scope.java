package dev.eoslint.analyzer.source;

/** What the files in a folder are to a run. */
enum Scope {
  /** Outside of all source sets: build files, manifests, loose sources. */
  OTHER,
  /** Main resources, or main sources by convention alone. */
  MAIN,
  /** Main sources that the build declares. Their names have no meaning. */
  DECLARED_SOURCES,
  TESTS,
  /** Build output or generated code. */
  SKIPPED;

  /** Returns the scope of a folder that the build declares. */
  static Scope of(SourceLayout.Role role) {
    return switch (role) {
      case MODULE -> OTHER;
      case OUTPUT -> SKIPPED;
      case SOURCES -> DECLARED_SOURCES;
      case RESOURCES -> MAIN;
      case TESTS -> TESTS;
    };
  }

  /** Returns the scope of an undeclared entry of a folder, given what its name suggests. */
  Scope inherit(Scope suggested) {
    return switch (this) {
      case OTHER -> suggested;
      case MAIN -> suggested == TESTS ? TESTS : MAIN;
      case TESTS -> suggested == SKIPPED ? SKIPPED : TESTS;
      case DECLARED_SOURCES, SKIPPED -> this;
    };
  }

  boolean isMain() {
    return this == MAIN || this == DECLARED_SOURCES;
  }
}
