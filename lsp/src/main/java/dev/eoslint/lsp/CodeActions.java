package dev.eoslint.lsp;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.lint.suppression.SuppressionInsertion;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionDisabled;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CodeActionTriggerKind;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.WorkspaceEdit;

/**
 * One request for code actions. No action edits a half-typed file, since it would have been worked
 * out for other text.
 */
final class CodeActions {

  static final String FIX_ALL = CodeActionKind.SourceFixAll + ".eoslint";

  private static final String REASON = "TODO: say why this is safe";

  /** The tag of the rules about suppressions, whose findings are there to be corrected. */
  private static final String ABOUT_SUPPRESSIONS = "suppressions";

  private final Path file;
  private final Range range;
  private final List<String> kinds;
  private final boolean automatic;
  private final Documents documents;
  private final WorkspaceEdits edits;

  CodeActions(Path file, CodeActionParams params, Documents documents, ClientFeatures features) {
    this.file = file;
    this.range = params.getRange();
    this.kinds = Optional.ofNullable(params.getContext().getOnly()).orElse(List.of());
    this.automatic = params.getContext().getTriggerKind() == CodeActionTriggerKind.Automatic;
    this.documents = documents;
    this.edits = new WorkspaceEdits(documents, features);
  }

  Path file() {
    return file;
  }

  /**
   * Returns whether it is worth waiting for a newer result than {@code latest}. Editors ask at
   * every move of the cursor, and show nothing until all servers have answered.
   */
  boolean mayExist(Analyses latest) {
    return isAskedFor(FIX_ALL)
        || (isWanted(CodeActionKind.QuickFix)
            && (!automatic || latest.of(file).filter(this::hasFindingInRange).isPresent()));
  }

  /** It can take further runs, which a move of the cursor is not worth. */
  boolean wantsFixAll(Analysis analysis) {
    return analysis.isCurrent(file)
        && (isAskedFor(FIX_ALL) || (kinds.isEmpty() && !automatic && hasFindingInRange(analysis)));
  }

  /** Returns the fixes of the findings in the range, and then their suppressions. */
  List<CodeAction> quickFixes(Analysis analysis) {
    if (!isWanted(CodeActionKind.QuickFix) || !analysis.isCurrent(file)) {
      return List.of();
    }
    List<Finding> findings = analysis.findingsAt(file, range);
    return DeepStack.call(
        () ->
            Stream.concat(
                    findings.stream().map(finding -> fix(finding, analysis)),
                    findings.stream().map(finding -> suppression(finding, analysis)))
                .flatMap(Optional::stream)
                .toList());
  }

  /**
   * Returns the quick fixes, and an action for {@code fixAll} if the file has not changed since.
   */
  List<CodeAction> withFixAll(Analysis analysis, Optional<TextEdit> fixAll) {
    List<CodeAction> actions = new ArrayList<>(quickFixes(analysis));
    if (fixAll.isPresent() && analysis.isCurrent(file)) {
      CodeAction action = new CodeAction("Apply all safe fixes of eoslint in this file");
      action.setKind(FIX_ALL);
      action.setEdit(edits.of(List.of(fixAll.get()), analysis));
      actions.add(action);
    }
    return actions;
  }

  private Optional<CodeAction> fix(Finding finding, Analysis analysis) {
    return analysis
        .result()
        .fixes()
        .of(finding)
        .filter(
            fix ->
                fix.edits().stream()
                    .allMatch(edit -> analysis.isCurrent(analysis.pathOf(edit.site()))))
        .map(
            fix -> {
              CodeAction action =
                  quickFix(title(fix, finding), edits.of(fix.edits(), analysis), finding, analysis);
              action.setIsPreferred(fix.isSafe());
              return action;
            })
        .or(() -> analysis.result().fixes().faultOf(finding).map(CodeActions::failed));
  }

  private static CodeAction failed(Notice fault) {
    CodeAction action = new CodeAction(fault.message());
    action.setKind(CodeActionKind.QuickFix);
    action.setDisabled(new CodeActionDisabled(fault.message()));
    return action;
  }

  /** The title is all that most editors show, so it names the other files and the risk. */
  private static String title(Fix fix, Finding finding) {
    String elsewhere =
        fix.files().stream()
            .filter(path -> !path.equals(finding.site().file()))
            .map(path -> path.substring(path.lastIndexOf('/') + 1))
            .filter(name -> !fix.title().contains(name))
            .collect(Collectors.joining(", "));
    return fix.title()
        + (elsewhere.isEmpty() ? "" : " (edits " + elsewhere + ")")
        + fix.risk().map(risk -> " (unsafe: " + risk + ")").orElse("");
  }

  private Optional<CodeAction> suppression(Finding finding, Analysis analysis) {
    boolean aboutSuppressions =
        analysis.result().rules().stream()
            .anyMatch(
                rule ->
                    rule.name().equals(finding.rule()) && rule.tags().contains(ABOUT_SUPPRESSIONS));
    return analysis
        .textOf(file)
        .filter(text -> !aboutSuppressions)
        .flatMap(text -> insertion(finding, text))
        .map(
            insertion -> {
              Site start =
                  new Site(finding.site().file(), insertion.line(), 1, insertion.line(), 1);
              return quickFix(
                  "Suppress %s here, with a reason".formatted(finding.rule()),
                  edits.inserting(
                      file,
                      analysis.rangeOf(start),
                      insertion.beforeReason(),
                      REASON,
                      insertion.afterReason()),
                  finding,
                  analysis);
            });
  }

  /** A line of XML can start inside a tag. */
  private static Optional<SuppressionInsertion> insertion(Finding finding, SourceText text) {
    return SuppressionInsertion.of(finding, text)
        .filter(
            insertion ->
                Syntax.firstError(insertion.applyTo(text, REASON)).isEmpty()
                    || Syntax.firstError(text).isPresent());
  }

  private CodeAction quickFix(
      String title, WorkspaceEdit edit, Finding finding, Analysis analysis) {
    CodeAction action = new CodeAction(title);
    action.setKind(CodeActionKind.QuickFix);
    action.setEdit(edit);
    action.setDiagnostics(List.of(new Diagnostics(analysis, documents).of(finding)));
    return action;
  }

  private boolean hasFindingInRange(Analysis analysis) {
    return !analysis.findingsAt(file, range).isEmpty();
  }

  private boolean isWanted(String kind) {
    return kinds.isEmpty() || isAskedFor(kind);
  }

  private boolean isAskedFor(String kind) {
    return kinds.stream().anyMatch(asked -> (kind + ".").startsWith(asked + "."));
  }
}
