package dev.eoslint.analyzer.ir;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the members of annotations as they are written, without resolving constants. */
public final class AnnotationMembers {

  private AnnotationMembers() {}

  public static boolean isTrue(Annotation annotation, String member) {
    return strings(annotation, member).contains("true");
  }

  /** Returns the literals of the members; a constant is given by its simple name. */
  public static List<String> strings(Annotation annotation, String... members) {
    return elements(annotation, members).flatMap(value -> value.spelling().stream()).toList();
  }

  /** Returns the annotations that the members hold. */
  public static List<Annotation> nested(Annotation annotation, String... members) {
    return elements(annotation, members)
        .filter(Expression.Creation.class::isInstance)
        .map(creation -> annotation((Expression.Creation) creation))
        .toList();
  }

  /** Returns the values of the members, with each element of an array by itself. */
  public static Stream<Expression> elements(Annotation annotation, String... members) {
    return Stream.of(members)
        .flatMap(member -> annotation.member(member).stream())
        .flatMap(value ->
            value instanceof Expression.ArrayCreation array
                ? array.elements().stream()
                : Stream.of(value));
  }

  /** The front end represents a nested annotation as a creation with assignments as arguments. */
  public static Annotation annotation(Expression.Creation creation) {
    Map<String, Expression> members = new LinkedHashMap<>();
    for (Expression argument : creation.arguments()) {
      if (argument instanceof Expression.Assignment member
          && member.target() instanceof Expression.Name name) {
        members.put(name.identifier(), member.value());
      }
    }
    return new Annotation(creation.site(), creation.type().name(), members);
  }
}
