package dev.eoslint.analyzer.frontend.java.sketch;

import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Code that stands outside of any class. It is read as a class whose {@code main} method holds the
 * statements.
 *
 * @param members its fields, methods and types, in order
 * @param statements the rest, in order
 */
public record Fragment(List<Part> members, List<Part> statements) {
  private static final Set<String> MODIFIERS =
      Set.of("private", "protected", "public", "static", "volatile");
  private static final Set<String> STATEMENT_KEYWORDS =
      Set.of(
          "assert", "catch", "do", "else", "finally", "for", "if", "new", "return", "switch",
          "throw", "try", "var", "while");

  /** The tokens from {@code first} to {@code last} inclusive. */
  public record Part(int first, int last) {
    IntStream tokens() {
      return IntStream.rangeClosed(first, last);
    }
  }

  private enum Kind {
    TYPE,
    MEMBER,
    /** A field or a local variable. */
    VARIABLE,
    STATEMENT
  }

  /** Divides the code from the token {@code start}; empty if it holds only types. */
  public static Optional<Fragment> of(Tokens tokens, int start) {
    Map<Part, Kind> parts = new LinkedHashMap<>();
    int first = start;
    while (first < tokens.count()) {
      Part part = new Part(first, lastOfPart(tokens, first));
      if (tokens.kind(first) != ';') {
        parts.put(part, kindOf(tokens, part));
      }
      first = part.last() + 1;
    }
    if (parts.values().stream().allMatch(Kind.TYPE::equals)) {
      return Optional.empty();
    }
    boolean hasLocals = parts.containsValue(Kind.STATEMENT) || !parts.containsValue(Kind.MEMBER);
    List<Part> members = new ArrayList<>();
    List<Part> statements = new ArrayList<>();
    parts.forEach((part, kind) ->
        (kind == Kind.STATEMENT || (kind == Kind.VARIABLE && hasLocals) ? statements : members)
            .add(part));
    return Optional.of(new Fragment(List.copyOf(members), List.copyOf(statements)));
  }

  /** An {@code else} or {@code catch} is a part of its own, and follows its statement again. */
  private static int lastOfPart(Tokens tokens, int first) {
    boolean inExpression = false;
    int token = first;
    while (token < tokens.count() - 1 && tokens.kind(token) != ';') {
      inExpression |=
          tokens.kind(token) == '=' || tokens.is(token, "new") || tokens.is(token, "return");
      if (tokens.kind(token) == '(') {
        token = tokens.partner(token, ')');
      } else if (tokens.kind(token) == '{') {
        token = tokens.partner(token, '}');
        if (!inExpression) {
          break;
        }
      }
      token++;
    }
    return Math.min(token, tokens.count() - 1);
  }

  private static Kind kindOf(Tokens tokens, Part part) {
    if (STATEMENT_KEYWORDS.contains(tokens.text(part.first()))) {
      return Kind.STATEMENT;
    }
    int token = part.first();
    boolean modified = false;
    while (token < part.last() && "({=:".indexOf(tokens.kind(token)) < 0) {
      if (tokens.declaresType(token)) {
        return Kind.TYPE;
      }
      boolean annotation = tokens.kind(token) == '@' && !tokens.is(token + 1, "interface");
      modified |= annotation || MODIFIERS.contains(tokens.text(token));
      token = annotation ? afterAnnotation(tokens, token) : token + 1;
    }
    if (modified) {
      return Kind.MEMBER;
    }
    boolean declares = token - 1 > part.first() && followsType(tokens, token - 1);
    return switch (tokens.kind(token)) {
      case '(' -> declares && tokens.kind(part.last()) == '}' ? Kind.MEMBER : Kind.STATEMENT;
      case '=' -> declares ? Kind.VARIABLE : Kind.STATEMENT;
      // Without a value it stands for something that the code is given.
      case ';' -> declares ? Kind.MEMBER : Kind.STATEMENT;
      default -> Kind.STATEMENT;
    };
  }

  private static int afterAnnotation(Tokens tokens, int sign) {
    int next = sign + 2;
    while (tokens.kind(next) == '.') {
      next += 2;
    }
    return tokens.kind(next) == '(' ? tokens.partner(next, ')') + 1 : next;
  }

  /** Returns whether a token looks like the name in a declaration. */
  static boolean followsType(Tokens tokens, int name) {
    int before = name - 1;
    return tokens.isWord(name)
        && tokens.kind(name + 1) != '.'
        && ((tokens.isWord(before) && !tokens.is(before, "return"))
            || tokens.kind(before) == ']'
            || (tokens.kind(before) == '>' && !tokens.endsArrow(before)));
  }
}
