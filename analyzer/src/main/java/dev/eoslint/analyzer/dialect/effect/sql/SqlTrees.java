package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.sf.jsqlparser.parser.CCJSqlParser;
import net.sf.jsqlparser.parser.CCJSqlParserConstants;
import net.sf.jsqlparser.parser.ParseException;
import net.sf.jsqlparser.parser.StringProvider;
import net.sf.jsqlparser.parser.feature.FeatureConfiguration;
import net.sf.jsqlparser.statement.Statement;

/**
 * Parses SQL with JSqlParser, within limits that depend on the text alone.
 *
 * <p>JSqlParser backtracks exponentially on nested expressions. Most of that work can be counted;
 * the rest is bounded by the nesting depth.
 */
final class SqlTrees {

  private static final int MAX_LENGTH = 20_000;
  private static final int MAX_DEPTH = 12;
  private static final int MAX_STEPS = 50_000;

  /** The depth that a construct adds if the parser backtracks in it without a countable step. */
  private static final int UNCOUNTED_DEPTH = 2;

  private SqlTrees() {}

  /** Returns the statements in {@code text}; empty if it is malformed or exceeds a limit. */
  static Optional<List<Statement>> parse(String text) {
    return text.length() > MAX_LENGTH
        ? Optional.empty()
        : parse(text, false).or(() -> parse(text, true));
  }

  private static Optional<List<Statement>> parse(String text, boolean complex) {
    try {
      if (isTooDeep(text)) {
        return Optional.empty();
      }
      CountingParser parser = new CountingParser(text);
      List<Statement> statements = parser.withAllowComplexParsing(complex).Statements();
      return statements.isEmpty() || parser.steps > MAX_STEPS
          ? Optional.empty()
          : Optional.of(List.copyOf(statements));
    } catch (ParseException | RuntimeException | StackOverflowError | LinkageError unknown) {
      return Optional.empty();
    }
  }

  private static boolean isTooDeep(String text) {
    CCJSqlParser lexer = new CCJSqlParser(new StringProvider(text));
    int depth = 0;
    while (depth <= MAX_DEPTH && lexer.getNextToken().kind != CCJSqlParserConstants.EOF) {
      int change =
          switch (lexer.token.image.toLowerCase(Locale.ROOT)) {
            case "(" -> 1;
            case ")" -> -1;
            case "[", "case" -> UNCOUNTED_DEPTH;
            case "]", "end" -> -UNCOUNTED_DEPTH;
            case "interval" ->
                lexer.getToken(1).kind == CCJSqlParserConstants.S_CHAR_LITERAL ? 0 : 1;
            default -> 0;
          };
      depth = Math.max(0, depth + change);
    }
    return depth > MAX_DEPTH;
  }

  /** Counts the feature checks that the grammar makes whenever it tries a nested expression. */
  private static final class CountingParser extends CCJSqlParser {
    private int steps;

    CountingParser(String text) {
      super(new StringProvider(text));
    }

    @Override
    public FeatureConfiguration getConfiguration() {
      if (++steps > MAX_STEPS) {
        throw new IllegalStateException("The statement needs too much backtracking.");
      }
      return super.getConfiguration();
    }

    /** The inherited method repeats all lookahead to list the expected tokens. */
    @Override
    public ParseException generateParseException() {
      return new ParseException();
    }
  }
}
