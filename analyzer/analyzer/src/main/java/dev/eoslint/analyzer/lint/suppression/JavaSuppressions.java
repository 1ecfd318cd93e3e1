package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds suppressions in the comments and annotations of a Java file. */
final class JavaSuppressions {

  private static final String ANNOTATION = "SuppressWarnings";

  private final SourceText text;
  private final JavaOutline outline;
  private final Map<Integer, Comment> comments;

  private JavaSuppressions(SourceText text, JavaFile file) {
    this.text = text;
    this.outline = new JavaOutline(file);
    this.comments = Comment.inJava(text);
  }

  /** Returns the suppressions of a file in no particular order. */
  static List<Suppression> in(SourceText text, JavaFile file) {
    return new JavaSuppressions(text, file).read();
  }

  private List<Suppression> read() {
    List<Suppression> found = new ArrayList<>();
    for (Comment comment : comments.values()) {
      SuppressionComment.of(comment, scope(comment)).ifPresent(found::add);
    }
    outline.annotated().stream()
        .filter(annotated -> annotated.annotation().simpleName().equals(ANNOTATION))
        .map(this::suppression)
        .filter(suppression -> !suppression.rules().isEmpty())
        .forEach(found::add);
    return found;
  }

  private Site scope(Comment comment) {
    if (comment.isTrailing()) {
      return Scopes.lines(text, comment.line(), comment.line());
    }
    int next = comment.nextCode(comments);
    int line = text.lineOf(next);
    return Scopes.lines(text, line, outline.lastLineOfHead(line, text.columnOf(next)));
  }

  private Suppression suppression(JavaOutline.Annotated annotated) {
    Annotation annotation = annotated.annotation();
    List<RuleName> rules =
        annotation.member("value").stream()
            .flatMap(JavaSuppressions::literals)
            .filter(literal -> literal.text().startsWith(SuppressionComment.MARK))
            .map(JavaSuppressions::ruleName)
            .toList();
    return new Suppression(
        annotation.site(),
        rules,
        Comment.reasonBeside(annotation.site(), comments.values()),
        Suppression.Form.ANNOTATION,
        annotated.declaration());
  }

  private static Stream<Expression.Literal> literals(Expression value) {
    if (value instanceof Expression.ArrayCreation array) {
      return array.elements().stream().flatMap(JavaSuppressions::literals);
    }
    return value instanceof Expression.Literal literal ? Stream.of(literal) : Stream.empty();
  }

  private static RuleName ruleName(Expression.Literal literal) {
    return new RuleName(
        literal.text().substring(SuppressionComment.MARK.length()).strip(), literal.site());
  }
}
