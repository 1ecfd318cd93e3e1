package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.ast.NodeList;
import com.github.javaparser.ast.body.EnumDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import java.util.BitSet;

/**
 * Works around JavaParser 3.28, whose grammar lacks local enums (JLS 14.3): an enum is parsed as
 * the only member of a wrapper class, which is legal wherever an enum is, and unwrapped afterwards.
 */
final class LocalEnums {

  private static final String WRAPPER = "$EnumWrapper";

  private final Tokens tokens;
  private final BitSet wrappedDepths = new BitSet();
  private int depth;

  LocalEnums(Tokens tokens) {
    this.tokens = tokens;
  }

  /** Returns the text to parse for a token. Takes the tokens in order. */
  String wrap(int token) {
    char kind = tokens.kind(token);
    if (kind == '{' || kind == '(') {
      depth++;
    } else if (depth > 0 && (kind == '}' || kind == ')')) {
      depth--;
      if (kind == '}' && wrappedDepths.get(depth)) {
        wrappedDepths.clear(depth);
        return "}}";
      }
    } else if (depth > 0 && tokens.is(token, "enum")) {
      wrappedDepths.set(depth);
      return "class " + WRAPPER + "{enum";
    }
    return tokens.text(token);
  }

  /** Returns the enum in a wrapper, or else {@code type} itself. */
  static TypeDeclaration<?> unwrap(TypeDeclaration<?> type) {
    if (type.getNameAsString().equals(WRAPPER)
        && type.getMembers().size() == 1
        && type.getMember(0) instanceof EnumDeclaration wrapped) {
      wrapped.setModifiers(new NodeList<>(type.getModifiers()));
      wrapped.setAnnotations(new NodeList<>(type.getAnnotations()));
      type.getRange().ifPresent(wrapped::setRange);
      return wrapped;
    }
    return type;
  }
}
