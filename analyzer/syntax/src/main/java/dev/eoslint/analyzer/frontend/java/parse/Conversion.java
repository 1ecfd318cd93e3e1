package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.Range;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.stmt.BlockStmt;
import dev.eoslint.analyzer.frontend.java.generated.GeneratedMembers;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The readers of one file, which call one another, and its positions.
 *
 * @param generated what no source holds and each type gets all the same
 * @param leftOut the statements of the blocks that are empty in the excerpt, by their opening
 *     tokens
 * @param errors the syntax errors that were found so far
 */
record Conversion(
    Excerpt excerpt,
    GeneratedMembers generated,
    Map<Integer, List<Statement>> leftOut,
    List<Notice> errors) {

  TypeReader types() {
    return new TypeReader(this);
  }

  ExpressionReader expressions() {
    return new ExpressionReader(this);
  }

  StatementReader statements() {
    return new StatementReader(this);
  }

  DeclarationReader declarations() {
    return new DeclarationReader(this);
  }

  /** Returns a block, whose statements may have been left out of the excerpt. */
  Statement.Block body(BlockStmt block) {
    return block
        .getRange()
        .map(range -> leftOut.get(excerpt.tokenAt(range.begin)))
        .map(statements -> new Statement.Block(site(block), statements))
        .orElseGet(() -> statements().block(block));
  }

  boolean hasSyntaxError(Node node) {
    return !errors.isEmpty() && errors.stream().map(Notice::site).anyMatch(site(node)::contains);
  }

  Site site(Node node) {
    Optional<Range> range = node.getRange();
    return range.isPresent() ? excerpt.site(range.get()) : Site.startOf(excerpt.file().path());
  }
}
