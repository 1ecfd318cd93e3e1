package dev.eoslint.analyzer.frontend.java.scan;

/**
 * Cuts Java text into {@link Tokens}. Each step takes the place where something starts and returns
 * the place behind it.
 */
final class Lexer {

  private static final int TEXT_BLOCK_QUOTES = 3;

  private final Tokens tokens;
  private final char[] text;

  Lexer(Tokens tokens, String code) {
    this.tokens = tokens;
    this.text = code.toCharArray();
  }

  void read() {
    int position = 0;
    while (position < text.length) {
      position = text[position] == ' ' ? position + 1 : next(position);
    }
  }

  private int next(int start) {
    char first = text[start];
    if (isPartOfName(first)) {
      return token(Tokens.WORD, start, word(start));
    } else if (isBlank(first) || isLineEnd(first)) {
      return start + 1;
    } else if (first == '/' && (has(start + 1, '/') || has(start + 1, '*'))) {
      int end = has(start + 1, '/') ? lineComment(start) : blockComment(start);
      tokens.addComment(start, end);
      return end;
    } else if (first == '"' || first == '\'') {
      return token(
          Tokens.LITERAL, start, startsTextBlock(start) ? textBlock(start) : literal(start));
    }
    return Character.isWhitespace(first) ? start + 1 : token(first, start, start + 1);
  }

  private int token(char kind, int start, int end) {
    tokens.add(kind, start, end);
    return end;
  }

  private int word(int start) {
    int end = start + 1;
    while (end < text.length && isPartOfName(text[end])) {
      end++;
    }
    return end;
  }

  private int lineComment(int start) {
    int end = start;
    while (end < text.length && !isLineEnd(text[end])) {
      end++;
    }
    return end;
  }

  private int blockComment(int start) {
    for (int last = start + "/**".length(); last < text.length; last++) {
      if (text[last] == '/' && text[last - 1] == '*') {
        return last + 1;
      }
    }
    tokens.addUnclosed(start);
    return text.length;
  }

  /** A text block opens with three quotes that nothing but blanks follow on their line. */
  private boolean startsTextBlock(int start) {
    if (!hasThreeQuotes(start)) {
      return false;
    }
    int index = start + TEXT_BLOCK_QUOTES;
    while (index < text.length && isBlank(text[index])) {
      index++;
    }
    return index < text.length && isLineEnd(text[index]);
  }

  private int textBlock(int start) {
    int position = start + TEXT_BLOCK_QUOTES;
    while (position < text.length) {
      if (hasThreeQuotes(position)) {
        return position + TEXT_BLOCK_QUOTES;
      }
      position += text[position] == '\\' ? 2 : 1;
    }
    tokens.addUnclosed(start);
    return text.length;
  }

  private int literal(int start) {
    char quote = text[start];
    int position = start + 1;
    while (position < text.length && !isLineEnd(text[position])) {
      char character = text[position++];
      if (character == quote) {
        return position;
      } else if (character == '\\' && position < text.length && !isLineEnd(text[position])) {
        position++;
      }
    }
    tokens.addUnclosed(start);
    return position;
  }

  private boolean hasThreeQuotes(int start) {
    return has(start, '"') && has(start + 1, '"') && has(start + 2, '"');
  }

  private boolean has(int position, char character) {
    return position < text.length && text[position] == character;
  }

  private static boolean isPartOfName(char character) {
    return (character >= 'a' && character <= 'z') || isRarerPartOfName(character);
  }

  private static boolean isRarerPartOfName(char character) {
    return character < 0x80
        ? (character >= 'A' && character <= 'Z')
            || (character >= '0' && character <= '9')
            || character == '_'
            || character == '$'
        : Character.isJavaIdentifierPart(character) || Character.isSurrogate(character);
  }

  private static boolean isBlank(char character) {
    return character == ' ' || character == '\t' || character == '\f';
  }

  private static boolean isLineEnd(char character) {
    return character == '\n' || character == '\r';
  }
}
