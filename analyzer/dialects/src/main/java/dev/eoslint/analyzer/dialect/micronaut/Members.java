package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The members of one annotation, which a method can repeat to override those of its class.
 *
 * @param written where the annotation is written, the one that wins first; never empty
 */
record Members(List<Written> written) {

  /** An annotation and the type in which its names are resolved. */
  record Written(Annotation annotation, TypeSymbol scope) {}

  /**
   * Returns the annotation {@code type} of {@code method} and of {@code bean}, which has the
   * method.
   */
  static Optional<Members> of(String type, MethodSymbol method, TypeSymbol bean) {
    List<Written> found =
        Stream.concat(
                find(type, method.declaration().annotations(), method.owner()),
                bean.lineage().stream()
                    .flatMap(each -> find(type, each.declaration().annotations(), each)))
            .toList();
    return found.isEmpty() ? Optional.empty() : Optional.of(new Members(found));
  }

  static Optional<Members> of(String type, List<Annotation> annotations, TypeSymbol scope) {
    return find(type, annotations, scope).findFirst().map(only -> new Members(List.of(only)));
  }

  private static Stream<Written> find(String type, List<Annotation> annotations, TypeSymbol scope) {
    return Annotated.find(annotations, Set.of(type), scope).stream()
        .map(each -> new Written(each, scope));
  }

  /** Returns the members of the annotation that {@code value} is. */
  static Optional<Members> nested(AnnotationValue value) {
    return value.annotation().map(each -> new Members(List.of(new Written(each, value.scope()))));
  }

  Site site() {
    return written.get(0).annotation().site();
  }

  List<String> names() {
    return written.stream().flatMap(each -> each.annotation().members().keySet().stream()).toList();
  }

  /** Returns the member that is written under one of its names. */
  Optional<AnnotationValue> get(String... aliases) {
    return written.stream()
        .flatMap(each ->
            Stream.of(aliases)
                .flatMap(
                    name -> AnnotationValue.of(each.annotation(), name, each.scope()).stream()))
        .findFirst();
  }

  /** Returns the elements of an array, or the one value that stands for it. */
  Stream<AnnotationValue> elements(String member) {
    return get(member).stream().flatMap(value -> value.elements().stream());
  }

  /** Returns the text of a member, unless it is empty, which Micronaut takes for absent. */
  Optional<Text> text(Execution at, String... aliases) {
    return get(aliases).map(value -> Text.of(value, at)).filter(text -> !text.is(""));
  }

  boolean isTrue(String member, Execution at) {
    return text(at, member).filter(text -> text.is("true")).isPresent();
  }

  /** Returns the simple name of the constant that a member is set to. */
  Optional<String> constant(String member) {
    return get(member).map(AnnotationValue::expression).flatMap(Expression::lastName);
  }

  /**
   * A string or number in an annotation.
   *
   * @param written with its placeholders; empty if it is a constant that the sources do not show
   */
  record Text(Optional<String> written, Site site) {

    static Text of(AnnotationValue value, Execution at) {
      return new Text(value.text(at.state(), at.frame(), at.engine()), value.site());
    }

    static Text known(String text, Site site) {
      return new Text(Optional.of(text), site);
    }

    boolean is(String text) {
      return written.filter(text::equals).isPresent();
    }

    /** Returns its value in one environment. */
    Value in(SpringProperties view) {
      return written.map(text -> view.resolve(text, site)).orElseGet(() -> Value.unknown(site));
    }

    /** Returns its value in any environment. */
    Value in(SpringEnvironment environment) {
      return Value.oneOf(environment.views().stream().map(this::in).toList());
    }

    /** Returns the number that it is in every environment. */
    OptionalLong number(SpringEnvironment environment) {
      return in(environment)
          .text()
          .map(text -> text.replace("_", ""))
          .filter(Scalars::isNumber)
          .stream()
          .mapToLong(Long::parseLong)
          .findFirst();
    }
  }
}
