package dev.eoslint.analyzer.checker.program;

/**
 * Identifies a Java field by its declaring class and name. It is the key under which the model
 * checker stores the field's value.
 *
 * @param owner the qualified name of the declaring class; empty if that is not known
 * @param isTransient whether a save of its object leaves it out
 */
public record Slot(String owner, String name, boolean isTransient) {
  public Slot(String owner, String name) {
    this(owner, name, false);
  }
}
