package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the project's own tasks, and the connectors that start them. */
record PlugIns(ModuleContext module) {
  static final String PACKAGE = "org.apache.kafka.connect";
  static final String SINK_TASK = PACKAGE + ".sink.SinkTask";
  static final String SOURCE_TASK = PACKAGE + ".source.SourceTask";
  static final List<String> CONNECTORS =
      List.of(PACKAGE + ".sink.SinkConnector", PACKAGE + ".source.SourceConnector");

  /**
   * A task.
   *
   * @param work its {@code put} or {@code poll}, which it may inherit
   * @param connectors the connectors whose {@code taskClass()} names it
   */
  record Task(TypeSymbol type, MethodSymbol work, List<TypeSymbol> connectors) {
    List<String> connectorNames() {
      return connectors.stream().map(TypeSymbol::qualifiedName).sorted().toList();
    }

    /** Tasks that share an inherited method are pipelines of their own. */
    Site entry() {
      return work.owner().equals(type)
          ? work.declaration().nameSite()
          : type.declaration().nameSite();
    }

    Flow.Origin origin() {
      String method = "." + work.declaration().name();
      return new Flow.Origin(
          Flow.Kind.CONNECTOR,
          Framework.KAFKA_CONNECT.displayName(),
          type.qualifiedName() + method,
          type.displayName() + method,
          work.declaration().site());
    }
  }

  /** Returns the subclasses of {@code base} in this unit that have code for {@code method}. */
  List<Task> tasks(String base, String method, int parameters) {
    List<TypeSymbol> types = subclassesOf(base).filter(this::isOwn).filter(this::canRun).toList();
    List<TypeSymbol> connectors =
        types.isEmpty() ? List.of() : CONNECTORS.stream().flatMap(this::subclassesOf).toList();
    return types.stream()
        .flatMap(type ->
            implementation(type, method, parameters, "Collection").stream()
                .map(work -> new Task(type, work, starting(type, connectors))))
        .toList();
  }

  /** Returns the method that Connect calls, and not an overload with another parameter. */
  static Optional<MethodSymbol> implementation(
      TypeSymbol type, String name, int parameters, String parameterType) {
    return type.methods(name, parameters).stream()
        .filter(method -> method.declaration().body().isPresent())
        .filter(method ->
            method.declaration().parameters().stream()
                .allMatch(each -> each.type().simpleName().equals(parameterType)))
        .findFirst();
  }

  private Stream<TypeSymbol> subclassesOf(String base) {
    return Annotated.typesMentioning(base, module.project()).stream()
        .filter(type -> type.superTypes().stream().anyMatch(parent -> parent.is(base)))
        .flatMap(type -> Stream.concat(Stream.of(type), module.project().subtypesOf(type)))
        .distinct();
  }

  private boolean isOwn(TypeSymbol type) {
    String path = type.file().path();
    return Site.libraryOf(path).isEmpty()
        && module.unit().members().contains(module.modules().owning(path));
  }

  /** An abstract class stands for the subclasses that others write, unless the project has some. */
  private boolean canRun(TypeSymbol type) {
    return !type.declaration().modifiers().contains("abstract")
        || module.project().subtypesOf(type).allMatch(type::equals);
  }

  private static List<TypeSymbol> starting(TypeSymbol task, List<TypeSymbol> connectors) {
    return connectors.stream()
        .filter(connector ->
            implementation(connector, "taskClass", 0, "")
                .filter(method -> names(method, task))
                .isPresent())
        .toList();
  }

  private static boolean names(MethodSymbol taskClass, TypeSymbol task) {
    return taskClass
        .find(Expression.ClassLiteral.class)
        .anyMatch(literal -> taskClass.owner().resolve(literal.type()).is(task.qualifiedName()));
  }
}
