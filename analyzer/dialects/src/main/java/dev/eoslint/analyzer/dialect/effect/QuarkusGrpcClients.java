package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The interfaces that the generator of Quarkus writes for services of gRPC. They are called as the
 * services are, so that only the annotation of the fields that get their clients tells them.
 *
 * <p>Source: <a href="https://quarkus.io/guides/grpc-service-consumption">Consuming a gRPC
 * service</a> in the guides of Quarkus.
 */
final class QuarkusGrpcClients {

  private static final String ANNOTATION = "io.quarkus.grpc.GrpcClient";

  private final Deferred<Set<String>> interfaces;

  QuarkusGrpcClients(JavaProject project) {
    this.interfaces = new Deferred<>(() -> read(project));
  }

  /** Returns whether {@code type} is such an interface, out of view as generated code is. */
  boolean areOf(JavaType type) {
    return type.symbol().isEmpty() && interfaces.get().contains(type.name());
  }

  private static Set<String> read(JavaProject project) {
    return project
        .typesMentioning("GrpcClient")
        .flatMap(QuarkusGrpcClients::interfacesIn)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> interfacesIn(TypeSymbol type) {
    return type.declaration().fields().stream()
        .filter(field -> type.annotationTypes(field.annotations()).anyMatch(ANNOTATION::equals))
        .map(field -> type.resolve(field.type()))
        .filter(fieldType -> fieldType.symbol().isEmpty() && isService(fieldType))
        .map(JavaType::name);
  }

  /** Stubs and channels can be injected too; they are known by other means. */
  private static boolean isService(JavaType type) {
    return type.name().contains(".")
        && !type.simpleName().endsWith("Stub")
        && !type.name().startsWith("io.grpc.");
  }
}
