package dev.eoslint.analyzer.engine.typestate;

import org.jspecify.annotations.Nullable;

/**
 * A predicate that the interpreter tracks in path conditions: that a variable, field or getter is
 * {@code true}, is {@code null}, or is a certain enum constant. Its value holds until the variable
 * is assigned. Typestates are correlated with flags, so that {@code if (!committed) abort();} is
 * understood.
 *
 * @param owner the number of the method call whose local variable it is, or the id of the object
 *     whose field it is
 * @param local whether it is about a local variable
 * @param name the variable, field, or text of the condition
 * @param aspect what it says of that variable or field
 */
public record Flag(int owner, boolean local, String name, Aspect aspect) {

  private static final char PROPERTY = '.';

  /** What a flag says of a variable or field. */
  public sealed interface Aspect {}

  /** That it is {@code true}. */
  public record Holds() implements Aspect {}

  /** That it is {@code null}. */
  public record IsNull() implements Aspect {}

  /**
   * That it is a constant of an enum.
   *
   * @param constant the name of the constant
   */
  public record IsConstant(String constant) implements Aspect {}

  /** The value of another flag, or its opposite. */
  public record Copy(Flag of, boolean negated) {}

  /** Creates the flag that something boolean is. */
  public Flag(int owner, boolean local, String name) {
    this(owner, local, name, new Holds());
  }

  /** Returns the flag that is true when the value behind this one is {@code null}. */
  public Flag whetherNull() {
    return saying(new IsNull());
  }

  /** Returns the flag that is true when the value behind this one is {@code constant}. */
  public Flag whetherConstant(String constant) {
    return saying(new IsConstant(constant));
  }

  private Flag saying(Aspect other) {
    return new Flag(owner, local, name, other);
  }

  /** Returns whether it tells of the same thing as {@code other}, in whatever aspect. */
  public boolean isAbout(Flag other) {
    return owner == other.owner && local == other.local && name.equals(other.name);
  }

  /**
   * Returns the flag that this is when {@code from} becomes {@code to}. Where {@code from} is the
   * thing itself, all that is said of it is said of {@code to}.
   */
  Flag renamed(Flag from, Flag to) {
    if (equals(from)) {
      return to;
    }
    return isAbout(from) && from.aspect instanceof Holds ? to.saying(aspect) : this;
  }

  /** Returns whether it is a property of what a variable or field holds. */
  public boolean isProperty() {
    return name.indexOf(PROPERTY) >= 0;
  }

  /** Returns the variable or field that it tells something of, itself or by a property. */
  public String variable() {
    int property = name.indexOf(PROPERTY);
    return property < 0 ? name : name.substring(0, property);
  }

  /** Returns whether it depends on the variable or field {@code assigned}. */
  public boolean dependsOn(Flag assigned) {
    return owner == assigned.owner
        && local == assigned.local
        && name.startsWith(assigned.name)
        && (name.length() == assigned.name.length()
            || name.charAt(assigned.name.length()) == PROPERTY);
  }

  /** Returns whether it belongs to a call that came after {@code activation}. */
  public boolean isOfCallAfter(int activation) {
    return local && owner > activation;
  }

  // The generated methods are slow under Java's first compiler, and each join runs these.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Flag flag
        && isAbout(flag)
        && (aspect instanceof IsConstant
            ? aspect.equals(flag.aspect)
            : aspect.getClass() == flag.aspect.getClass());
  }

  @Override
  public int hashCode() {
    return ((owner * 31 + Boolean.hashCode(local)) * 31 + name.hashCode()) * 31
        + (aspect instanceof IsConstant which ? which.constant().hashCode() : 0);
  }
}
