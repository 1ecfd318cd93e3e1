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
    List<Type> parents,
    List<Member> fields,
    List<Member> methods) {
  /** A type or type variable. A wildcard is given by its bound. */
  public record Type(String name, List<Type> arguments, int arrayDepth) {
    public static final Type OBJECT = named("java.lang.Object");

    public static Type named(String name) {
      return new Type(name, List.of(), 0);
    }
  }

  /** A field, or a method with its return type. */
  public record Member(
      String name,
      Type type,
      List<Type> parameters,
      boolean variableArity,
      List<String> annotations) {}
}
