package dev.eoslint.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A copy of a fixture, in which findings are accepted in each of the three ways. */
final class Copy {
  enum Way {
    SUPPRESSION,
    BASELINE,
    CHANGED_SINCE
  }

  private static final Linter LINTER = ShippedLinter.INSTANCE;

  private final Path root;
  private final Checker checker;
  private final LintResult original;
  private final Map<String, SourceText> texts = new TreeMap<>();

  Copy(Path fixture, Path root) throws IOException, CheckException {
    this.root = root;
    try (Stream<Path> files = Files.walk(fixture)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = root.resolve(fixture.relativize(file));
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
    checker =
        new Checker(
            LINTER,
            new LintRequest(
                root,
                List.of(root),
                ShippedLinter.WITHOUT_DOUBTS
                    .withStrict(true)
                    .withGate(gate -> gate.withFailOn(FailingLevel.INFO))));
    original = checker.run(Comparison.BASELINE);
    for (Finding finding : original.unfolded()) {
      original
          .sources()
          .file(finding.site().file())
          .ifPresent(file -> texts.put(file.path(), original.sources().text(file)));
    }
  }

  LintResult original() {
    return original;
  }

  SourceText textOf(Finding finding) {
    return texts.get(finding.site().file());
  }

  /** Returns whether each finding can have a comment that suppresses it and no other. */
  boolean canSuppressEach() {
    List<Finding> all = original.unfolded();
    return original.suppressed().isEmpty()
        && all.stream()
            .allMatch(each -> textOf(each) != null && !each.rule().contains("suppression"))
        && Set.copyOf(comments(all)).size() == all.size();
  }

  /** Accepts some findings of the fixture, makes a change, and checks the result. */
  LintResult check(Way way, List<Finding> accepted, List<Insertion> change)
      throws IOException, InterruptedException, CheckException {
    if (way == Way.SUPPRESSION) {
      write(Stream.concat(change.stream(), comments(accepted).stream()).toList());
      return checker.run(new Comparison(false, Optional.empty()));
    }
    // Neither a baseline nor a merge base has what is suppressed when it is made.
    write(comments(original.unfolded().stream().filter(each -> !accepted.contains(each)).toList()));
    if (way == Way.BASELINE) {
      Files.deleteIfExists(root.resolve(BaselineFile.NAME));
      checker.acceptFindings();
    } else {
      git("init", "-q");
      git("add", "-Af");
      git("commit", "-qm", "Accept", "--allow-empty", "--no-gpg-sign");
    }
    write(change);
    return checker.run(
        way == Way.BASELINE ? Comparison.BASELINE : new Comparison(false, Optional.of("HEAD")));
  }

  private List<Insertion> comments(List<Finding> findings) {
    return findings.stream()
        .flatMap(each -> Insertion.suppressing(each, textOf(each)).stream())
        .toList();
  }

  private void write(List<Insertion> insertions) throws IOException {
    for (SourceText text : texts.values()) {
      StringBuilder content = new StringBuilder(text.content());
      insertions.stream()
          .filter(each -> each.file().equals(text.path()))
          .sorted(Comparator.comparingInt(Insertion::line))
          .forEachOrdered(each ->
              content.insert(
                  text.offset(each.line(), 1) + content.length() - text.content().length(),
                  each.text()));
      Files.writeString(root.resolve(text.path()), content);
    }
  }

  private void git(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder git =
        new ProcessBuilder("git", "-c", "user.name=Test", "-c", "user.email=test@example.com");
    git.command().addAll(List.of(arguments));
    git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    Process process = git.directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
