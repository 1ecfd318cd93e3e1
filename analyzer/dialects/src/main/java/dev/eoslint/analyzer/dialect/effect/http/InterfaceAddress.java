package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the part of an address that a client interface puts before the path of its method. */
final class InterfaceAddress {

  private static final String UNKNOWN = "{}";

  private InterfaceAddress() {}

  /** Returns that part, with braces for what is not known. */
  static String of(TypeSymbol client, MethodSymbol method) {
    String host =
        onType(client, "FeignClient", "url")
            .filter(url -> !url.isEmpty())
            .or(() -> onType(client, "FeignClient", "name", "value"))
            .map(name -> name.contains("://") || name.startsWith("$") ? name : "http://" + name)
            .or(() -> onType(client, "RegisterRestClient", "baseUri"))
            .orElse("");
    return Stream.of(
            Optional.of(host),
            onType(client, "FeignClient", "path"),
            onType(client, "RequestMapping", "value", "path"),
            onType(client, "HttpExchange", "value", "url"),
            onType(client, "Path", "value"),
            member(method.declaration().annotations(), method.owner(), "Path", "value"))
        .flatMap(Optional::stream)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("/"));
  }

  private static Optional<String> onType(TypeSymbol client, String name, String... members) {
    return client.lineage().stream()
        .flatMap(type -> member(type.declaration().annotations(), type, name, members).stream())
        .findFirst();
  }

  private static Optional<String> member(
      List<Annotation> annotations, TypeSymbol scope, String name, String... members) {
    return annotations.stream()
        .filter(annotation -> annotation.simpleName().equals(name))
        .flatMap(annotation -> AnnotationMembers.elements(annotation, members))
        .findFirst()
        .map(value -> ConstantTexts.of(value, scope).orElse(UNKNOWN));
  }
}
