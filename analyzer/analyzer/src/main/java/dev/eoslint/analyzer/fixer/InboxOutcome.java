package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Internal;
import java.util.List;

/**
 * What the {@link InboxWriter} has done. Paths are relative to the root of the result.
 *
 * @param existing the classes that the project has already
 * @param steps what the user still has to do, in sentences
 * @param failures why a class or its table was not added, in sentences
 */
@Internal
public record InboxOutcome(
    List<Written> written,
    List<String> existing,
    List<String> steps,
    List<String> failures,
    LintResult result) {

  /** A file that was created, or that has got further lines. */
  public record Written(String path, boolean isNew) {}
}
