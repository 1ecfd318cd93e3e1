package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.analysis.ReadOptions;
import dev.eoslint.analyzer.analysis.SampleReader;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.RuleSet;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A project in which the word {@code firstProblem} is a problem of {@code first-rule}, and {@code
 * secondProblem} one of {@code second-rule}, wherever they stand.
 */
public final class SampleProject {

  private final Path root;
  private final Reading reading = new Reading();

  public SampleProject(Path root) {
    this.root = root;
  }

  /** Writes a file. */
  public SampleProject with(String path, String content) {
    try {
      Path file = root.resolve(path);
      Files.createDirectories(file.getParent());
      Files.writeString(file, content);
      return this;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Lints with the defaults. */
  public LintResult lint() {
    return lint(LintSettings.defaults());
  }

  /** Lints the whole project. */
  LintResult lint(LintSettings settings) {
    return linter().lint(new LintRequest(root, List.of(root), settings));
  }

  /** Returns a linter with both rules, which are on by default. */
  Linter linter() {
    return linter(
        List.of(
            new FirstRule(() -> reading.problems("firstProblem")),
            new SecondRule(() -> reading.problems("secondProblem"))));
  }

  /** Returns a linter with these rules, all of them on by default. */
  Linter linter(List<Rule> rules) {
    List<RuleDescription> descriptions =
        rules.stream().map(rule -> description(rule.getClass())).toList();
    Set<String> names = Set.copyOf(descriptions.stream().map(RuleDescription::name).toList());
    return new Linter(new RuleSet(rules, descriptions, names), reading);
  }

  static RuleDescription description(Class<?> rule) {
    RuleInfo info = rule.getAnnotation(RuleInfo.class);
    return TestResults.rule(
        info.name(),
        info.title(),
        info.since(),
        info.severity(),
        info.confidence(),
        info.kafkaVersions(),
        List.of(info.tags()),
        TestResults.page("# " + info.name() + "\n\nFor tests.\n"));
  }

  /** Finds no application at all. */
  private static final class Reading implements Linter.ReadingStep {

    private final List<SourceText> texts = new ArrayList<>();

    @Override
    public TriggerWords triggerWords() {
      List<String> words = List.of("Problem", "eoslint:");
      return TriggerWords.of(words, words);
    }

    @Override
    public void prepare() {}

    @Override
    public ReadApplication read(
        Project project, List<SourceFile> reported, LintSettings settings, ReadOptions options) {
      SourceTree sources = project.sources();
      texts.clear();
      JavaFrontend frontend = new JavaFrontend(sources);
      sources.mattering(FileKind.JAVA).forEach(frontend::parse);
      sources.files().stream().filter(SourceFile::matters).map(sources::text).forEach(texts::add);
      ReadApplication read = SampleReader.read(sources, Optional.of(KafkaVersion.of(4, 0)));
      return new ReadApplication(
          read.application(),
          read.units(),
          frontend.notices(),
          List.of(),
          List.of(),
          texts.size(),
          !texts.isEmpty(),
          sources,
          file -> false,
          Set.of(),
          Set.of(),
          List.of(),
          List.of());
    }

    List<Problem> problems(String word) {
      List<Problem> problems = new ArrayList<>();
      for (SourceText text : texts) {
        int offset = text.content().indexOf(word);
        while (offset >= 0) {
          problems.add(
              Problem.at(text.site(offset, offset + word.length()), "There is '" + word + "'."));
          offset = text.content().indexOf(word, offset + 1);
        }
      }
      return problems;
    }
  }
}
