package dev.eoslint.analyzer.engine.spi;

/**
 * A model of a library other than the JDK. To save time, it is not offered calls on {@code java.*}
 * types, which are most calls.
 */
public interface ThirdPartySemantics extends LibrarySemantics {
  @Override
  default boolean concerns(String type, String method) {
    return !type.startsWith("java.");
  }
}
