package dev.eoslint.analyzer.dialect.handler;

import dev.eoslint.analyzer.engine.entry.Worklist;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the code that seems to be called with records. */
final class Handlers {

  private Handlers() {}

  /**
   * Returns the handlers in {@code methods}, callers before callees.
   *
   * @param processed whether a known pipeline runs the method at a site
   */
  static List<Handler> in(List<MethodSymbol> methods, Predicate<Site> processed) {
    Set<MethodSymbol> assisting = assisting(methods, processed);
    List<MethodSymbol> candidates =
        methods.stream().filter(method -> !assisting.contains(method) && !isDead(method)).toList();
    List<Handler> found = new ArrayList<>();
    Worklist callersFirst =
        new Worklist(
            candidates.stream()
                .filter(method -> handles(method) || !Functions.in(method, Set.of()).isEmpty())
                .toList());
    for (Optional<MethodSymbol> next = callersFirst.next();
        next.isPresent();
        next = callersFirst.next()) {
      next.filter(Handlers::handles).map(Handler::of).ifPresent(found::add);
      found.addAll(Functions.in(next.get(), Set.of()));
      callersFirst.remove(next.get());
    }
    return found;
  }

  /** Returns the methods of {@code type} that are written in the sources and have a body. */
  static Stream<MethodSymbol> methodsOf(TypeSymbol type) {
    return type.declaredMethods(method -> !method.isGenerated() && method.body().isPresent());
  }

  /**
   * Returns the functions that callers pass to a method such as {@code subscribe(topic, action)},
   * whose own handler calls {@code action}.
   */
  static Stream<Handler> passedTo(Handler wrapper, Predicate<SourceFile> among) {
    MethodSymbol method = wrapper.method();
    boolean runsParameter =
        wrapper.function().stream()
            .flatMap(function -> Syntax.partsOf(function).stream())
            .flatMap(part -> method.part(part).local().stream())
            .anyMatch(local ->
                local.parameterOf().equals(Optional.of(method))
                    && Guess.CALLBACK_PARAMETER.matches(local.declaration().type().simpleName()));
    if (!runsParameter) {
      return Stream.empty();
    }
    JavaProject project = method.owner().project();
    return method.owner().lineage().stream()
        .flatMap(type -> project.filesReferringTo(type, among).stream())
        .distinct()
        .filter(file ->
            !file.test() && project.frontend().usesOneOf(file, Set.of(method.declaration().name())))
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(Handlers::methodsOf)
        .flatMap(caller -> Functions.in(caller, Set.of(method)).stream());
  }

  /** A method that returns a value maps or tests a record, and its caller does the work. */
  private static boolean handles(MethodSymbol method) {
    Method declared = method.declaration();
    return isDeclaredHandler(method)
        || ((HandlerTypes.takesRecords(declared.parameters()) || takesEnvelope(method))
            && !declared.isConstructor()
            && !runsWorkOfCaller(method)
            && LibraryName.HANDLER_RESULT_TYPE.matches(declared.returnType().simpleName()));
  }

  /** Returns whether a method takes its work as an interface of its own class, as an inbox does. */
  private static boolean runsWorkOfCaller(MethodSymbol method) {
    return method
        .parameterTypes()
        .flatMap(type -> type.symbol().stream())
        .anyMatch(type -> type.isInterface() && type.outer().equals(Optional.of(method.owner())));
  }

  /** Some libraries send the same type that they deliver, so the method's name must fit too. */
  private static boolean takesEnvelope(MethodSymbol method) {
    return isCallback(method.declaration())
        && method.declaration().parameters().stream()
            .anyMatch(each -> HandlerTypes.isEnvelope(method.owner().resolve(each.type())));
  }

  private static boolean isDeclaredHandler(MethodSymbol method) {
    return (isCallback(method.declaration())
            && method
                .owner()
                .allSuperTypes()
                .anyMatch(type -> HandlerTypes.isHandler(type, method.owner())))
        || annotations(method).anyMatch(type -> HandlerTypes.isHandler(type, method.owner()));
  }

  /** Returns whether this can be the method by which a handler type gets records. */
  static boolean isCallback(Method method) {
    boolean overrides = method.hasAnnotation("Override");
    return method.body().isPresent()
        && !method.parameters().isEmpty()
        && (overrides ? Guess.HANDLING_OVERRIDE : Guess.HANDLING_METHOD).matches(method.name())
        && !HandlerTypes.assists(method.name())
        && !Guess.LIFE_CYCLE_CALLBACK.matches(method.name());
  }

  /**
   * Returns the error handlers, interceptors, serializers and inactive listeners, and the methods
   * that they pass their records to.
   */
  private static Set<MethodSymbol> assisting(
      List<MethodSymbol> methods, Predicate<Site> processed) {
    Set<MethodSymbol> found = new HashSet<>();
    List<MethodSymbol> open =
        methods.stream().filter(it -> !processed.test(it.declaration().site())).toList();
    List<MethodSymbol> added = open.stream().filter(Handlers::assists).toList();
    while (found.addAll(added)) {
      List<MethodSymbol> callers = added;
      added =
          open.stream()
              .filter(method -> HandlerTypes.takesRecords(method.declaration().parameters()))
              .filter(method -> callers.stream().anyMatch(caller -> caller.mayCall(method)))
              .filter(method -> !isDeclaredHandler(method))
              .toList();
    }
    return found;
  }

  private static boolean assists(MethodSymbol method) {
    Method declared = method.declaration();
    boolean takesRecords = HandlerTypes.takesRecords(declared.parameters());
    return HandlerTypes.takesFailure(declared.parameters())
        || annotations(method)
            .filter(HandlerTypes::isModeled)
            .anyMatch(type -> LibraryName.MODELED_LISTENER_ANNOTATION.matches(type.simpleName()))
        || isAssistant(method.owner().resolve(declared.returnType()))
        || (!isDeclaredHandler(method)
            && (method.owner().allSuperTypes().anyMatch(Handlers::isAssistant)
                || (takesRecords && HandlerTypes.assists(declared.name()))));
  }

  private static boolean isAssistant(JavaType type) {
    return (HandlerTypes.isModeled(type) || HandlerTypes.isOfKafkaLibrary(type))
        && (HandlerTypes.assists(type.simpleName().replaceAll("Rebalance|Producer", ""))
            || type.name().startsWith("org.apache.kafka.connect."));
  }

  private static boolean isDead(MethodSymbol method) {
    return method.declaration().isPrivateHelper() && method.calls().findAny().isEmpty();
  }

  private static Stream<JavaType> annotations(MethodSymbol method) {
    return method.declaration().annotations().stream()
        .flatMap(annotation -> method.owner().resolveName(annotation.name()).stream());
  }
}
