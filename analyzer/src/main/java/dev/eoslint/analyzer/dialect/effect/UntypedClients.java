package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Map;
import java.util.Optional;

/**
 * Recognizes a well-known client in a Kafka transaction whose type the code does not show, as with
 * an inherited field or the result of an unknown builder. Its calls are then judged by their
 * arguments.
 */
final class UntypedClients {
  private static final String CONNECTION = "java.sql.Connection";
  private static final String REST_TEMPLATE = "org.springframework.web.client.RestTemplate";

  private static final Map<String, String> BY_VARIABLE = ApiTables.pairs("client-variables");

  private UntypedClients() {}

  /** Returns the call with the type of its client, or as it is. */
  static Invocation typed(Invocation call) {
    if (call.type().isPresent() || call.receiver().isEmpty() || !KafkaTransactions.surround(call)) {
      return call;
    }
    Optional<JavaType> type = bySignature(call).or(() -> byVariable(call)).map(JavaType::library);
    return new Invocation(
        call.site(),
        type,
        call.receiver(),
        call.method(),
        call.arguments(),
        call.state(),
        call.frame(),
        call.engine());
  }

  private static Optional<String> bySignature(Invocation call) {
    String method = call.method();
    if (LibraryName.REST_TEMPLATE_METHOD.matches(method)
        || (method.equals("exchange") && call.arguments().size() >= 4)) {
      return Optional.of(REST_TEMPLATE);
    } else if (method.equals("prepareStatement") || method.equals("createStatement")) {
      return Optional.of(CONNECTION);
    } else if (method.startsWith("opsFor")) {
      return Optional.of("org.springframework.data.redis.core.RedisTemplate");
    }
    return call.argument(0)
        .flatMap(new CallObjects(call)::typeOf)
        .filter("java.net.http.HttpRequest"::equals)
        .map(request -> "java.net.http.HttpClient");
  }

  private static Optional<String> byVariable(Invocation call) {
    return Syntax.methodAround(call.site(), call.frame()).stream()
        .flatMap(method -> TreeWalk.find(Expression.Call.class, method.declaration()))
        .filter(written -> written.site().equals(call.site()))
        .findFirst()
        .flatMap(Expression.Call::scope)
        .flatMap(Expression::simpleName)
        .map(BY_VARIABLE::get);
  }
}
