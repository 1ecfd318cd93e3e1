package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Single properties of the application's files that a framework injects.
 *
 * <p>Source: {@code @Value} of Spring and of Micronaut; {@code @ConfigProperty} of MicroProfile
 * Config, which Quarkus uses.
 */
record InjectedProperties(Configurations configurations) {

  private static final Set<String> WITH_PLACEHOLDERS =
      Set.of(
          "org.springframework.beans.factory.annotation.Value",
          "io.micronaut.context.annotation.Value");

  private static final String BY_NAME = "org.eclipse.microprofile.config.inject.ConfigProperty";

  /** Returns what the annotations of a field or parameter ask for, if they ask for a property. */
  Optional<AbstractValue> value(
      List<Annotation> annotations, TypeSymbol owner, State state, Frame frame, Engine engine) {
    for (Annotation annotation : annotations) {
      String meaning = Annotations.means(annotation, owner);
      if (WITH_PLACEHOLDERS.contains(meaning)) {
        Optional<String> text = text(annotation, "value", owner, state, frame, engine);
        return Optional.of(resolved(text, annotation));
      } else if (meaning.equals(BY_NAME)) {
        Optional<String> name = text(annotation, "name", owner, state, frame, engine);
        Optional<String> otherwise = text(annotation, "defaultValue", owner, state, frame, engine);
        Optional<String> placeholder =
            name.map(each -> "${" + each + otherwise.map(":"::concat).orElse("") + "}");
        return Optional.of(
            placeholder
                .map(text -> new ConfigLookups(configurations).resolve(text, annotation.site()))
                .orElseGet(AbstractValue::opaque));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> text(
      Annotation annotation,
      String member,
      TypeSymbol owner,
      State state,
      Frame frame,
      Engine engine) {
    return annotation
        .member(member)
        .flatMap(written -> engine.evaluate(written, owner, state, frame).text());
  }

  private AbstractValue resolved(Optional<String> text, Annotation annotation) {
    return text.map(written ->
            AbstractValue.of(
                configurations.springEnvironment().resolve(written, annotation.site())))
        .orElseGet(AbstractValue::opaque);
  }
}
