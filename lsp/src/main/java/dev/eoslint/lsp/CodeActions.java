package dev.eoslint.lsp;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.AcceptingComment;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.SuppressionInsertion;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.SourceText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionDisabled;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CodeActionTriggerKind;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.WorkspaceEdit;

/**
 * One request for code actions. No action edits a half-typed file, since it would have been worked
 * out for other text.
 */
final class CodeActions {

  static final String FIX_ALL = CodeActionKind.SourceFixAll + ".eoslint";

  /** The command that writes an inbox class. Its argument is the URI of a file of the listener. */
  static final String ADD_INBOX = "eoslint.addInbox";

  private static final String FIX_ALL_TITLE = "Apply all safe fixes of eoslint in this file";
  private static final String REASON = "TODO: say why this is safe";

  /** The tag of the rules about suppressions, whose findings are there to be corrected. */
  private static final String ABOUT_SUPPRESSIONS = "suppressions";

  private final Path file;
  private final Range range;
  private final List<String> kinds;
  private final boolean automatic;
  private final RuleCatalogue catalogue;
  private final Documents documents;
  private final WorkspaceEdits edits;

  CodeActions(
      Path file,
      CodeActionParams params,
      RuleCatalogue catalogue,
      Documents documents,
      ClientFeatures features) {
    this.file = file;
    this.range = params.getRange();
    this.kinds = Optional.ofNullable(params.getContext().getOnly()).orElse(List.of());
    this.automatic = params.getContext().getTriggerKind() == CodeActionTriggerKind.Automatic;
    this.catalogue = catalogue;
    this.documents = documents;
    this.edits = new WorkspaceEdits(documents, features);
  }

  Path file() {
    return file;
  }

  /**
   * Returns whether it is worth waiting for a newer result than {@code latest}. Editors ask at
   * every move of the cursor and at every save, and go on only when all servers have answered.
   */
  boolean mayExist(Analyses latest) {
    Optional<Findings> findings = latest.of(file);
    List<Marker> shown = findings.map(known -> known.in(file, documents)).orElse(List.of());
    boolean unseen =
        findings
            .flatMap(Findings::newest)
            .filter(last -> last.revisions().containsKey(file))
            .isEmpty();
    return (isAskedFor(FIX_ALL) && (unseen || !safelyFixable(shown).isEmpty()))
        || (isWanted(CodeActionKind.QuickFix) && (!automatic || !inRange(shown).isEmpty()));
  }

  /**
   * The actions that are ready.
   *
   * @param missing the run that would give the others
   */
  record Offer(List<CodeAction> actions, Optional<Recheck.Request> missing) {
    static final Offer NONE = new Offer(List.of(), Optional.empty());
  }

  /** Takes fixes only from the newest pass, since the code has changed after the others. */
  Offer offer(Findings findings) {
    Optional<Analysis> current = findings.newest().filter(this::isCurrent);
    if (current.isEmpty()) {
      return Offer.NONE;
    }
    Analysis analysis = current.get();
    List<Marker> shown = findings.in(file, documents);
    List<Marker> fresh =
        shown.stream().filter(marker -> marker.isDecidedBy(analysis.pass())).toList();
    List<Marker> toFix = wantsFixAll(shown) ? safelyFixable(shown) : List.of();
    Optional<CodeAction> fixAll =
        analysis
            .textOf(file)
            .filter(text -> toFix.stream().allMatch(marker -> marker.isDecidedBy(analysis.pass())))
            .flatMap(text ->
                FixAll.atOnce(
                    text, toFix.stream().flatMap(marker -> marker.fix().stream()).toList()))
            .flatMap(edit -> fixAll(edit, analysis));
    List<Marker> fixable =
        inRange(shown).stream().filter(marker -> marker.fix().isPresent()).toList();
    boolean lacksFixAll = !toFix.isEmpty() && fixAll.isEmpty();
    // A move of the cursor is not worth a run.
    boolean lacksFix =
        !automatic
            && fixable.stream()
                .anyMatch(marker -> !marker.isDecidedBy(analysis.pass()) || fix(marker).isEmpty());
    Set<String> rules =
        Stream.concat(fixable.stream(), toFix.stream())
            .map(Marker::code)
            .collect(Collectors.toSet());
    return new Offer(
        actions(fresh, shown, fixAll),
        lacksFix || lacksFixAll
            ? Optional.of(new Recheck.Request(findings.scope(), file, rules, !toFix.isEmpty()))
            : Optional.empty());
  }

  /** Returns all actions, given the run that an {@link Offer} was missing. */
  List<CodeAction> after(Recheck recheck, Findings findings) {
    Analysis analysis = recheck.analysis();
    return isCurrent(analysis)
        ? actions(
            new Diagnostics(analysis, documents).ofSources(),
            findings.in(file, documents),
            recheck.fixAll().flatMap(edit -> fixAll(edit, analysis)))
        : List.of();
  }

  private List<CodeAction> actions(
      List<Marker> toFix, List<Marker> toSuppress, Optional<CodeAction> fixAll) {
    return DeepStack.call(() ->
        Stream.of(
                inRange(toFix).stream().filter(it -> it.origin().isPresent()).map(this::fix),
                inRange(toSuppress).stream().map(this::inbox),
                inRange(toSuppress).stream().map(this::suppression),
                Stream.of(fixAll))
            .flatMap(each -> each.flatMap(Optional::stream))
            .toList());
  }

  private boolean isCurrent(Analysis analysis) {
    return new Places(analysis.revisions(), documents).isCurrent(file);
  }

  private boolean wantsFixAll(List<Marker> shown) {
    return isAskedFor(FIX_ALL) || (kinds.isEmpty() && !automatic && !inRange(shown).isEmpty());
  }

