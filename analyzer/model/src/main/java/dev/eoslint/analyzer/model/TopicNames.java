package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.stream.Stream;

/** The names that a topic can have. */
public final class TopicNames {

  private TopicNames() {}

  /** Returns the names that {@code topic} can be, empty when it is not known. */
  public static List<String> of(Value topic) {
    List<Value> alternatives =
        topic instanceof Value.OneOf oneOf ? oneOf.alternatives() : List.of(topic);
    return alternatives.stream().flatMap(each -> each.text().stream()).toList();
  }

  /**
   * Returns whether what is known of two topics allows that they are one. Two variables of the
   * environment are meant for different topics, or else they would be one variable.
   */
  public static boolean mayBeSame(Value one, Value other) {
    List<String> names = Stream.of(one, other).flatMap(topic -> of(topic).stream()).toList();
    return names.isEmpty()
        ? !(one.isConstantInProcess() && other.isConstantInProcess())
            && (fits(one, other.display()) || fits(other, one.display()))
        : names.stream().anyMatch(name -> fits(one, name) && fits(other, name));
  }

  /** Returns whether a name has the parts of a topic that are known, or is its default. */
  private static boolean fits(Value topic, String name) {
    if (topic instanceof Value.External variable
        && variable
            .defaultValue()
            .flatMap(Value::text)
            .filter(usual -> !usual.isEmpty())
            .isPresent()) {
      return fits(variable.defaultValue().get(), name);
    }
    List<Value> parts =
        topic instanceof Value.Composite composite ? composite.parts() : List.of(topic);
    return of(topic).isEmpty()
        ? parts.stream().flatMap(part -> part.text().stream()).allMatch(name::contains)
        : of(topic).contains(name);
  }
}
