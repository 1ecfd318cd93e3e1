package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.program.Step;

/**
 * One loss or duplicate that a simulated run shows: the send or write concerned, its record, the
 * cause, and the events of the run. {@link Judge} turns one of each cause into a {@link Violation}.
 */
record Harm(Blame blame, Step step, int record, History history) {}
