package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.EffectCallers.Caller;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the transactional pipelines that a change has added to the callers of a reported call. The
 * finding is old, but each of them is a new way to repeat the call.
 */
record AddedCallers(LintResult earlier, LintResult current) {

  /** Returns the new callers of {@code finding}, which was {@code old} in the merge base. */
  List<Caller> of(Finding old, Finding finding) {
    List<Caller> added = new ArrayList<>(current.owners().callers().of(finding));
    int gone = 0;
    for (Caller before : earlier.owners().callers().of(old)) {
      Optional<Caller> same =
          added.stream().filter(now -> areSame(now.pipeline(), before.pipeline())).findFirst();
      if (same.isPresent()) {
        added.remove(same.get());
      } else if (isGone(before.pipeline())) {
        gone++;
      }
    }
    // A listener that was renamed or moved is gone under one name, and added under another.
    return added.size() > gone ? added : List.of();
  }

  private boolean isGone(Flow pipeline) {
    return namesakes(current, pipeline) < namesakes(earlier, pipeline)
        && isAnalyzedOrEdited(pipeline);
  }

  /** A run on one application does not see the pipelines of the others. */
  private boolean isAnalyzedOrEdited(Flow pipeline) {
    String file = pipeline.entry().file();
    return current.owners().callers().pipelines().stream()
            .anyMatch(other -> inOneModule(other, pipeline))
        || !textOf(file, current.sources()).equals(textOf(file, earlier.sources()));
  }

  private static Optional<String> textOf(String file, SourceTree sources) {
    // The working tree can have other line endings than the repository.
    return sources.file(file).map(found -> sources.text(found).content().replace("\r", ""));
  }

  /** Overloaded methods have one name. */
  private static long namesakes(LintResult result, Flow pipeline) {
    return result.owners().callers().pipelines().stream()
        .filter(it -> areSame(it, pipeline))
        .count();
  }

  private static boolean areSame(Flow one, Flow other) {
    return inOneModule(one, other)
        && one.origin().qualifiedName().equals(other.origin().qualifiedName());
  }

  private static boolean inOneModule(Flow one, Flow other) {
    return one.module().root().equals(other.module().root());
  }

  /** Returns the finding as a new caller has it, and says why old code is reported. */
  static Finding findingOf(Caller added) {
    Finding own = added.finding();
    String why =
        "%s The call is old, but this change lets %s repeat it."
            .formatted(own.why(), added.pipeline().origin().name());
    return new Finding(
        own.rule(),
        own.severity(),
        own.confidence(),
        own.message(),
        own.site(),
        own.related(),
        own.path(),
        why.strip(),
        own.fix(),
        own.counterexample(),
        own.parts(),
        own.evidence(),
        own.lowered());
  }
}
