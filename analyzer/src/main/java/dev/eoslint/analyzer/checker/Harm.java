package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.program.Step;

/** A lost or repeated step, with the history that shows it. */
record Harm(Blame blame, Step step, int record, History history) {}
