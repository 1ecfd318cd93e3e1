package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds function beans by name: bean methods, and components that implement a function. */
record FunctionBeans(SpringBeans beans) {
  private static final Set<String> METHODS = Set.of("accept", "apply", "get");
  private static final Set<String> STEREOTYPES =
      Set.of("Component", "Service", "Configuration", "Named");

  /** Returns the functions of this name. Conditions, such as profiles, allow more than one. */
  List<FunctionBean> named(String name) {
    List<FunctionBean> factories =
        beans.named(name).stream()
            .flatMap(bean ->
                signatureOf(bean.type())
                    .map(type -> new FunctionBean(bean.method(), true, type))
                    .stream())
            .toList();
    return factories.isEmpty() ? component(name).stream().toList() : factories;
  }

  private Optional<FunctionBean> component(String name) {
    return beans.typesMentioning("function").stream()
        .filter(type -> beanName(type).filter(name::equals).isPresent())
        .flatMap(type ->
            signatureOf(JavaType.of(type))
                .flatMap(signature ->
                    functionMethod(type, signature)
                        .map(method -> new FunctionBean(method, false, signature)))
                .stream())
        .findFirst();
  }

  private static Optional<String> beanName(TypeSymbol type) {
    String simple = type.declaration().name();
    return type.declaration().annotations().stream()
        .filter(annotation -> STEREOTYPES.contains(annotation.simpleName()))
        .findFirst()
        .map(stereotype ->
            AnnotationValue.of(stereotype, "value", type)
                .flatMap(AnnotationValue::text)
                .orElseGet(() -> BeanProperties.beanNameOf(simple)));
  }

  private static Optional<JavaType> signatureOf(JavaType type) {
    return Stream.concat(
            Stream.of(type),
            type.symbol().stream()
                .flatMap(own -> own.lineage().stream())
                .flatMap(each -> each.superTypes().stream()))
        .filter(FunctionBean::isFunctional)
        .findFirst();
  }

  private static Optional<MethodSymbol> functionMethod(TypeSymbol type, JavaType signature) {
    return type.declaredMethods(method ->
            METHODS.contains(method.name()) && method.accepts(FunctionBean.arity(signature)))
        .findFirst();
  }
}
