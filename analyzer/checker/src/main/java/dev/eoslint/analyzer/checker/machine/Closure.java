package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.Map;

/**
 * The value of a lambda in a simulated run: its code, with the variables and the {@code this} that
 * it has captured.
 */
record Closure(Routine routine, Map<String, Val> variables, Val self) implements Val {}
