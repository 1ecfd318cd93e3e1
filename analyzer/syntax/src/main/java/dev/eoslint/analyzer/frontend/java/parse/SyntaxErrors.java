package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.Position;
import com.github.javaparser.Problem;
import com.github.javaparser.Range;
import com.github.javaparser.TokenRange;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns JavaParser's problems in an excerpt into notices about the file. */
final class SyntaxErrors {

  /** A lexical error has its position only in its message. */
  private static final Pattern LEXICAL_ERROR =
      Pattern.compile("Lexical error at line (\\d+), column (\\d+)");

  private SyntaxErrors() {}

  static Notice notice(Problem problem, Excerpt excerpt) {
    String message = problem.getMessage().lines().findFirst().orElse("syntax error").strip();
    Matcher lexical = LEXICAL_ERROR.matcher(message);
    if (lexical.lookingAt()) {
      Position position =
          new Position(Integer.parseInt(lexical.group(1)), Integer.parseInt(lexical.group(2)));
      // The rest of the message quotes the string literal so far, which can be a password.
      return lexical(excerpt.site(new Range(position, position)));
    }
    return notice(
        problem
            .getLocation()
            .flatMap(TokenRange::toRange)
            .map(excerpt::site)
            .orElseGet(() -> Site.startOf(excerpt.file().path())),
        message.replaceFirst(
            "Found .* <(STRING|TEXT_BLOCK)_LITERAL>, expected", "Found a string, expected"));
  }

  static Notice lexical(Site site) {
    return notice(
        site, "Illegal character, or unclosed literal or comment, in line " + site.startLine());
  }

  private static Notice notice(Site site, String message) {
    return new Notice(
        Notice.Level.INCOMPLETE,
        site,
        "The Java source has a syntax error, so that parts of it were not analyzed: "
            + (message.endsWith(".") ? message : message + "."));
  }
}
