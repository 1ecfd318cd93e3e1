package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The outcome of one pass over a project.
 *
 * @param revisions the texts that the sites in open documents refer to
 * @param setupErrors what is wrong with the settings file and the baseline
 */
record Analysis(
    ProjectScope scope,
    Pass pass,
    LintSettings settings,
    LintResult result,
    Map<Path, Revision> revisions,
    List<Notice> setupErrors) {

  private static final Pattern OWN_LINE = Pattern.compile("\\blines? \\d");

  boolean isFull() {
    return pass.equals(Pass.Full.PASS);
  }

  Path pathOf(Site site) {
    return FileNames.resolve(scope.root(), site.file()).normalize();
  }

  /** Returns the text that the run saw; empty if the file is not in its scope. */
  Optional<SourceText> textOf(Path file) {
    return sourceAt(file).map(result.sources()::text);
  }

  Optional<SourceFile> sourceAt(Path file) {
    return file.startsWith(scope.root())
        ? result.sources().file(TreePath.of(scope.root(), file).toString())
        : Optional.empty();
  }

  /** Returns whether a sentence may name a line of a file, which does not move with the text. */
  boolean citesLineOf(Path file) {
    String citation = FileNames.name(file) + ":";
    return Stream.concat(
                result.findings().stream().flatMap(Analysis::sentences),
                result.coverage().gaps().stream()
                    .flatMap(gap -> Stream.of(gap.reason(), gap.remedy())))
            .anyMatch(sentence -> sentence.contains(citation))
        || result.findings().stream()
            .anyMatch(
                each -> pathOf(each.site()).equals(file) && OWN_LINE.matcher(each.why()).find());
  }

  private static Stream<String> sentences(Finding finding) {
    return Stream.of(
            Stream.of(finding.message(), finding.why(), finding.fix()),
            finding.related().stream().map(RelatedSite::label),
            finding.counterexample().steps().stream().map(Counterexample.Step::text))
        .flatMap(Function.identity());
  }
}
