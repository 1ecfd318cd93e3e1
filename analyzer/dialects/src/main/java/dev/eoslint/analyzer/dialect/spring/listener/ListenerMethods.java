package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the listener methods of an application.
 *
 * <p>Source: {@code KafkaListenerAnnotationBeanPostProcessor} of Spring for Apache Kafka.
 */
final class ListenerMethods {

  private ListenerMethods() {}

  static List<Listener> find(SpringBeans beans) {
    Set<Listener> listeners = new LinkedHashSet<>();
    Set<TypeSymbol> seen = new HashSet<>();
    Deque<TypeSymbol> candidates = new ArrayDeque<>(beans.typesMentioning("KafkaListener"));
    while (!candidates.isEmpty()) {
      TypeSymbol type = candidates.removeFirst();
      if (!seen.add(type)) {
        continue;
      }
      TypeDeclaration declaration = type.declaration();
      if (declaration.kind() == TypeDeclaration.Kind.ANNOTATION) {
        candidates.addAll(beans.typesMentioning(declaration.name()));
        continue;
      }
      boolean isAbstract =
          declaration.kind() == TypeDeclaration.Kind.INTERFACE
              || declaration.modifiers().contains("abstract");
      List<TypeSymbol> subtypes = isAbstract ? type.project().subtypesOf(type).toList() : List.of();
      candidates.addAll(subtypes);
      if (subtypes.isEmpty()) {
        listeners.addAll(of(type));
      }
    }
    return List.copyOf(listeners);
  }

  private static List<Listener> of(TypeSymbol type) {
    List<Listener> listeners = new ArrayList<>();
    List<MethodSymbol> methods = MergedAnnotations.methodsOf(type);
    for (MethodSymbol method : methods) {
      MergedAnnotations.on(method, SpringTypes.LISTENER)
          .forEach(annotation -> listeners.add(new Listener(type, method, annotation)));
    }
    for (MergedAnnotation annotation : MergedAnnotations.on(type, SpringTypes.LISTENER)) {
      handlers(methods).forEach(handler -> listeners.add(new Listener(type, handler, annotation)));
    }
    return listeners;
  }

  /** A listener class with a single public method needs no {@code @KafkaHandler}. */
  private static List<MethodSymbol> handlers(List<MethodSymbol> methods) {
    List<MethodSymbol> annotated =
        methods.stream()
            .filter(method -> !MergedAnnotations.on(method, SpringTypes.HANDLER).isEmpty())
            .toList();
    List<MethodSymbol> exposed =
        methods.stream()
            .filter(method -> method.declaration().modifiers().contains("public"))
            .toList();
    return annotated.isEmpty() && exposed.size() == 1 ? exposed : annotated;
  }
}
