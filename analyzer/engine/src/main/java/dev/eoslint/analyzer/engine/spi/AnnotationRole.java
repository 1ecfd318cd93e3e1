package dev.eoslint.analyzer.engine.spi;

/**
 * The roles that an annotation of a dependency injection framework can play when the interpreter
 * constructs a bean. Each {@link FrameworkModel} names its annotations for a role, such as {@code
 * PostConstruct} for an initializer.
 */
public enum AnnotationRole {
  /** Marks the constructor that the container calls. */
  INJECTED_CONSTRUCTOR,
  /** Marks a method that the container calls after construction. */
  INITIALISER,
  /** Names the property that the container puts into a field, or passes to a setter. */
  PROPERTY
}
