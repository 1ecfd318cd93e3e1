package dev.eoslint.acceptance;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.Position;
import com.github.javaparser.Range;
import com.github.javaparser.ast.stmt.Statement;
import dev.eoslint.analyzer.lint.suppression.SuppressionInsertion;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Optional;

/** Text to put before a line of a fixture. */
record Insertion(String file, int line, String text) {

  static Optional<Insertion> suppressing(Finding finding, SourceText text) {
    return DeepStack.call(() -> SuppressionInsertion.of(finding, text))
        .map(it ->
            new Insertion(
                text.path(), it.line(), it.beforeReason() + "accepted" + it.afterReason()));
  }

  /**
   * Returns the two insertions that repeat the statement of a finding in another branch, if it has
   * one. Either branch alone is the original program, so the copy is as much a mistake.
   */
  static List<Insertion> repeating(Finding finding, SourceText text) {
    if (!finding.site().hasExtension(".java")) {
      return List.of();
    }
    Position start = new Position(finding.site().startLine(), finding.site().startColumn());
    return new JavaParser(
            new ParserConfiguration().setLanguageLevel(ParserConfiguration.LanguageLevel.RAW))
        .parse(text.content()).getResult().stream()
            .flatMap(unit -> unit.findAll(Statement.class).stream())
            .filter(each -> each.getRange().orElseThrow().contains(start))
            .reduce((outer, inner) -> inner)
            .filter(each ->
                each.isTryStmt()
                    || (each.isExpressionStmt()
                        && each.asExpressionStmt().getExpression().isMethodCallExpr()))
            .filter(each ->
                each.getParentNode().orElseThrow() instanceof Statement parent
                    && parent.isBlockStmt())
            .flatMap(Statement::getRange)
            .filter(range -> fillsItsLines(range, text))
            .map(range ->
                List.of(
                    new Insertion(
                        text.path(), range.begin.line, "if (Boolean.getBoolean(\"first\")) {\n"),
                    new Insertion(
                        text.path(),
                        range.end.line + 1,
                        "} else {\n"
                            + text.content()
                                .substring(
                                    text.offset(range.begin.line, 1),
                                    text.offset(range.end.line + 1, 1))
                            + "}\n")))
            .orElse(List.of());
  }

  private static boolean fillsItsLines(Range range, SourceText text) {
    return text.line(range.begin.line).substring(0, range.begin.column - 1).isBlank()
        && text.line(range.end.line).substring(range.end.column).matches("\\s*(//.*)?");
  }
}
