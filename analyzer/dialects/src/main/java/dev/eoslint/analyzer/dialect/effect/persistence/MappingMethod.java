package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A method that MapStruct implements, and what its annotations and those it inherits say.
 *
 * @param mapper the annotated type, which may have the method from a generic interface
 */
record MappingMethod(TypeSymbol mapper, MethodSymbol method) {
  private List<Variable> parameters() {
    return method.declaration().parameters();
  }

  JavaType typeOf(int parameter) {
    return TypeArguments.seenFrom(
        mapper, method.owner(), method.owner().resolve(parameters().get(parameter).type()));
  }

  String nameOf(int parameter) {
    return parameters().get(parameter).name();
  }

  /** Returns the position of the object that it fills, unless it creates one. */
  Optional<Integer> filled() {
    return IntStream.range(0, parameters().size())
        .boxed()
        .filter(index -> parameters().get(index).hasAnnotation("MappingTarget"))
        .findFirst();
  }

  /** Returns the positions of what it maps from. */
  List<Integer> sources() {
    return IntStream.range(0, parameters().size())
        .boxed()
        .filter(index ->
            Stream.of("MappingTarget", "Context", "TargetType")
                .noneMatch(parameters().get(index)::hasAnnotation))
        .toList();
  }

  Optional<JavaType> firstSource() {
    return sources().stream().findFirst().map(this::typeOf);
  }

  JavaType target() {
    return filled()
        .map(this::typeOf)
        .orElseGet(() -> TypeArguments.seenFrom(mapper, method.owner(), method.returnType()));
  }

  boolean is(String annotation) {
    return method.declaration().hasAnnotation(annotation);
  }

  /** Returns all methods of its mapper. */
  Stream<MappingMethod> siblings() {
    return mapper.allMethods().map(each -> new MappingMethod(mapper, each));
  }

  boolean ignoresByDefault() {
    return annotations().anyMatch(each -> AnnotationMembers.isTrue(each, "ignoreByDefault"));
  }

  Optional<Annotation> mappingOf(String property) {
    return Stream.concat(
            annotations(), inverse().filter(each -> AnnotationMembers.isTrue(each, "ignore")))
        .filter(mapping -> text(mapping, "target").filter(property::equals).isPresent())
        .findFirst();
  }

  /** Returns the properties that its mappings name, nested ones with their paths. */
  Stream<String> namedTargets() {
    return Stream.concat(
        annotations().flatMap(mapping -> text(mapping, "target").stream()),
        inverse().flatMap(mapping -> text(mapping, "source").stream()));
  }

  Optional<String> text(Annotation mapping, String member) {
    return ConstantTexts.in(mapping, method.owner(), member).stream().findFirst();
  }

  private Stream<Annotation> annotations() {
    return Stream.concat(
        own(),
        inherited(
            "InheritConfiguration",
            other -> other.target().equals(target()) && other.firstSource().equals(firstSource())));
  }

  private Stream<Annotation> inverse() {
    return inherited(
        "InheritInverseConfiguration",
        other ->
            other.firstSource().equals(Optional.of(target()))
                && firstSource().equals(Optional.of(other.target())));
  }

  private Stream<Annotation> inherited(String annotation, Predicate<MappingMethod> fits) {
    return method.declaration().annotations().stream()
        .filter(each -> each.simpleName().equals(annotation))
        .flatMap(each ->
            siblings()
                .filter(other ->
                    text(each, "name")
                        .map(other.method.declaration().name()::equals)
                        .orElseGet(() -> fits.test(other))))
        .flatMap(MappingMethod::own);
  }

  /** Mappings can stand in {@code @Mappings}, and on an annotation of the project. */
  private Stream<Annotation> own() {
    return method.declaration().annotations().stream()
        .flatMap(each ->
            method
                .owner()
                .resolveName(each.name())
                .flatMap(JavaType::symbol)
                .map(composed -> composed.declaration().annotations())
                .orElse(List.of(each))
                .stream())
        .flatMap(each ->
            Stream.concat(Stream.of(each), AnnotationMembers.nested(each, "value").stream()));
  }
}
