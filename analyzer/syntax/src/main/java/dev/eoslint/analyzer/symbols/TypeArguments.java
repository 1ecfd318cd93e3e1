package dev.eoslint.analyzer.symbols;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the type variables of a super type stand for in one of its subtypes. */
public final class TypeArguments {

  private TypeArguments() {}

  /**
   * Returns {@code written}, a type in the code of {@code declaring}, as {@code subtype} sees it.
   */
  public static JavaType seenFrom(TypeSymbol subtype, TypeSymbol declaring, JavaType written) {
    List<String> variables = declaring.declaration().typeParameters();
    return variables.isEmpty() || subtype.equals(declaring)
        ? written
        : substitute(written, variables, of(subtype, declaring));
  }

  /** Returns the same for an object of a parameterized type. A raw one leaves the variables. */
  public static JavaType seenFrom(JavaType object, TypeSymbol declaring, JavaType written) {
    return object
        .symbol()
        .map(type ->
            substitute(
                seenFrom(type, declaring, written),
                type.declaration().typeParameters(),
                object.arguments()))
        .orElse(written);
  }

  /** Returns the super types of a type that are not in the sources, with their arguments. */
  public static Stream<JavaType> unreadParentsOf(JavaType type) {
    return type.symbol().stream()
        .flatMap(own -> own.lineage().stream())
        .flatMap(owner ->
            owner.superTypes().stream()
                .filter(parent -> parent.symbol().isEmpty())
                .map(parent -> seenFrom(type, owner, parent)));
  }

  /** Returns whether an object of {@code subtype} can stand where {@code declared} is written. */
  public static boolean fit(TypeSymbol subtype, JavaType declared) {
    List<JavaType> given =
        declared.symbol().map(ancestor -> of(subtype, ancestor)).orElseGet(List::of);
    return given.size() != declared.arguments().size()
        || IntStream.range(0, given.size())
            .allMatch(index -> mayBe(given.get(index), declared.arguments().get(index)));
  }

  /** A wildcard is known by its bound alone, so related types count as one. */
  private static boolean mayBe(JavaType one, JavaType other) {
    return one.name().equals(other.name())
        || isOpen(one)
        || isOpen(other)
        || (one.symbol().isEmpty() && other.symbol().isEmpty() && !(isFinal(one) && isFinal(other)))
        || inherits(one, other)
        || inherits(other, one);
  }

  private static boolean isFinal(JavaType type) {
    return Set.of("java.lang.String", "java.lang.Long", "java.lang.Integer", "java.util.UUID")
        .contains(type.name());
  }

  /** The super types of a library's type are not known. */
  private static boolean inherits(JavaType type, JavaType ancestor) {
    return type.symbol()
        .filter(symbol ->
            symbol.superTypeNames().contains(ancestor.name())
                || (ancestor.symbol().isEmpty()
                    && symbol.allSuperTypes().anyMatch(parent -> parent.symbol().isEmpty())))
        .isPresent();
  }

  private static boolean isOpen(JavaType type) {
    return type.is("java.lang.Object") || (!type.name().contains(".") && type.symbol().isEmpty());
  }

  /** Returns the arguments that {@code subtype} gives to {@code ancestor}; none if it is raw. */
  private static List<JavaType> of(TypeSymbol subtype, TypeSymbol ancestor) {
    for (JavaType parent : subtype.superTypes()) {
      TypeSymbol declared = parent.symbol().orElse(null);
      if (ancestor.equals(declared)) {
        return parent.arguments();
      } else if (declared != null
          && declared.lineage().contains(ancestor)
          && !declared.lineage().contains(subtype)) {
        List<String> variables = declared.declaration().typeParameters();
        return of(declared, ancestor).stream()
            .map(argument -> substitute(argument, variables, parent.arguments()))
            .toList();
      }
    }
    return List.of();
  }

  private static JavaType substitute(JavaType type, List<String> variables, List<JavaType> values) {
    int index = variables.indexOf(type.name());
    return index >= 0 && index < values.size()
        ? values.get(index).withArrayDepth(type.arrayDepth() + values.get(index).arrayDepth())
        : type.withArguments(
            type.arguments().stream().map(each -> substitute(each, variables, values)).toList());
  }
}
