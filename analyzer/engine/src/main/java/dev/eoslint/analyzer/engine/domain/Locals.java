package dev.eoslint.analyzer.engine.domain;

import java.util.Map;
import java.util.Optional;

/**
 * An immutable snapshot of the local variables of one method call, linked to that of its caller.
 * The interpreter saves one before a call and restores it afterward.
 *
 * @param variables the values by name
 * @param activation identifies the call; later calls have greater numbers
 * @param caller the variables of the calling method
 */
public record Locals(
    Map<String, AbstractValue> variables, int activation, Optional<Locals> caller) {}
