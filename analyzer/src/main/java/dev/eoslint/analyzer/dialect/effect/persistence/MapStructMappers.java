package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * MapStruct methods that create an entity. The generated code leaves a property unset if it is
 * ignored or no source has a property of its name.
 */
public record MapStructMappers(EntityMappings mappings) implements ThirdPartySemantics {

  private static final String MAPPER = "org.mapstruct.Mapper";

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(MAPPER);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return invocation
        .type()
        .flatMap(JavaType::symbol)
        .filter(MapStructMappers::isPlainMapper)
        .flatMap(
            mapper ->
                only(
                    mapper.methods(invocation.method(), invocation.arguments().size()), invocation))
        .flatMap(method -> entity(method, invocation).or(() -> entities(method, invocation)));
  }

  private static boolean isPlainMapper(TypeSymbol type) {
    return type.declaration()
            .annotation("Mapper")
            .flatMap(annotation -> type.resolveName(annotation.name()))
            .filter(annotation -> annotation.is(MAPPER))
            .isPresent()
        && type.declaration().methods().stream()
            .flatMap(method -> method.annotations().stream())
            .noneMatch(
                annotation -> LibraryName.MAPSTRUCT_CUSTOMIZATION.matches(annotation.simpleName()));
  }

  private static Optional<MethodSymbol> only(List<MethodSymbol> overloads, Invocation invocation) {
    Optional<String> given = invocation.argument(0).flatMap(new CallObjects(invocation)::typeOf);
    return overloads.stream()
        .filter(
            method ->
                overloads.size() == 1
                    || method.parameterTypes().findFirst().map(JavaType::name).equals(given))
        .findFirst();
  }

  /** A method for collections delegates to the method for their elements. */
  private Optional<AbstractValue> entities(MethodSymbol method, Invocation invocation) {
    Optional<JavaType> element = method.returnType().elementType();
    Optional<JavaType> source = method.parameterTypes().findFirst().flatMap(JavaType::elementType);
    return method
        .owner()
        .declaredMethods()
        .filter(
            each ->
                element.equals(Optional.of(each.returnType()))
                    && source.equals(each.parameterTypes().findFirst()))
        .findFirst()
        .flatMap(each -> entity(each, invocation))
        .map(entity -> invocation.state().reference(new Sequence(List.of(entity), false, element)));
  }

  private Optional<AbstractValue> entity(MethodSymbol method, Invocation invocation) {
    Optional<Site> site = Optional.of(invocation.site());
    boolean updatesArgument = method.parameterTypes().anyMatch(method.returnType()::equals);
    return method
        .returnType()
        .symbol()
        .filter(target -> !updatesArgument && mappings.isEntity(target))
        .map(target -> new Instance(target, fields(target, method, invocation), site))
        .map(invocation.state()::reference);
  }

  private static Map<String, AbstractValue> fields(
      TypeSymbol target, MethodSymbol method, Invocation invocation) {
    AbstractValue copied =
        AbstractValue.derivedFrom(Sources.ofAll(invocation.arguments(), invocation.state()));
    Map<String, AbstractValue> fields = new LinkedHashMap<>();
    for (TypeSymbol owner : target.lineage()) {
      for (Variable field : owner.declaration().fields()) {
        Optional<Annotation> mapping = mappingOf(field.name(), method);
        if (mapping
            .map(each -> AnnotationMembers.isTrue(each, "ignore"))
            .orElseGet(() -> !mayHaveSource(field.name(), method))) {
          field
              .initialiser()
              .ifPresent(value -> fields.put(field.name(), invocation.evaluate(value, owner)));
        } else {
          fields.put(
              field.name(), mapping.flatMap(it -> random(it, method.owner())).orElse(copied));
        }
      }
    }
    return fields;
  }

  private static Optional<Annotation> mappingOf(String property, MethodSymbol method) {
    return method.declaration().annotations().stream()
        .flatMap(
            annotation ->
                Stream.concat(
                    Stream.of(annotation), AnnotationMembers.nested(annotation, "value").stream()))
        .filter(mapping -> ConstantTexts.in(mapping, method.owner(), "target").contains(property))
        .findFirst();
  }

  private static Optional<AbstractValue> random(Annotation mapping, TypeSymbol scope) {
    return ConstantTexts.in(mapping, scope, "expression").stream()
        .filter(code -> code.contains("randomUUID()") && !code.contains("?"))
        .findFirst()
        .map(
            code ->
                AbstractValue.of(new Value.Random("UUID.randomUUID()", List.of(mapping.site()))));
  }

  private static boolean mayHaveSource(String property, MethodSymbol method) {

    return mappingOf(".", method).isPresent()
        || method.declaration().parameters().stream().anyMatch(each -> each.name().equals(property))
        || method.parameterTypes().anyMatch(source -> mayHave(property, source));
  }

  private static boolean mayHave(String property, JavaType source) {
    String getter = "get" + Character.toUpperCase(property.charAt(0)) + property.substring(1);
    return source
        .symbol()
        .map(type -> type.field(property).isPresent() || !type.methods(getter, 0).isEmpty())
        .orElseGet(
            () ->
                !(source.name().startsWith("java.")
                        || Character.isLowerCase(source.simpleName().charAt(0)))
                    || source.name().endsWith("Map"));
  }
}
