package dev.eoslint.analyzer.infra.workload;

/** What takes a property from a manifest to the program. An image's command may not pass it on. */
public sealed interface Carrier {

  /** A variable that is the property, or that holds it as an option of the JVM. */
  record Variable(String name) implements Carrier {}

  /**
   * An argument of the container.
   *
   * @param index its position among them, from 0
   * @param isJvmOption whether it is a {@code -D}, which only counts before the main class or jar
   */
  record Argument(int index, boolean isJvmOption) implements Carrier {}
}
