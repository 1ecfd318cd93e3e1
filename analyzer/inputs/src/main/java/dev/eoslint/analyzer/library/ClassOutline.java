package dev.eoslint.analyzer.library;

import java.util.List;

/**
 * What a class declares, without its code. All names of types are qualified.
 *
 * @param parents its superclass, unless that is {@code Object}, and its interfaces
 */
public record ClassOutline(
    boolean isInterface,
    List<String> typeParameters,
    List<TypeUse> parents,
    List<Member> fields,
    List<Member> methods) {
  /** A type or type variable. A wildcard is given by its bound. */
  public record TypeUse(String name, List<TypeUse> arguments, int arrayDepth) {
    public static final TypeUse OBJECT = named("java.lang.Object");

    public static TypeUse named(String name) {
      return new TypeUse(name, List.of(), 0);
    }
  }

  /** A field, or a method with its return type. */
  public record Member(
      String name,
      TypeUse type,
      List<TypeUse> parameters,
      boolean variableArity,
      List<String> annotations) {}
}
