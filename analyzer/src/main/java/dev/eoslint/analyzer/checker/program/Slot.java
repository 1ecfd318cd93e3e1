package dev.eoslint.analyzer.checker.program;

/**
 * A field.
 *
 * @param owner the qualified name of the declaring class; empty if that is not known
 */
public record Slot(String owner, String name) {}
