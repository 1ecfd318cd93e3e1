package dev.eoslint.analyzer.frontend.java.scan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Walks over the members of types, and jumps over all code. */
final class OutlineReader {

  private final Tokens tokens;
  private final List<Outline.Header> types = new ArrayList<>();
  private final Set<Integer> bodies = new HashSet<>();

  OutlineReader(Tokens tokens) {
    this.tokens = tokens;
  }

  Outline read() {
    Preamble preamble = Preamble.of(tokens);
    int token = preamble.end();
    while (token < tokens.count()) {
      token = lastOf(token) + 1;
    }
    return new Outline(preamble, types, bodies);
  }

  /** Reads what starts at {@code token}, and returns its last token. */
  private int lastOf(int token) {
    return switch (tokens.kind(token)) {
      case '(' -> tokens.partner(token, ')');
      case '{' -> body(token);
      case '=' -> initialiser(token);
      default -> tokens.declaresType(token) ? header(token + 1) : token;
    };
  }

  private int body(int opening) {
    // The default of an annotation's element is an array.
    if (!tokens.is(opening - 1, "default")) {
      bodies.add(opening);
    }
    return tokens.partner(opening, '}');
  }

  private int initialiser(int first) {
    int token = first;
    while (token < tokens.count() && tokens.kind(token) != ';') {
      token = (tokens.kind(token) == '{' ? tokens.partner(token, '}') : token) + 1;
    }
    return token;
  }

  /** Returns the token that the members follow. */
  private int header(int name) {
    List<String> superTypes = new ArrayList<>();
    boolean inherits = false;
    int token = name + 1;
    for (; token < tokens.count() && tokens.kind(token) != '{'; token++) {
      char kind = tokens.kind(token);
      if (kind == '(' || kind == '<') {
        token = tokens.partner(token, kind == '(' ? ')' : '>');
      } else if (tokens.is(token, "extends") || tokens.is(token, "implements")) {
        inherits = true;
      } else if (tokens.is(token, "permits") && tokens.kind(token + 1) == Tokens.WORD) {
        inherits = false;
      } else if (inherits && kind == Tokens.WORD && tokens.kind(token + 1) != '.') {
        superTypes.add(tokens.text(token));
      }
    }
    types.add(new Outline.Header(tokens.text(name), superTypes));
    return tokens.is(name - 1, "enum") ? constants(token) : token;
  }

  /** The braces behind a constant of an enum hold members, and are no body. */
  private int constants(int opening) {
    int token = opening + 1;
    while (token < tokens.count() && tokens.kind(token) != ';' && tokens.kind(token) != '}') {
      token = (tokens.kind(token) == '{' ? tokens.partner(token, '}') : token) + 1;
    }
    return token;
  }
}
