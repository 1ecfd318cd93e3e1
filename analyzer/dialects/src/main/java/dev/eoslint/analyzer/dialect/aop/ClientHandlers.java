package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the error handlers of HTTP clients that may let a failed request return normally. Each is
 * taken to apply to all clients of its kind.
 */
public record ClientHandlers(JavaProject project) {

  /** The setters that give a client a handler, and the types whose calls it then sees. */
  private record Kind(String client, Set<String> setters, LibraryName types) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind(
              "RestTemplate", Set.of("setErrorHandler", "errorHandler"), LibraryName.REST_TEMPLATE),
          new Kind("RestClient", Set.of("defaultStatusHandler"), LibraryName.REST_CLIENT),
          new Kind("WebClient", Set.of("defaultStatusHandler"), LibraryName.WEB_CLIENT));

  public List<Aspects.Aspect> find() {
    return KINDS.stream()
        .flatMap(kind ->
            project.filesContaining(kind.client()).stream()
                .filter(file -> !file.isInLibrary())
                .filter(file -> project.contentOf(file).contains("Handler("))
                .flatMap(file -> project.typesIn(file).stream())
                .flatMap(type -> setIn(type, kind)))
        .toList();
  }

  private static Stream<Aspects.Aspect> setIn(TypeSymbol type, Kind kind) {
    return type.find(Expression.Call.class)
        .filter(call -> kind.setters().contains(call.name()) && !call.arguments().isEmpty())
        .map(call -> call.arguments().get(call.arguments().size() - 1))
        .filter(handler -> !fails(handler, type))
        .map(handler ->
            new Aspects.Aspect(
                handler.site(),
                "the error handler of " + kind.client(),
                /* works= */ false,
                callee -> kind.types().matches(callee.types().get(0))));
  }

  private static boolean fails(Expression handler, TypeSymbol in) {
    if (handler instanceof Expression.Lambda lambda) {
      // The handler of a WebClient gets one argument and returns the exception, or an empty Mono.
      return lambda.parameters().size() == 1
          ? TreeWalk.find(Expression.class, lambda.body()).noneMatch(part -> part.isCallOf("empty"))
          : Syntax.alwaysThrows(lambda.body());
    } else if (handler instanceof Expression.Creation created) {
      return created
          .body()
          .map(in::inner)
          .or(() -> in.resolve(created.type()).symbol())
          .map(ClientHandlers::fails)
          .orElse(created.type().simpleName().equals("DefaultResponseErrorHandler"));
    }
    return false;
  }

  private static boolean fails(TypeSymbol handler) {
    return handler.lineage().stream()
        .flatMap(type -> type.declaration().methods().stream())
        .allMatch(method ->
            switch (method.name()) {
              case "handleError" -> method.body().filter(Syntax::alwaysThrows).isPresent();
              case "hasError" -> seesServerErrors(method);
              default -> true;
            });
  }

  private static boolean seesServerErrors(Method test) {
    Optional<Statement.Block> body = test.body();
    return body.stream()
        .flatMap(code -> TreeWalk.find(Expression.Call.class, code))
        .anyMatch(call -> Set.of("isError", "is5xxServerError", "hasError").contains(call.name()));
  }
}
