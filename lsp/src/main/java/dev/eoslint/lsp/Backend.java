package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.reports.cache.ResultCache;

/**
 * What the server gets its findings from.
 *
 * @param checkpoint runs wherever an analysis can be cancelled, so that a test can hold it there
 */
record Backend(Linter linter, ResultCache cache, Runnable checkpoint) {}
