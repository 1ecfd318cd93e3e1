package dev.eoslint.analyzer.frontend.java.parse;

import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps from JavaParser the nesting on which it would hang, since it cannot be interrupted.
 *
 * <p>Around a syntax error, JavaParser 3.28.2 takes four times as long with each block that stands
 * in an expression: 0.2 s for six lambdas and 3.6 s for eight. So such a block costs 4^n - 1, where
 * n others stand around it. Chains of callbacks get deeper than that, and these blocks are parsed
 * apart.
 */
final class Nesting {

  /** At 400 levels, casts take a second. */
  private static final int MAX_DEPTH = 200;

  private static final int MAX_BLOCKS = 20;

  /** Seven anonymous classes in each other cost 5,454, and eight 21,837. */
  private static final int MAX_COST = 15_000;

  /** Six lambdas in each other cost 1,359. */
  private static final int MAX_COST_OF_LAMBDAS = 1_500;

  private final Tokens tokens;
  private final Deque<Level> open = new ArrayDeque<>();
  private final Set<Integer> apart = new HashSet<>();
  private Level level = new Level('{', 0, 1, false);
  private int typeArguments;
  private long cost;

  /** The place between an opening bracket of any kind and its partner. */
  private static final class Level {
    private final char opening;
    private final int blocks;
    private final long weight;
    private final boolean inAnnotation;

    /** Whether a {@code new} or a switch expression is waiting for its block. */
    private boolean expectsBlock;

    Level(char opening, int blocks, long weight, boolean inAnnotation) {
      this.opening = opening;
      this.blocks = blocks;
      this.weight = weight;
      this.inAnnotation = inAnnotation;
    }
  }

  Nesting(Tokens tokens) {
    this.tokens = tokens;
  }

  /** Reads up to the first token that is past a limit, and returns the notice of it. */
  Optional<Notice> measure() {
    for (int token = 0; token < tokens.count(); token++) {
      read(token);
      if (open.size() + typeArguments > MAX_DEPTH) {
        return refusal(token, "brackets are nested more than " + MAX_DEPTH + " deep");
      } else if (level.blocks > MAX_BLOCKS) {
        return refusal(token, "blocks in expressions are nested more than " + MAX_BLOCKS + " deep");
      } else if (cost > MAX_COST) {
        return refusal(
            token, "anonymous classes, switch expressions or annotations are nested too deeply");
      }
    }
    return Optional.empty();
  }

  /** Returns the opening tokens of the blocks that must be parsed on their own. */
  Set<Integer> blocksApart() {
    return apart;
  }

  private Optional<Notice> refusal(int token, String reason) {
    return Optional.of(
        new Notice(
            Notice.Level.INCOMPLETE,
            tokens.source().site(tokens.start(token), tokens.end(token)),
            "The file was not analyzed: " + reason + "."));
  }

  private void read(int token) {
    char kind = tokens.kind(token);
    if (tokens.isWord(token)) {
      level.expectsBlock |=
          tokens.is(token, "new")
              || (tokens.is(token, "switch") && ";{}".indexOf(tokens.kind(token - 1)) < 0);
      return;
    }
    switch (kind) {
      case '(' -> enter(parenthesis(token));
      case '[' -> enter(new Level(kind, level.blocks, level.weight, false));
      case '{' -> enter(brace(token));
      case ')', ']' -> leave(kind == ')' ? '(' : '[');
      case '}' -> {
        while (level.opening != '{') {
          level = open.pop();
        }
        leave('{');
      }
      case ';' -> level.expectsBlock = false;
      default -> {}
    }
    if (kind == '<') {
      typeArguments++;
    } else if (kind == '>' && typeArguments > 0) {
      typeArguments--;
    } else if (".,?[]@".indexOf(kind) < 0) {
      typeArguments = 0;
    }
  }

  /** An annotation that is not the value of another weighs as much as four blocks. */
  private Level parenthesis(int token) {
    int sign = token - 2;
    while (tokens.kind(sign) == '.' && tokens.isWord(sign + 1)) {
      sign -= 2;
    }
    boolean ofAnnotation = tokens.kind(sign) == '@';
    boolean isValue = level.inAnnotation && "=,{(".indexOf(tokens.kind(sign - 1)) >= 0;
    return new Level(
        '(', level.blocks, ofAnnotation && !isValue ? charged(256) : level.weight, ofAnnotation);
  }

  private Level brace(int token) {
    boolean afterArrow = tokens.endsArrow(token - 1);
    boolean inExpression = afterArrow || (level.expectsBlock && tokens.kind(token - 1) == ')');
    level.expectsBlock = false;
    if (!inExpression) {
      return new Level('{', level.blocks, level.weight, level.inAnnotation);
    } else if (afterArrow && cost + level.weight > MAX_COST_OF_LAMBDAS) {
      apart.add(token);
      return new Level('{', level.blocks + 1, 1, false);
    }
    return new Level('{', level.blocks + 1, charged(4), false);
  }

  /** Adds the cost of one more level here, and returns the weight inside it. */
  private long charged(int factor) {
    cost += level.weight - 1;
    return level.weight * factor;
  }

  private void enter(Level inner) {
    open.push(level);
    level = inner;
  }

  private void leave(char opening) {
    if (level.opening == opening && !open.isEmpty()) {
      level = open.pop();
    }
  }
}
