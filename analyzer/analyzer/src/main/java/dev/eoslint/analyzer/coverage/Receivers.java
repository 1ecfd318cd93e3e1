package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the client that a call is made on. It adds to the resolver's types what Kafka's libraries
 * return, and what they give to a function.
 */
record Receivers(FileSyntax syntax) {
  private static final String STREAM = "org.apache.kafka.streams.kstream.KStream";

  /** Longer chains are not followed, and broken code can declare a variable with itself. */
  private static final int MOST_STEPS = 100;

  /** The methods of libraries that return a client, whatever their receiver is. */
  private static final Map<String, String> FACTORIES =
      Map.of(
          "createProducer", "org.apache.kafka.clients.producer.Producer",
          "createConsumer", "org.apache.kafka.clients.consumer.Consumer",
          "createOutbound", "reactor.kafka.sender.KafkaOutbound",
          "toStream", STREAM);

  /** The types that can have such methods. One from an import on demand has no package. */
  private static final Pattern OF_KAFKA =
      Pattern.compile("(org\\.apache|org\\.springframework|reactor)\\.kafka\\..*|\\w+");

  /** The methods whose result holds the same as their receiver. */
  private static final Set<String> VIEWS = Set.of("values", "stream", "iterator", "entrySet");

  /** The methods that give their function a client that is like their receiver. */
  private static final Set<String> TRANSACTIONS =
      Set.of("executeInTransaction", "withTransaction", "withTransactionAndAck");

  /**
   * Returns the type of the table that a call or method reference is made on. Where a class of the
   * project overrides the method, the endpoint is in that code.
   */
  Optional<String> listed(TypedExpression use, String method) {
    if (!CallStack.isOnSelf(use.expression())) {
      return use.receiver()
          .flatMap(this::typeOf)
          .filter(type -> type.symbol().filter(own -> overrides(own, method)).isEmpty())
          .flatMap(Receivers::listed);
    }
    boolean inherited =
        use.receiver().filter(it -> it.expression() instanceof Expression.Super).isPresent();
    return syntax.typesAround(use.expression().site()).stream()
        .takeWhile(type -> inherited || !overrides(type, method))
        .flatMap(type -> listedAbove(type).stream())
        .findFirst();
  }

  private static Optional<String> listed(JavaType type) {
    return nameInTable(type).or(() -> type.symbol().flatMap(Receivers::listedAbove));
  }

  /** Returns the name of a type of the table, unless the project declares it itself. */
  static Optional<String> nameInTable(JavaType type) {
    return Optional.of(type.name())
        .filter(name -> EndpointTable.hasType(name) && type.symbol().isEmpty());
  }

  /** Returns the type of the table that a type extends. */
  static Optional<String> listedAbove(TypeSymbol type) {
    return type.allSuperTypes().flatMap(above -> nameInTable(above).stream()).findFirst();
  }

  private static boolean overrides(TypeSymbol type, String method) {
    return type.allMethods()
        .map(MethodSymbol::declaration)
        .anyMatch(each -> each.name().equals(method) && each.body().isPresent());
  }

  Optional<JavaType> typeOf(TypedExpression code) {
    return typeOf(code, 0);
  }

  private Optional<JavaType> typeOf(TypedExpression code, int steps) {
    if (steps > MOST_STEPS) {
      return Optional.empty();
    } else if (code.expression() instanceof Expression.Call call) {
      return ofCall(code, call.name(), steps + 1);
    } else if (code.expression() instanceof Expression.Conditional choice) {
      return typeOf(code.part(choice.whenTrue()), steps + 1);
    }
    return code.local()
        .filter(local -> local.declaration().type().isInferred())
        .map(local -> inferredType(local, steps + 1))
        .orElseGet(code::likelyType);
  }

  private Optional<JavaType> inferredType(LocalSymbol local, int steps) {
    Optional<Expression.Call> taker = syntax.callWithLambdaOf(local.declaration());
    Optional<JavaType> source =
        local
            .initializer()
            .or(local::iterable)
            .or(() -> taker.flatMap(call -> new TypedExpression(call, local.owner()).receiver()))
            .flatMap(code -> typeOf(code, steps));
    return local.initializer().isPresent()
            || taker.filter(call -> TRANSACTIONS.contains(call.name())).isPresent()
        ? source
        : source.flatMap(Receivers::contentOf);
  }

  private Optional<JavaType> ofCall(TypedExpression call, String method, int steps) {
    if (CallStack.isOnSelf(call.expression())) {
      return call.likelyType();
    }
    return call.receiver()
        .flatMap(code -> typeOf(code, steps))
        .flatMap(receiver ->
            receiver.symbol().stream()
                .flatMap(type -> call.calleesOn(type).stream())
                .map(MethodSymbol::returnType)
                .findFirst()
                .or(() -> ofLibraryCall(receiver, method)));
  }

  private static Optional<JavaType> ofLibraryCall(JavaType receiver, String method) {
    String type = listed(receiver).orElse("");
    if (FACTORIES.containsKey(method) && OF_KAFKA.matcher(receiver.name()).matches()) {
      return Optional.ofNullable(FACTORIES.get(method)).map(JavaType::library);
    } else if (type.endsWith(".StreamsBuilder") && !method.equals("build")) {
      return Optional.of(JavaType.library(STREAM));
    } else if (type.startsWith("org.apache.kafka.streams.")
        || (!type.isEmpty() && method.equals("create"))
        || VIEWS.contains(method)) {
      // What is done to a stream yields a stream again, or something without the method to().
      return Optional.of(receiver);
    }
    return LibraryName.HOLDER_ACCESSOR.matches(method) ? contentOf(receiver) : Optional.empty();
  }

  /** Returns the last type argument, which is what a collection, map or supplier holds. */
  private static Optional<JavaType> contentOf(JavaType holder) {
    return holder.arguments().stream().reduce((earlier, later) -> later);
  }
}
