package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds suppressions in the comments and annotations of a Kotlin file. */
final class KotlinSuppressions {
  private static final Pattern ANNOTATION =
      Pattern.compile("@(file:)?Suppress(?:Warnings)?\\([^()]*+\\)");
  private static final Pattern RULE =
      Pattern.compile("\"" + SuppressionComment.MARK + "([^\"]*+)\"");

  private final SourceText text;
  private final KotlinText kotlin;
  private final Map<Integer, Comment> comments;

  private KotlinSuppressions(SourceText text) {
    this.text = text;
    this.kotlin = new KotlinText(text);
    this.comments = Comment.inKotlin(kotlin);
  }

  /** Returns the suppressions of a file in no particular order. */
  static List<Suppression> in(SourceText text) {
    KotlinSuppressions file = new KotlinSuppressions(text);
    return Stream.concat(
            file.comments.values().stream()
                .flatMap(comment -> SuppressionComment.of(comment, file.scope(comment)).stream()),
            ANNOTATION
                .matcher(file.kotlin.code())
                .results()
                .map(file::suppression)
                .filter(suppression -> !suppression.rules().isEmpty()))
        .toList();
  }

  private Site scope(Comment comment) {
    if (comment.isTrailing()) {
      return Scopes.lines(text, comment.line(), comment.line());
    }
    int next = comment.nextCode(comments);
    return Scopes.lines(text, text.lineOf(next), text.lineOf(kotlin.endOfHead(next)));
  }

  private Suppression suppression(MatchResult annotation) {
    Site site = text.site(annotation.start(), annotation.end());
    List<RuleName> rules =
        RULE.matcher(text.content())
            .region(annotation.start(), annotation.end())
            .results()
            .map(rule -> new RuleName(rule.group(1).strip(), text.site(rule.start(), rule.end())))
            .toList();
    return new Suppression(
        site,
        rules,
        Comment.reasonBeside(site, comments.values()),
        Suppression.Form.ANNOTATION,
        annotated(annotation));
  }

  /** Kotlin can annotate a file and a statement too. */
  private Site annotated(MatchResult annotation) {
    if (annotation.group(1) != null) {
      return text.site(0, text.content().length());
    }
    return kotlin.declarations().stream()
        .filter(each -> each.start() <= annotation.start() && annotation.start() < each.nameStart())
        .findFirst()
        .map(each -> text.site(each.start(), each.end()))
        .orElseGet(() -> text.site(annotation.start(), kotlin.endOf(annotation.start())));
  }
}
