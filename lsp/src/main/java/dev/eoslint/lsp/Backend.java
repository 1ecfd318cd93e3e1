package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.reports.cache.ResultCache;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the server gets its findings from.
 *
 * @param mavenRepository the local repository with the parents and BOMs of the projects
 * @param checkpoint runs wherever an analysis can be cancelled, so that a test can hold it there
 */
record Backend(
    Linter linter, ResultCache cache, Optional<Path> mavenRepository, Runnable checkpoint) {}
