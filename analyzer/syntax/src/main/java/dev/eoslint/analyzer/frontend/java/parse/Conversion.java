package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.Range;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.stmt.BlockStmt;
import dev.eoslint.analyzer.frontend.java.generated.GeneratedMembers;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The readers of one file, which call one another, and its positions.
 *
 * @param generated what no source holds and each type gets all the same
 * @param leftOut the statements of the bodies that are empty in the excerpt, by their places
 */
record Conversion(Excerpt excerpt, GeneratedMembers generated, Map<Span, List<Statement>> leftOut) {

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
        .map(range -> leftOut.get(excerpt.span(range)))
        .map(deferred -> new Statement.Block(site(block), deferred))
        .orElseGet(() -> statements().block(block));
  }

  Site site(Node node) {
    Optional<Range> range = node.getRange();
    return range.isPresent() ? excerpt.site(range.get()) : Site.startOf(excerpt.file().path());
  }
}
