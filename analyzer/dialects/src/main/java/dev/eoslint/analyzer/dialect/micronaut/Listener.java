package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A method that Micronaut calls with records. Each has a consumer of its own.
 *
 * <p>Source: {@code KafkaConsumerProcessor.process}.
 *
 * @param bean the class whose object it is called on
 * @param annotation its {@code @KafkaListener}
 * @param topics its {@code @Topic} annotations
 */
record Listener(MethodSymbol method, TypeSymbol bean, Members annotation, List<Members> topics) {

  static final String AUTO = "AUTO";
  static final String DISABLED = "DISABLED";
  static final String SEND_TO_TRANSACTION = "SEND_TO_TRANSACTION";

  /** Returns the listeners of {@code bean}. */
  static List<Listener> of(TypeSymbol bean) {
    Set<String> signatures = new HashSet<>();
    List<Listener> listeners = new ArrayList<>();
    for (TypeSymbol type : bean.lineage()) {
      for (Method declared : type.declaration().methods()) {
        MethodSymbol method = new MethodSymbol(type, declared);
        List<Members> topics = topics(method, bean);
        if (!topics.isEmpty()
            && declared.body().isPresent()
            && signatures.add(signature(declared))) {
          Members.of(MicronautTypes.LISTENER, method, bean)
              .ifPresent(
                  annotation -> listeners.add(new Listener(method, bean, annotation, topics)));
        }
      }
    }
    return listeners;
  }

  private static String signature(Method method) {
    return method.name()
        + method.parameters().stream().map(parameter -> parameter.type().simpleName()).toList();
  }

  /** A {@code @Topic} on the class applies to its public methods. */
  private static List<Members> topics(MethodSymbol method, TypeSymbol bean) {
    Method declared = method.declaration();
    List<Members> own = topics(declared.annotations(), method.owner());
    boolean exposed =
        declared.modifiers().contains("public")
            && !declared.isConstructor()
            && !declared.isStatic()
            && !declared.isGenerated()
            && !declared.parameters().isEmpty()
            && !declared.hasAnnotation("Override");
    return own.isEmpty() && exposed ? topics(bean.declaration().annotations(), bean) : own;
  }

  private static List<Members> topics(List<Annotation> annotations, TypeSymbol scope) {
    return Annotated.all(annotations, MicronautTypes.TOPIC, scope).stream()
        .map(each -> new Members(List.of(new Members.Written(each, scope))))
        .toList();
  }

  /** Returns the place that stands for it: a class can have several listeners. */
  Site entry() {
    Site topic = topics.get(0).site();
    return method.declaration().site().contains(topic) ? topic : method.declaration().nameSite();
  }

  String offsetStrategy() {
    return annotation.constant("offsetStrategy").orElse(AUTO);
  }

  /** Returns the member, or the annotation that leaves it to its default. */
  Site siteOf(String member) {
    return annotation.get(member).map(AnnotationValue::site).orElseGet(annotation::site);
  }

  /** Returns the group id, which defaults to the name of the application. */
  Members.Text group(SpringEnvironment environment, Execution at) {
    String application = "micronaut.application.name";
    boolean named =
        environment.views().stream().anyMatch(view -> view.find(application).isPresent());
    return annotation
        .text(at, "groupId", "value")
        .orElseGet(() ->
            Members.Text.known(
                named || !environment.complete() ? "${" + application + "}" : bean.qualifiedName(),
                annotation.site()));
  }

  /** Returns what makes several threads call it. */
  Optional<Site> severalThreads(SpringEnvironment environment, Execution at) {
    return annotation
        .text(at, "threads", "threadsValue")
        .filter(threads -> threads.number(environment).orElse(1) > 1)
        .map(Members.Text::site);
  }

  /** Returns the {@code @SendTo} that publishes its result. */
  Optional<Members> sendTo() {
    return Members.of(MicronautTypes.SEND_TO, method, bean)
        .filter(any -> !method.declaration().returnType().name().equals("void"));
  }

  /** Returns whether its result and its offset are committed in one transaction. */
  boolean isTransactional(Execution at) {
    return offsetStrategy().equals(SEND_TO_TRANSACTION)
        && sendTo().isPresent()
        && annotation.text(at, "producerTransactionalId").isPresent();
  }

  boolean takesAcknowledgement() {
    return parameterTypes().anyMatch(type -> MicronautTypes.ACKNOWLEDGEMENTS.contains(type.name()));
  }

  /** Returns whether its code can seek or commit. */
  boolean controlsConsumer() {
    return parameterTypes()
            .anyMatch(type ->
                KafkaTypes.isConsumer(Optional.of(type)) || type.is(MicronautTypes.SEEK_OPERATIONS))
        || bean.superTypeNames().contains(MicronautTypes.CONSUMER_AWARE)
        || bean.superTypeNames().contains(MicronautTypes.SEEK_AWARE);
  }

  private Stream<JavaType> parameterTypes() {
    return method.parameterTypes();
  }
}
