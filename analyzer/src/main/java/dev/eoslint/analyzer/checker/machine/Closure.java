package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.Map;

/** A lambda with what it has captured. */
record Closure(Routine routine, Map<String, Val> variables, Val self) implements Val {}
