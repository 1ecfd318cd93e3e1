package dev.eoslint.analyzer.frontend.java.scan;

import dev.eoslint.analyzer.frontend.java.scan.Nesting.Before;
import dev.eoslint.analyzer.frontend.java.scan.Nesting.Kind;
import dev.eoslint.analyzer.frontend.java.scan.Nesting.Opening;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Looks at Java text without parsing it. It takes any text, in time linear in its length, and never
 * throws.
 */
public final class JavaScanner {

  private final SourceText source;
  private final Tokens tokens;

  private final Nesting nesting = new Nesting();
  private @Nullable Imbalance imbalance;
  private int position;

  /** What the last token means for the next one. */
  private Before before = Before.OTHER;

  /** What the tokens before the next one are the name of. */
  private Name name = Name.NONE;

  private Before beforeAnnotation = Before.OTHER;

  private JavaScanner(Tokens tokens) {
    this.source = tokens.source();
    this.tokens = tokens;
  }

  /** Scans a text. */
  public static JavaScan scan(SourceText source) {
    return scan(Tokens.of(source));
  }

  /** Scans a text that is cut into tokens already. */
  public static JavaScan scan(Tokens tokens) {
    return new JavaScanner(tokens).scan();
  }

  private JavaScan scan() {
    for (int token = 0; token < tokens.count(); token++) {
      position = tokens.start(token);
      if (tokens.kind(token) == Tokens.WORD) {
        word(token);
      } else {
        symbol(token);
      }
    }
    tokens.unclosed().ifPresent(this::keepIfFirst);
    nesting.first().ifPresent(this::neverClosed);
    return new JavaScan(
        tokens.comments().stream().map(span -> source.site(span.start(), span.end())).toList(),
        nesting.greatestDepth(Kind.EXPRESSION_BLOCK),
        nesting.greatestDepth(Kind.EMBEDDED_ANNOTATION),
        nesting.greatestDepth(Kind.ANNOTATION),
        nesting.greatestDepth(Kind.PARENTHESIS),
        nesting.greatestDepth(Kind.BRACKET),
        nesting.greatestDepth(Kind.ARRAY_INITIALIZER),
        nesting.greatestDepth(Kind.BLOCK),
        nesting.greatestInlineDepth(),
        nesting.greatestTypeArgumentDepth(),
        Optional.ofNullable(imbalance));
  }

  /** A keyword, name or number. */
  private void word(int token) {
    // The block of a switch expression costs the parser as much as an anonymous class.
    boolean switchExpression =
        token > 0 && tokens.is(token, "switch") && ";{}".indexOf(tokens.kind(token - 1)) < 0;
    name = tokens.is(token, "new") || switchExpression ? Name.CREATED_TYPE : name.afterWord();
    before = Before.OTHER;
  }

  private void symbol(int token) {
    char character = tokens.kind(token);
    nesting.trackTypeArguments(character);
    Before next = Before.OTHER;
    switch (character) {
      case '(' -> {
        openParenthesis();
        next = Before.ARRAY;
      }
      case '[' -> nesting.openBracket(position);
      case '{' -> {
        nesting.openBrace(position, before);
        next = Before.ELEMENT;
      }
      case ')' -> next = close('(', ')') ? Before.CREATION : Before.OTHER;
      case ']' -> {
        close('[', ']');
        next = Before.ARRAY;
      }
      case '}' -> closeBrace();
      case '>' -> next = tokens.endsArrow(token) ? Before.ARROW : next;
      case '@' -> beforeAnnotation = before;
      case '=' -> next = Before.ARRAY;
      case ',' -> next = Before.ELEMENT;
      default -> {}
    }
    before = next;
    name = name.afterSymbol(character);
  }

  private void openParenthesis() {
    if (name == Name.ANNOTATION) {
      nesting.openAnnotation(position, beforeAnnotation);
    } else {
      nesting.openParenthesis(position, name == Name.CREATED_TYPE);
    }
  }

  /** Returns whether arguments were closed with which an object is made. */
  private boolean close(char opening, char closing) {
    Optional<Opening> last = nesting.last();
    Optional<Opening> closed = nesting.close(opening);
    if (closed.isEmpty()) {
      unexpected(closing, last);
    }
    return closed.isPresent() && closed.get().creation();
  }

  private void closeBrace() {
    Optional<Opening> last = nesting.last();
    if (!nesting.closeBrace()) {
      unexpected('}', last);
    }
  }

  private void unexpected(char closing, Optional<Opening> open) {
    if (imbalance == null) {
      String explanation =
          open.map(opening -> standsInTheWayOf(closing, opening))
              .orElse("'%s' closes nothing".formatted(closing));
      unbalanced(position, explanation);
    }
  }

  private String standsInTheWayOf(char closing, Opening open) {
    return "'%s' stands where '%s' of line %d has to be closed"
        .formatted(closing, open.kind().form(), source.lineOf(open.offset()));
  }

  private void neverClosed(Opening opening) {
    unbalanced(opening.offset(), "'%s' is never closed".formatted(opening.kind().form()));
  }

  private void unbalanced(int offset, String explanation) {
    if (imbalance == null) {
      imbalance = new Imbalance(source.site(offset, offset + 1), explanation);
    }
  }

  private void keepIfFirst(Imbalance other) {
    if (imbalance == null || other.site().compareTo(imbalance.site()) < 0) {
      imbalance = other;
    }
  }

  /** What a name that is being read belongs to. */
  private enum Name {
    NONE,
    /** An annotation whose name is not complete. */
    ANNOTATION_START,
    /** An annotation. */
    ANNOTATION,
    /** A type of which an object is made. */
    CREATED_TYPE;

    Name afterWord() {
      return switch (this) {
        case ANNOTATION_START -> ANNOTATION;
        case CREATED_TYPE -> CREATED_TYPE;
        case ANNOTATION, NONE -> NONE;
      };
    }

    Name afterSymbol(char character) {
      if (this == CREATED_TYPE && ".<>,?&".indexOf(character) >= 0) {
        return CREATED_TYPE;
      }
      boolean annotation = character == '@' || (this == ANNOTATION && character == '.');
      return annotation ? ANNOTATION_START : NONE;
    }
  }
}
