package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.ConcurrentTransaction.Threads;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Methods that a framework calls again and again, and which of them it calls on several threads at
 * once.
 *
 * <p>Sources: the specifications of Jakarta Servlet ("one instance per servlet declaration",
 * concurrent requests) and Jakarta REST, the references of Spring MVC, Micronaut and gRPC; {@code
 * KafkaListener.concurrency} of Spring for Apache Kafka.
 */
public final class Handlers {

  private static final String LISTENER = "org.springframework.kafka.annotation.KafkaListener";
  private static final String STREAM_OBSERVER = "io.grpc.stub.StreamObserver";

  private static final Set<String> REQUESTS = ApiTables.types("request-annotations");

  private static final Set<String> SERVLET_METHODS =
      Set.of("doGet", "doPost", "doPut", "doDelete", "doPatch", "service");

  private static final Set<String> SERVLET_COMMANDS =
      Set.of("doPost", "doPut", "doDelete", "doPatch");

  /** What the handler of a route gets to answer with, where routes are set up in code. */
  private static final Set<String> EXCHANGES =
      Set.of(
          "com.sun.net.httpserver.HttpExchange",
          "io.undertow.server.HttpServerExchange",
          "io.vertx.ext.web.RoutingContext",
          "io.javalin.http.Context");

  private static final Set<String> ANSWERS = ApiTables.names("answering-methods");
  private static final Set<String> SOAP = Set.of("PayloadRoot", "SoapAction", "WebService");

  private static final Set<String> QUERIES = Set.of("RequestMapping", "GetMapping", "GET", "Get");

  private Handlers() {}

  /** Returns whether this is the name of an annotation that this class asks for. */
  public static boolean isKnown(String qualifiedName) {
    return REQUESTS.contains(qualifiedName) || RecurringMethods.isKnown(qualifiedName);
  }

  /** Returns whether a framework calls {@code method} again and again. */
  public static boolean isOne(MethodSymbol method) {
    List<Annotation> annotations = method.declaration().annotations();
    return Annotated.find(annotations, REQUESTS, method.owner()).isPresent()
        || RecurringMethods.contains(method);
  }

  /** Returns what the threads are that call {@code method} at the same time, if they do. */
  public static Optional<Threads> threads(MethodSymbol method) {
    if (answersRequests(method)) {
      return Optional.of(Threads.REQUESTS);
    }
    return Annotated.find(method.declaration().annotations(), Set.of(LISTENER), method.owner())
        .flatMap(listener -> listener.member("concurrency"))
        .flatMap(concurrency -> ConstantTexts.of(concurrency, method.owner()))
        .filter(concurrency -> Numerals.exceeds(concurrency, 1))
        .map(concurrency -> Threads.LISTENERS);
  }

  /**
   * Returns whether {@code method} answers requests to change something, whose caller relies on it.
   */
  public static boolean answersCommands(MethodSymbol method) {
    Method declared = method.declaration();
    if (SERVLET_COMMANDS.contains(declared.name())) {
      return SingletonBeans.isServlet(method.owner());
    } else if (declared.parameters().stream()
        .anyMatch(each -> EXCHANGES.contains(method.owner().resolve(each.type()).name()))) {
      // A filter gets the exchange too, but passes it on.
      return !Collections.disjoint(CalledNames.in(declared), ANSWERS);
    } else if (answersSoap(method) || implementsUnseenCommand(method)) {
      return true;
    }
    // An interface, often a generated one, can carry the mapping of the method that implements it.
    return method
        .owner()
        .methods(method.declaration().name(), method.declaration().parameters().size())
        .stream()
        .flatMap(each ->
            Annotated.find(each.declaration().annotations(), REQUESTS, each.owner()).stream())
        .anyMatch(mapping -> !QUERIES.contains(mapping.simpleName()));
  }

  /**
   * The mappings of a controller are often on an interface that the build generates from an API
   * description. Only the name of a method then tells a query from a command.
   */
  private static boolean implementsUnseenCommand(MethodSymbol method) {
    TypeSymbol owner = method.owner();
    Method declared = method.declaration();
    return declared.hasAnnotation("Override")
        && Annotated.find(declared.annotations(), REQUESTS, owner).isEmpty()
        && owner.methods(declared.name(), declared.parameters().size()).size() == 1
        && !Guess.QUERY_ENDPOINT.matches(declared.name())
        && ((owner.declaration().annotations().stream()
                    .anyMatch(
                        it -> Set.of("Controller", "RestController").contains(it.simpleName()))
                && Set.of("ResponseEntity", "HttpResponse", "Mono")
                    .contains(declared.returnType().simpleName()))
            || owner.superTypes().stream()
                .anyMatch(it -> it.symbol().isEmpty() && it.name().endsWith("ApiDelegate")));
  }

  /** An endpoint of Spring WS, or the implementation of a JAX-WS or JAX-RPC port. */
  private static boolean answersSoap(MethodSymbol method) {
    Method declared = method.declaration();
    return method.owner().methods(declared.name(), declared.parameters().size()).stream()
        .anyMatch(each ->
            each.owner().superTypes().stream().anyMatch(type -> type.is("java.rmi.Remote"))
                || Stream.of(
                        each.declaration().annotations(), each.owner().declaration().annotations())
                    .flatMap(List::stream)
                    .anyMatch(annotation -> SOAP.contains(annotation.simpleName())));
  }

  private static boolean answersRequests(MethodSymbol method) {
    return Annotated.find(method.declaration().annotations(), REQUESTS, method.owner()).isPresent()
        || (SERVLET_METHODS.contains(method.declaration().name())
            && SingletonBeans.isServlet(method.owner()))
        || (SingletonBeans.isGrpcService(method.owner())
            && answersTo(method.declaration(), method.owner()));
  }

  /** The last parameter of a method of a gRPC service is what takes its answers. */
  private static boolean answersTo(Method method, TypeSymbol owner) {
    List<Variable> parameters = method.parameters();
    return !parameters.isEmpty()
        && owner
            .resolve(parameters.get(parameters.size() - 1).type())
            .name()
            .equals(STREAM_OBSERVER);
  }
}
