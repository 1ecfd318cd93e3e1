package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.jdk.ExternalValues;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Interfaces that the OWNER library implements from properties:
 * {@code @Key("tx.id") @DefaultValue("relay") String id()}. Each method is a variable, whose
 * default comes from the interface's files or else from its annotation.
 */
record SettingsInterfaces(Configurations configurations) implements LibrarySemantics {
  private static final String CONFIG = "org.aeonbits.owner.Config";

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return call.type()
        .flatMap(JavaType::symbol)
        .filter(type -> call.arguments().isEmpty() && type.isInterface())
        .filter(type -> type.superTypeNames().contains(CONFIG))
        .flatMap(type ->
            type.methods(call.method(), 0).stream()
                .findFirst()
                .flatMap(method -> valueOf(method, type)));
  }

  private Optional<AbstractValue> valueOf(MethodSymbol method, TypeSymbol type) {
    List<Annotation> annotations = method.declaration().annotations();
    String key =
        values("Key", annotations, method.owner())
            .findFirst()
            .flatMap(AnnotationValue::text)
            .orElse(method.declaration().name());
    return inFiles(key, type)
        .or(() ->
            values("DefaultValue", annotations, method.owner())
                .findFirst()
                .flatMap(written ->
                    written
                        .text()
                        // OWNER fills in ${other.key} at run time.
                        .filter(text -> !text.contains("${"))
                        .map(text -> AbstractValue.known(text, written.site()))))
        .map(fallback ->
            ExternalValues.withDefault(
                AbstractValue.of(configurations.variable(key, method.declaration().nameSite())),
                fallback));
  }

  /** Without {@code @Sources}, the file is named after the interface. */
  private Optional<AbstractValue> inFiles(String key, TypeSymbol type) {
    return Stream.concat(
            values("Sources", type.declaration().annotations(), type)
                .flatMap(source -> source.text().stream())
                .map(source -> source.substring(source.indexOf(':') + 1)),
            Stream.of(type.qualifiedName().replace('.', '/') + ".properties"))
        .flatMap(
            name -> configurations.properties(name, type.declaration().nameSite().file()).stream())
        .flatMap(file -> Optional.ofNullable(file.entries().get(key)).stream())
        .map(entry -> entry.value())
        .findFirst();
  }

  private static Stream<AnnotationValue> values(
      String name, List<Annotation> annotations, TypeSymbol scope) {
    return annotations.stream()
        .filter(annotation -> annotation.simpleName().equals(name))
        .flatMap(annotation -> AnnotationValue.in(annotation, scope, "value"));
  }
}
