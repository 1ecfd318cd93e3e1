package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the methods that get a listener's records after its last retry topic. Their containers come
 * from the listener's factory.
 *
 * <p>Source: {@code RetryableTopicAnnotationProcessor} and {@code RetryTopicConfigurer}.
 */
record DeadLetterHandlers(SpringBeans beans) {
  private static final String ANNOTATION = SpringTypes.KAFKA + "annotation.DltHandler";

  List<Listener> of(Listener listener) {
    return listener
        .retryableTopic()
        .map(retries -> annotated(listener, retries))
        .orElseGet(() -> configured(listener))
        .toList();
  }

  /**
   * Returns the dead-letter topic of {@code topic}. The suffix of a configuration bean is not read.
   */
  static Value topicOf(Listener handler, Value topic) {
    Site site = handler.annotation().site();
    return handler
        .retryableTopic()
        .flatMap(retries ->
            retries.member("dltTopicSuffix").map(AnnotationValue::text).orElse(Optional.of("-dlt")))
        .filter(suffix -> !suffix.contains("{"))
        .flatMap(suffix -> topic.text().map(name -> Value.known(name + suffix, site)))
        .orElseGet(() -> Value.unknown(site));
  }

  private static Stream<Listener> annotated(Listener listener, MergedAnnotation retries) {
    if (retries
        .member("dltStrategy")
        .filter(it -> ConstantNames.of(it.expression()).equals("NO_DLT"))
        .isPresent()) {
      return Stream.empty();
    }
    return MergedAnnotations.methodsOf(listener.bean()).stream()
        .flatMap(method ->
            MergedAnnotations.on(method, ANNOTATION).stream()
                .map(mark -> handler(listener.bean(), method, mark.site(), listener)));
  }

  private Stream<Listener> configured(Listener listener) {
    return beans.endingWith(".RetryTopicConfiguration").stream()
        .map(SpringBeans.Bean::method)
        .filter(maker -> !CalledNames.in(maker.declaration()).contains("doNotConfigureDlt"))
        .flatMap(maker ->
            maker
                .find(Expression.Call.class)
                .filter(call -> call.name().equals("dltHandlerMethod"))
                .flatMap(call -> named(call.arguments(), maker, listener)));
  }

  /** The bean and its method are given directly, or in an {@code EndpointHandlerMethod}. */
  private Stream<Listener> named(
      List<Expression> arguments, MethodSymbol maker, Listener listener) {
    if (arguments.size() != 2) {
      return arguments.stream().flatMap(wrapper -> named(wrapper.arguments(), maker, listener));
    }
    return new AnnotationValue(arguments.get(1), maker.owner())
        .text().stream()
            .flatMap(name ->
                beans.typesMentioning(name).stream()
                    .filter(type -> isMeant(type, arguments.get(0), maker))
                    .flatMap(type ->
                        MergedAnnotations.methodsOf(type).stream()
                            .filter(method -> method.declaration().name().equals(name))
                            .map(method ->
                                handler(type, method, method.declaration().nameSite(), listener))));
  }

  /** A bean is given by its name, by its class, or as a parameter or field. */
  private boolean isMeant(TypeSymbol type, Expression bean, MethodSymbol maker) {
    AnnotationValue written = new AnnotationValue(bean, maker.owner());
    return written
            .text()
            .filter(name ->
                SpringBeans.nameOf(type).equals(name)
                    || beans.named(name).stream()
                        .anyMatch(each -> each.type().is(type.qualifiedName())))
            .isPresent()
        || written.className().filter(type.qualifiedName()::equals).isPresent()
        || maker
            .part(bean)
            .variable()
            .filter(each -> each.type().is(type.qualifiedName()))
            .isPresent();
  }

  private static Listener handler(
      TypeSymbol bean, MethodSymbol method, Site entry, Listener retried) {
    return new Listener(
        bean,
        method,
        new MergedAnnotation(entry, retried.annotation().attributes()),
        Optional.of(retried));
  }
}
