package dev.eoslint.analyzer.engine.domain;

import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How an unknown value was obtained from the inputs of an entry point, such as {@code event.id}.
 * Two values with the same term are the same, wherever the code has read them.
 *
 * @param isAccessPath whether it only reads fields and calls accessors
 * @param name the parameter, or the method or field that was read last
 * @param operands the receiver, if there is one, and the arguments of that method
 * @param isMember whether it is a field or the result of a method without arguments
 */
public record Term(
    String text,
    boolean isAccessPath,
    String name,
    List<AbstractValue> operands,
    boolean isMember) {

  /** Bounds the terms of long chains of calls. */
  private static final int MAX_LENGTH = 160;

  /** Returns the term of an entry point's parameter. */
  public static Term ofParameter(String name) {
    return new Term(name, true, name, List.of(), false);
  }

  /** Returns the term of a field, or of the result of a method without arguments. */
  public static Optional<Term> ofMember(AbstractValue owner, String name) {
    Term base = owner.term().orElse(ofParameter(""));
    return bounded(
        new Term(base.text + "." + property(name), base.isAccessPath, name, List.of(owner), true));
  }

  /** Returns the term of a call's result, if each operand is a constant or has a term. */
  public static Optional<Term> ofCall(String method, List<AbstractValue> operands) {
    List<String> texts = new ArrayList<>();
    for (AbstractValue operand : operands) {
      Optional<String> text = operand.term().map(Term::text).or(operand::text);
      if (text.isEmpty()) {
        return Optional.empty();
      }
      texts.add(text.get());
    }
    return bounded(new Term(method + texts, false, method, operands, false));
  }

  /** Returns the property that was read last, in lower case; for a parameter, the empty string. */
  public String lastProperty() {
    return operands.isEmpty() ? "" : BeanProperties.readBy(name).toLowerCase(Locale.ROOT);
  }

  /** Returns the name that a field has in common with its getter. */
  private static String property(String name) {
    return BeanProperties.ofGetter(name).orElse(name).toLowerCase(Locale.ROOT);
  }

  private static Optional<Term> bounded(Term term) {
    return term.text.length() > MAX_LENGTH ? Optional.empty() : Optional.of(term);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Term term
        && text.equals(term.text)
        && isAccessPath == term.isAccessPath;
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** Returns whether the two are different parts of the inputs, and neither holds the other. */
  public boolean isUnrelatedTo(Term other) {
    return isAccessPath
        && other.isAccessPath
        && !(text + ".").startsWith(other.text + ".")
        && !(other.text + ".").startsWith(text + ".");
  }
}
