package dev.eoslint.analyzer.engine.spi;

/** Semantics that need not be offered the calls on the JDK's types, which are most calls. */
public interface ThirdPartySemantics extends LibrarySemantics {
  @Override
  default boolean concerns(String type, String method) {
    return !type.startsWith("java.");
  }
}
