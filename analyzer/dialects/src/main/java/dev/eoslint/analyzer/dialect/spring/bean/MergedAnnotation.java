package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An annotation with the attributes that composed annotations override.
 *
 * @param site the annotation on the method or class
 */
public record MergedAnnotation(Site site, Map<String, AnnotationValue> attributes) {

  public Optional<AnnotationValue> member(String name) {
    return Optional.ofNullable(attributes.get(name));
  }

  /**
   * Returns the elements of the array attributes {@code names}, which are aliases of each other.
   */
  public List<AnnotationValue> elements(String... names) {
    return Stream.of(names)
        .flatMap(name -> member(name).stream())
        .flatMap(value -> value.elements().stream())
        .toList();
  }

  /** Returns the classes that attributes name, by a literal or in a string. */
  public Stream<String> classNames(String... names) {
    return elements(names).stream().flatMap(value -> value.className().or(value::text).stream());
  }

  /** Returns the same by the names that the table of exceptions knows them by. */
  public List<String> exceptions(String... names) {
    return classNames(names).map(Exceptions::nameOf).toList();
  }
}
