package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Locale;
import java.util.Set;

/** Compares erased types, as a framework does that finds a method by reflection. */
final class ErasedTypes {
  private static final Set<String> FINAL =
      Set.of(
          "void", "string", "uuid", "boolean", "byte", "short", "int", "long", "float", "double");

  private ErasedTypes() {}

  static boolean isSame(JavaType one, JavaType other) {
    return one.isVariable()
        || other.isVariable()
        || (one.simpleName().equals(other.simpleName()) && one.arrayDepth() == other.arrayDepth());
  }

  static boolean isSubtype(JavaType type, JavaType parent) {
    return parent.is("java.lang.Object")
        || type.symbol().filter(own -> own.superTypeNames().contains(parent.name())).isPresent();
  }

  /** Returns false only if no value fits. The super types of a library's class are not known. */
  static boolean mayFit(JavaType value, JavaType target) {
    if (value.is("void") || target.is("void")) {
      return value.is(target.name());
    }
    return isSame(value, target)
        || unboxed(value).equals(unboxed(target))
        || isSubtype(value, target)
        || (target.symbol().isEmpty() && !FINAL.contains(unboxed(target)));
  }

  private static String unboxed(JavaType type) {
    return type.is("java.lang.Integer") ? "int" : type.simpleName().toLowerCase(Locale.ROOT);
  }
}