  private static List<Marker> safelyFixable(List<Marker> markers) {
    return markers.stream()
        .filter(marker -> marker.origin().filter(Marker.Origin::isInFixAll).isPresent())
        .toList();
  }

  private Optional<CodeAction> fixAll(TextEdit edit, Analysis analysis) {
    Optional<String> refusal = edits.refusal(List.of(edit), analysis);
    if (refusal.isPresent()) {
      return Optional.of(disabled(FIX_ALL_TITLE, FIX_ALL, refusal.get()));
    }
    return edits
        .of(List.of(edit), analysis)
        .map(fitting -> {
          CodeAction action = new CodeAction(FIX_ALL_TITLE);
          action.setKind(FIX_ALL);
          action.setEdit(fitting);
          return action;
        });
  }

  private Optional<CodeAction> fix(Marker marker) {
    Marker.Origin origin = marker.origin().orElseThrow();
    Optional<Fix> fix = origin.fix();
    if (fix.isEmpty()) {
      return origin
          .analysis()
          .result()
          .fixes()
          .faultOf(origin.finding())
          .map(fault -> disabled(fault.message(), CodeActionKind.QuickFix, fault.message()));
    }
    Optional<String> refusal = edits.refusal(fix.get().edits(), origin.analysis());
    if (refusal.isPresent()) {
      return Optional.of(disabled(refusal.get(), CodeActionKind.QuickFix, refusal.get()));
    }
    return edits
        .of(fix.get().edits(), origin.analysis())
        .map(edit -> {
          CodeAction action = quickFix(title(fix.get(), origin.finding()), edit, marker);
          action.setIsPreferred(fix.get().isSafe());
          return action;
        });
  }

  private static CodeAction disabled(String title, String kind, String reason) {
    CodeAction action = new CodeAction(title);
    action.setKind(kind);
    action.setDisabled(new CodeActionDisabled(reason));
    return action;
  }

  /** The title is all that most editors show, so it names the other files and the risk. */
  private static String title(Fix fix, Finding finding) {
    String elsewhere =
        fix.files().stream()
            .filter(path -> !path.equals(finding.site().file()))
            .map(Folders::name)
            .filter(name -> !fix.title().contains(name))
            .collect(Collectors.joining(", "));
    return fix.title()
        + (elsewhere.isEmpty() ? "" : " (edits " + elsewhere + ")")
        + fix.risk().map(risk -> " (unsafe: " + risk + ")").orElse("");
  }

  private Optional<CodeAction> inbox(Marker marker) {
    return marker
        .snippets()
        .flatMap(snippet -> snippet.inbox().stream())
        .filter(inbox -> !inbox.exists())
        .findFirst()
        .map(inbox -> {
          CodeAction action =
              new CodeAction("Add the class %s (add-inbox)".formatted(inbox.name()));
          action.setKind(CodeActionKind.QuickFix);
          action.setDiagnostics(List.of(marker.diagnostic()));
          action.setCommand(
              new Command(action.getTitle(), ADD_INBOX, List.of(documents.uriOf(file))));
          return action;
        });
  }

  /** It needs only the rule, the line and any marks, so it also serves an earlier pass. */
  private Optional<CodeAction> suppression(Marker marker) {
    if (marker.code().equals(MainCheckAccount.RULE) && marker.analysis().isEmpty()) {
      // The result cache does not tell whether the comment has to list places.
      return Optional.empty();
    }
    String places =
        marker.review().map(it -> AcceptingComment.listOf(it.places().marks())).orElse("");
    String title =
        places.isEmpty()
            ? "Suppress %s here, with a reason".formatted(marker.code())
            : "Accept these places after a review, with a reason";
    Optional<Revision> now = documents.at(file).map(Document::current);
    return now.map(Revision::text)
        .or(() -> marker.analysis().flatMap(analysis -> analysis.textOf(file)))
        .filter(text ->
            !catalogue.find(marker.code()).orElseThrow().tags().contains(ABOUT_SUPPRESSIONS))
        .flatMap(text -> insertion(marker, text))
        .map(insertion -> {
          Position start = new Position(insertion.line() - 1, 0);
          Range place =
              new Places(documents.revisions(), documents).follow(file, new Range(start, start));
          return quickFix(
              title,
              edits.inserting(
                  file, place, insertion.beforeReason() + places, REASON, insertion.afterReason()),
              marker);
        });
  }

  /** A line of XML can start inside a tag. */
  private static Optional<SuppressionInsertion> insertion(Marker marker, SourceText text) {
    return SuppressionInsertion.of(
            marker.code(), marker.diagnostic().getRange().getStart().getLine() + 1, text)
        .filter(insertion ->
            Syntax.firstError(insertion.applyTo(text, REASON)).isEmpty()
                || Syntax.firstError(text).isPresent());
  }

  private static CodeAction quickFix(String title, WorkspaceEdit edit, Marker marker) {
    CodeAction action = new CodeAction(title);
    action.setKind(CodeActionKind.QuickFix);
    action.setEdit(edit);
    action.setDiagnostics(List.of(marker.diagnostic()));
    return action;
  }

  /** Returns the findings whose quick fixes are wanted. */
  private List<Marker> inRange(List<Marker> markers) {
    return isWanted(CodeActionKind.QuickFix)
        ? markers.stream()
            .filter(marker ->
                marker.file().equals(file)
                    && marker.meets(range)
                    && catalogue.contains(marker.code()))
            .toList()
        : List.of();
  }

  private boolean isWanted(String kind) {
    return kinds.isEmpty() || isAskedFor(kind);
  }

  private boolean isAskedFor(String kind) {
    return kinds.stream().anyMatch(asked -> (kind + ".").startsWith(asked + "."));
  }
}
