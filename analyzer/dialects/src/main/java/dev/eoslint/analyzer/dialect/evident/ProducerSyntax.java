package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the calls on a Kafka producer in one type, wherever that producer comes from. */
record ProducerSyntax(TypeSymbol type) {
  static final String BEGIN = ProducerCall.Kind.BEGIN.method();
  static final String SEND_OFFSETS = ProducerCall.Kind.SEND_OFFSETS.method();
  static final String EXECUTE = "executeInTransaction";
  private static final String SEND = ProducerCall.Kind.SEND.method();
  private static final Set<String> ENDS =
      Set.of(ProducerCall.Kind.COMMIT.method(), ProducerCall.Kind.ABORT.method());

  boolean begins(Expression.Call call) {
    return call.name().equals(BEGIN) && call.arguments().isEmpty() && isOnProducer(call);
  }

  boolean ends(Expression.Call call) {
    return ENDS.contains(call.name())
        || call.arguments().stream()
            .anyMatch(each ->
                each instanceof Expression.MethodReference passed && ENDS.contains(passed.name()))
        || (call.name().equals("close") && isOnProducer(call));
  }

  boolean commits(Expression.Call call) {
    return call.name().equals(ProducerCall.Kind.COMMIT.method()) && isOnProducer(call);
  }

  boolean sends(Expression.Call call) {
    return call.name().equals(SEND_OFFSETS) || (call.name().equals(SEND) && isOnProducer(call));
  }

  /**
   * Returns the callback of Spring's {@code executeInTransaction}. Database helpers have that name
   * too.
   */
  Optional<Statement> callbackOf(Expression.Call call) {
    if (!call.name().equals(EXECUTE)
        || call.arguments().size() != 1
        || !(call.arguments().get(0) instanceof Expression.Lambda callback)
        || callback.parameters().size() != 1
        || new TypedExpression(call, type).likelyCallee().isPresent()) {
      return Optional.empty();
    }
    Variable operations = callback.parameters().get(0);
    return Optional.of(callback.body())
        .filter(body ->
            typesOfReceiver(call)
                    .anyMatch(each -> each.name().startsWith("org.springframework.kafka."))
                || TreeWalk.find(Expression.Call.class, body)
                    .anyMatch(inner ->
                        inner.name().equals(SEND)
                            && inner
                                .scope()
                                .filter(scope -> new TypedExpression(scope, type).names(operations))
                                .isPresent()));
  }

  /** A database session has {@code beginTransaction()} too, but takes no records or offsets. */
  private boolean isOnProducer(Expression.Call call) {
    Optional<String> receiver = call.scope().flatMap(ProducerSyntax::spelling);
    return typesOfReceiver(call).anyMatch(each -> KafkaTypes.isProducer(Optional.of(each)))
        || (receiver.isPresent()
            && new TypedExpression(call, type).likelyCallee().isEmpty()
            && type.find(Expression.Call.class)
                .anyMatch(other ->
                    other.scope().flatMap(ProducerSyntax::spelling).equals(receiver)
                        && isOnlyOfKafka(other)));
  }

  private Stream<JavaType> typesOfReceiver(Expression.Call call) {
    return call.scope().flatMap(scope -> new TypedExpression(scope, type).likelyType()).stream()
        .flatMap(declared ->
            Stream.concat(
                Stream.of(declared),
                declared.symbol().stream().flatMap(TypeSymbol::allSuperTypes)));
  }

  private boolean isOnlyOfKafka(Expression.Call call) {
    return call.name().equals(SEND_OFFSETS)
        || call.name().equals(ProducerCall.Kind.INITIALISE.method())
        || (call.name().equals(SEND)
            && call.arguments().stream()
                .limit(1)
                .flatMap(record -> new TypedExpression(record, type).likelyType().stream())
                .anyMatch(each -> each.is(KafkaTypes.PRODUCER_RECORD)));
  }

  private static Optional<String> spelling(Expression receiver) {
    return receiver instanceof Expression.Call getter
        ? Optional.of(getter.scope().flatMap(Expression::lastName).orElse("") + "." + getter.name())
        : receiver.lastName();
  }
}
