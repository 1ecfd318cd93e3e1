package dev.eoslint.lsp;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.InboxLines;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;

/** What {@code add-inbox} has done for an editor, and what to tell its user. */
record InboxAddition(List<Path> written, MessageParams message) {
  static final InboxAddition OUTSIDE = failed("This file belongs to no project that is open.");

  /** Writes the classes that the module of {@code file} needs. */
  static InboxAddition make(Linter linter, LintRequest request, Path file) {
    Path root = request.root();
    Path module = Pass.Focus.of(file, root).map(Pass.Focus::sources).orElse(root);
    // A review offers the class also if its places fail no build.
    LintRequest withReviews =
        request.withSettings(request.settings().withGate(gate -> gate.withFailOnUnchecked(true)));
    try {
      InboxOutcome outcome =
          new InboxWriter(linter, withReviews, path -> path.startsWith(module))
              .write(Progress.NONE);
      InboxLines lines = new InboxLines(outcome, root);
      return new InboxAddition(
          outcome.written().stream().map(path -> FileNames.resolve(root, path)).toList(),
          lines.failures().isEmpty()
              ? new MessageParams(MessageType.Info, String.join("\n", lines.done()))
              : new MessageParams(MessageType.Error, String.join("\n", lines.failures())));
    } catch (CheckException unusable) {
      return failed(String.valueOf(unusable.getMessage()));
    }
  }

  private static InboxAddition failed(String reason) {
    return new InboxAddition(List.of(), new MessageParams(MessageType.Error, reason));
  }
}
