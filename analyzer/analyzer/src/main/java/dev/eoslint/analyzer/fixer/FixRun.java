package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.fix.Neighbors;
import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSession;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Applies fixes to texts in memory, in passes, and analyzes the result of each pass. A fix that
 * overlaps another waits for the next pass. A pass that fails its {@link Verification} is halved
 * until the fix at fault is found.
 */
final class FixRun {

  /** What recognizes a finding after edits have moved it. */
  private record Identity(String rule, String file, String message, String line) {}

  private final Linter linter;
  private final LintSession session;
  private final LintRequest request;
  private final Fixer.Options options;
  private final Map<String, Snapshot> snapshots = new HashMap<>();
  private final Map<String, String> failures = new TreeMap<>();
  private final Map<Identity, String> rejected = new HashMap<>();
  private final List<FixOutcome.Fixed> fixed = new ArrayList<>();
  private Map<String, String> texts = new TreeMap<>();
  private LintResult result;

  FixRun(Linter linter, LintRequest request, Fixer.Options options, Progress progress)
      throws CheckException {
    this.linter = linter;
    this.session = linter.openSession();
    this.request = request;
    this.options = options;
    this.result = check(texts, progress);
  }

  /** It ends, since each pass removes findings, rejects one, or lowers the limit. */
  void applyInMemory() throws CheckException {
    int limit = Integer.MAX_VALUE;
    for (List<FixOutcome.Fixed> pass = nextPass(limit); !pass.isEmpty(); pass = nextPass(limit)) {
      Map<String, String> edited = edited(pass);
      LintResult after = check(edited, Progress.NONE);
      Optional<String> objection = objection(pass, after);
      if (objection.isEmpty()) {
        fixed.addAll(pass);
        texts = edited;
        result = after;
      } else if (pass.size() == 1) {
        rejected.put(identity(pass.get(0).finding()), objection.get());
        limit = Integer.MAX_VALUE;
      } else {
        limit = pass.size() / 2;
      }
    }
  }

  private Optional<String> objection(List<FixOutcome.Fixed> pass, LintResult after) {
    return Verification.objection(
            result, pass.stream().map(FixOutcome.Fixed::finding).toList(), after)
        .or(() ->
            Neighbors.changedBy(pass.stream().map(FixOutcome.Fixed::fix).toList(), result.sources())
                .map("it would also change %s"::formatted));
  }

  private List<FixOutcome.Fixed> nextPass(int limit) {
    List<FixOutcome.Fixed> pass = new ArrayList<>();
    List<TextEdit> edits = new ArrayList<>();
    for (Finding finding : result.findings()) {
      Optional<Fix> fix = wanted(finding).filter(each -> obstacle(finding, each).isEmpty());
      if (pass.size() < limit
          && fix.isPresent()
          && !fix.get().conflictsWith(edits)
          && fix.get().files().stream().allMatch(this::isUsable)) {
        pass.add(new FixOutcome.Fixed(finding, fix.get()));
        edits.addAll(fix.get().edits());
      }
    }
    return pass;
  }

  private Optional<Fix> wanted(Finding finding) {
    return result.owners().isSelected(finding, this::isSelected)
        ? result.fixes().askedFor(finding).filter(fix -> fix.isSafe() || options.unsafe())
        : Optional.empty();
  }

  private Optional<String> obstacle(Finding finding, Fix fix) {
    return result
        .fixes()
        .fileOutOfReach(fix)
        .map("it changes %s, which is not among the files to fix"::formatted)
        .or(() -> Optional.ofNullable(rejected.get(identity(finding))));
  }

  private boolean isSelected(String file) {
    Path location = FileNames.resolve(request.root(), file);
    return request.inputs().stream().anyMatch(location::startsWith)
        && options.files().test(location);
  }

  private Identity identity(Finding finding) {
    Site site = finding.site();
    String line =
        result
            .sources()
            .file(site.file())
            .map(file -> result.sources().text(file).line(site.startLine()))
            .orElse("");
    return new Identity(finding.rule(), site.file(), finding.message(), line);
  }

  /** Takes the snapshot of a file before its first edit. */
  private boolean isUsable(String path) {
    if (!snapshots.containsKey(path) && !failures.containsKey(path)) {
      SourceFile file = result.sources().file(path).orElseThrow();
      try {
        snapshots.put(path, Snapshot.read(file, result.sources()));
      } catch (IOException unusable) {
        failures.put(path, AtomicFiles.reason(unusable));
      }
    }
    return snapshots.containsKey(path);
  }

  private Map<String, String> edited(List<FixOutcome.Fixed> pass) {
    Map<String, String> edited = new TreeMap<>(texts);
    pass.stream()
        .flatMap(each -> each.fix().edits().stream())
        .collect(Collectors.groupingBy(edit -> edit.site().file()))
        .forEach((path, edits) -> {
          String current = texts.getOrDefault(path, snapshot(path).text());
          edited.put(path, TextEdit.apply(new SourceText(path, current), edits));
        });
    return edited;
  }

  private LintResult check(Map<String, String> edited, Progress progress) throws CheckException {
    Map<Path, String> buffers = new HashMap<>();
    edited.forEach((path, text) -> buffers.put(snapshot(path).location(), text));
    return new Checker(linter, request.withBuffers(buffers))
        .restrictedTo(options.files())
        .lintingWith(each -> session.lintUnfiltered(each, progress))
        .run(new Comparison(options.baseline(), Optional.empty()));
  }

  private Snapshot snapshot(String path) {
    return Objects.requireNonNull(snapshots.get(path));
  }

  /** Writes the texts, and returns the outcome without the files that could not be written. */
  FixOutcome write() throws CheckException {
    texts.forEach((path, text) -> {
      try {
        snapshot(path).write(text);
      } catch (IOException unwritten) {
        failures.put(path, AtomicFiles.reason(unwritten));
      }
    });
    if (texts.keySet().removeAll(failures.keySet())) {
      fixed.removeIf(each -> each.fix().files().stream().anyMatch(failures::containsKey));
      session.reset();
      result = check(Map.of(), Progress.NONE);
    }
    return outcome();
  }

  FixOutcome outcome() {
    List<FixOutcome.Skipped> skipped = new ArrayList<>();
    for (Finding finding : result.findings()) {
      wanted(finding)
          .flatMap(fix -> obstacle(finding, fix))
          .ifPresent(reason -> skipped.add(new FixOutcome.Skipped(finding, reason)));
    }
    List<FileChange> changes =
        texts.entrySet().stream()
            .map(text -> snapshot(text.getKey()).changeTo(text.getKey(), text.getValue()))
            .toList();
    return new FixOutcome(fixed, skipped, changes, failures, result.withFixesBuilt());
  }
}
