package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A type that a name means. Its declaration is not looked for until somebody asks for it. */
public final class JavaType {

  private final String name;
  private final List<JavaType> arguments;
  private final int arrayDepth;
  private final Supplier<Optional<TypeSymbol>> symbol;
  private final @Nullable OutlinedTypes outlines;
  private Optional<TypeSymbol> found = Optional.empty();
  private boolean sought;

  private JavaType(
      String name,
      List<JavaType> arguments,
      int arrayDepth,
      Supplier<Optional<TypeSymbol>> symbol,
      @Nullable OutlinedTypes outlines) {
    this.outlines = outlines;
    this.name = name;
    this.arguments = List.copyOf(arguments);
    this.arrayDepth = arrayDepth;
    this.symbol = symbol;
  }

  /** Returns a library type without arguments. */
  public static JavaType library(String qualifiedName) {
    return new JavaType(qualifiedName, List.of(), 0, Optional::empty, null);
  }

  /** Returns the type that {@code symbol} declares, without arguments. */
  public static JavaType of(TypeSymbol symbol) {
    return symbol.isOutline()
        ? symbol.project().outside(symbol.qualifiedName())
        : new JavaType(symbol.qualifiedName(), List.of(), 0, () -> Optional.of(symbol), null);
  }

  /** Returns the type of this name, whose declaration, if there is one, {@code symbol} finds. */
  static JavaType named(
      String qualifiedName, Supplier<Optional<TypeSymbol>> symbol, OutlinedTypes outlines) {
    return new JavaType(qualifiedName, List.of(), 0, symbol, outlines);
  }

  /** Returns this type with other type arguments. */
  public JavaType withArguments(List<JavaType> others) {
    return new JavaType(name, others, arrayDepth, symbol, outlines);
  }

  /** Returns this type with so many array dimensions. */
  public JavaType withArrayDepth(int depth) {
    return depth == arrayDepth ? this : new JavaType(name, arguments, depth, symbol, outlines);
  }

  /** Returns the qualified name if it could be resolved, else the name as written. */
  public String name() {
    return name;
  }

  /** Returns the type arguments. */
  public List<JavaType> arguments() {
    return arguments;
  }

  /** Returns the number of array dimensions. */
  public int arrayDepth() {
    return arrayDepth;
  }

  /** Returns its declaration if it is declared in the analysed tree, which may parse a file. */
  public Optional<TypeSymbol> symbol() {
    if (!sought) {
      found = symbol.get();
      sought = true;
    }
    return found;
  }

  /** Returns its {@link #symbol}, or else its outline from a jar or from generated code. */
  public Optional<TypeSymbol> declaration() {
    return symbol().or(() -> outline(Outlines.Origin.JAR)).or(this::generated);
  }

  /** Returns its outline, if the build generates it and it is not among the sources. */
  public Optional<TypeSymbol> generated() {
    return symbol().isPresent() ? Optional.empty() : outline(Outlines.Origin.GENERATED);
  }

  private Optional<TypeSymbol> outline(Outlines.Origin origin) {
    return outlines == null ? Optional.empty() : outlines.find(origin, name);
  }

  /** Returns whether this is the type called {@code qualifiedName}, and not an array of it. */
  public boolean is(String qualifiedName) {
    return arrayDepth == 0 && name.equals(qualifiedName);
  }

  /** Returns whether the name is not resolved, and is written like a type variable. */
  public boolean isVariable() {
    return name.indexOf('.') < 0
        && name.chars().noneMatch(Character::isLowerCase)
        && symbol().isEmpty();
  }

  /** Returns whether it says nothing of its object, as a type variable or {@code Object}. */
  public boolean isVague() {
    return arrayDepth == 0 && (isVariable() || is("java.lang.Object"));
  }

  /** Returns the last part of the name. */
  public String simpleName() {
    return Words.afterLastDot(name);
  }

  /** Returns the type of an element of this array or of the first type argument. */
  public Optional<JavaType> elementType() {
    if (arrayDepth > 0) {
      return Optional.of(withArrayDepth(arrayDepth - 1));
    }
    return arguments.isEmpty() ? Optional.empty() : Optional.of(arguments.get(0));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof JavaType type
        && name.equals(type.name)
        && arrayDepth == type.arrayDepth
        && arguments.equals(type.arguments);
  }

  @Override
  public int hashCode() {
    return arguments.isEmpty() ? name.hashCode() : 31 * name.hashCode() + arguments.hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
