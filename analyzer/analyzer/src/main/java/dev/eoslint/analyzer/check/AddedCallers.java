package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.EffectCallers.Caller;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Finds the transactional pipelines that a change has added to the callers of a reported call. The
 * finding is old, but each of them is a new way to repeat the call.
 */
record AddedCallers(LintResult earlier, LintResult current) {

  /** Returns the new callers of {@code finding}, which was {@code old} in the merge base. */
  List<Caller> of(List<Finding> old, Finding finding) {
    List<Caller> added = new ArrayList<>(current.owners().callers().of(finding));
    List<Caller> before = new ArrayList<>();
    old.forEach(each -> before.addAll(earlier.owners().callers().of(each)));
    removePairs(before, added, (one, other) -> areSame(one, other) && readSameTopics(one, other));
    removePairs(before, added, AddedCallers::areSame);
    // A listener that was renamed or moved is gone under one name, and added under another.
    before.removeIf(caller -> !isGone(caller.pipeline()));
    removePairs(before, added, AddedCallers::readSameTopics);
    return added.size() > before.size() ? added : List.of();
  }

  private static void removePairs(
      List<Caller> before, List<Caller> now, BiPredicate<Flow, Flow> match) {
    Pairs.remove(before, now, (old, each) -> match.test(old.pipeline(), each.pipeline()));
  }

  private static boolean readSameTopics(Flow one, Flow other) {
    return topicsOf(one).equals(topicsOf(other));
  }

  private static List<String> topicsOf(Flow pipeline) {
    return pipeline.inputs().stream().map(Value::display).toList();
  }

  private boolean isGone(Flow pipeline) {
    return namesakes(current, pipeline) < namesakes(earlier, pipeline)
        && isAnalyzedOrEdited(pipeline);
  }

  /** A run on one application does not see the pipelines of the others. */
  private boolean isAnalyzedOrEdited(Flow pipeline) {
    String file = pipeline.entry().file();
    return current.owners().callers().pipelines().stream()
            .anyMatch(other -> inOneModule(pipeline, other))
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
}
