package dev.eoslint.analyzer.ir;

import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A method or constructor.
 *
 * @param site the whole declaration
 * @param nameSite the name
 * @param name the name; {@link #CONSTRUCTOR} for constructors
 * @param parameters the parameters in order
 * @param variableArity whether the last parameter takes any number of arguments
 * @param returnType the declared result; the type itself for constructors
 * @param body the body, absent for abstract methods
 * @param modifiers keywords such as {@code static} and {@code private}; {@link #GENERATED}
 * @param annotations annotations on the declaration
 */
public record Method(
    Site site,
    Site nameSite,
    String name,
    List<Variable> parameters,
    boolean variableArity,
    TypeName returnType,
    Optional<Statement.Block> body,
    Set<String> modifiers,
    List<Annotation> annotations) {

  /** The name of constructors. */
  public static final String CONSTRUCTOR = "<init>";

  /** The modifier of a method that the compiler or an annotation processor writes. */
  public static final String GENERATED = "<generated>";

  /** The modifier of a method with a syntax error. */
  public static final String UNREADABLE = "<unreadable>";

  /** The modifier of a method that has a {@code throws} clause. */
  public static final String THROWS = "throws";

  /** Returns the modifier that records one type of a {@code throws} clause. */
  public static String throwing(String type) {
    return THROWS + " " + type;
  }

  /** Returns the types of its {@code throws} clause, as they are written. */
  public List<String> thrown() {
    String prefix = throwing("");
    return modifiers.stream()
        .filter(modifier -> modifier.startsWith(prefix))
        .map(modifier -> modifier.substring(prefix.length()))
        .sorted()
        .toList();
  }

  /** Returns whether this is a constructor. */
  public boolean isConstructor() {
    return name.equals(CONSTRUCTOR);
  }

  /** Returns whether it is declared {@code static}. */
  public boolean isStatic() {
    return modifiers.contains("static");
  }

  /** Returns whether the launcher can start it, as a static or an instance method (JLS 12.1.4). */
  public boolean isMain() {
    return name.equals("main")
        && returnType.name().equals("void")
        && !modifiers.contains("private")
        && (parameters.isEmpty()
            || (parameters.size() == 1 && isStringArray(parameters.get(0).type())));
  }

  private static boolean isStringArray(TypeName type) {
    return type.simpleName().equals("String") && type.arrayDepth() == 1;
  }

  /** Returns whether the compiler or an annotation processor writes it. */
  public boolean isGenerated() {
    return modifiers.contains(GENERATED);
  }

  /** Returns whether it can be called with {@code count} arguments. */
  public boolean accepts(int count) {
    return variableArity ? count >= parameters.size() - 1 : count == parameters.size();
  }

  /** Returns whether a syntax error hides some of its statements. */
  public boolean isUnreadable() {
    return modifiers.contains(UNREADABLE);
  }

  public boolean hasAnnotation(String simpleName) {
    for (Annotation annotation : annotations) {
      if (annotation.simpleName().equals(simpleName)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether only a call in its own file can run it, and no framework. */
  public boolean isPrivateHelper() {
    return modifiers.contains("private") && !isConstructor() && annotations.isEmpty();
  }
}
