package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.Range;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.stmt.BlockStmt;
import dev.eoslint.analyzer.frontend.java.generated.GeneratedMembers;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The three readers of one file, which call one another, and its positions. */
final class Conversion {

  private final Excerpt excerpt;
  private final Map<Span, List<Statement>> leftOut;
  private final GeneratedMembers generated;
  private final TypeReader types = new TypeReader(this);
  private final ExpressionReader expressions = new ExpressionReader(this);
  private final StatementReader statements = new StatementReader(this);
  private final DeclarationReader declarations = new DeclarationReader(this);

  /**
   * Creates the readers.
   *
   * @param leftOut the statements of the bodies that are empty in the excerpt, by their places
   */
  Conversion(Excerpt excerpt, List<JavaFile.Import> imports, Map<Span, List<Statement>> leftOut) {
    this.excerpt = excerpt;
    this.leftOut = leftOut;
    this.generated = new GeneratedMembers(imports);
  }

  /** What no source holds and each type gets all the same. */
  GeneratedMembers generated() {
    return generated;
  }

  TypeReader types() {
    return types;
  }

  ExpressionReader expressions() {
    return expressions;
  }

  StatementReader statements() {
    return statements;
  }

  DeclarationReader declarations() {
    return declarations;
  }

  /** Returns a block, whose statements may have been left out of the excerpt. */
  Statement.Block body(BlockStmt block) {
    return block
        .getRange()
        .map(range -> leftOut.get(excerpt.span(range)))
        .map(deferred -> new Statement.Block(site(block), deferred))
        .orElseGet(() -> statements.block(block));
  }

  Site site(Node node) {
    Optional<Range> range = node.getRange();
    return range.isPresent() ? excerpt.site(range.get()) : Site.startOf(excerpt.file().path());
  }
}
