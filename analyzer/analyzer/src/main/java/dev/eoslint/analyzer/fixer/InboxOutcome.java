package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.lint.LintResult;
import java.util.List;

/**
 * What the {@link InboxWriter} has done. Paths are relative to the root of the result.
 *
 * @param written the files that it has created
 * @param existing the classes that the project has already
 * @param tables the different tables that the new and the existing classes need
 * @param failures why a file was not added, in sentences
 */
public record InboxOutcome(
    List<String> written,
    List<String> existing,
    List<InboxTable> tables,
    List<String> failures,
    LintResult result) {}
