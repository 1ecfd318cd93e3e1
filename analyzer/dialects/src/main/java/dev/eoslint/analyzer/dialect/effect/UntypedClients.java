package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recognizes a well-known client whose type the code does not show, as with an inherited field, the
 * result of an unknown builder, or a vendor's subtype. The class path may tell it; otherwise it is
 * guessed, and only in a Kafka transaction. Its calls are then judged by their arguments.
 */
final class UntypedClients {
  private static final String CONNECTION = "java.sql.Connection";
  private static final String REST_TEMPLATE = "org.springframework.web.client.RestTemplate";

  private static final Map<String, String> BY_VARIABLE = ApiTables.pairs("client-variables");
  private static final Map<String, String> BY_ARGUMENT = ApiTables.pairs("client-signatures");
  private static final Set<String> PARENTS = new TreeSet<>(ApiTables.types("extended-clients"));

  private UntypedClients() {}

  /** Returns the call with the type of its client, or as it is. */
  static Invocation typed(Invocation call, Catalogue catalogue) {
    if (call.receiver().isEmpty()
        || !(call.frame().isWatched() || KafkaTransactions.surround(call))
        || call.type().filter(known -> !mayBeSubtype(known, catalogue)).isPresent()) {
      return call;
    }
    Optional<JavaType> type =
        bySuperType(call, catalogue).or(() -> guessed(call, catalogue)).map(JavaType::library);
    if (type.isEmpty()) {
      return call;
    }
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

  /** A row for all other methods says nothing of those that the subtype adds. */
  private static Optional<String> bySuperType(Invocation call, Catalogue catalogue) {
    return call.type().flatMap(JavaType::declaration).stream()
        .flatMap(type -> type.ancestry().stream())
        .flatMap(type -> type.superTypes().stream())
        .map(JavaType::name)
        .filter(parent -> hasRow(parent, call, catalogue))
        .findFirst();
  }

  private static boolean hasRow(String type, Invocation call, Catalogue catalogue) {
    return catalogue
        .rulesOf(type)
        .flatMap(rules -> rules.rule(call.method(), call.arguments().size()))
        .filter(rule -> rule.methods().contains(call.method()))
        .isPresent();
  }

  private static Optional<String> guessed(Invocation call, Catalogue catalogue) {
    return KafkaTransactions.surround(call)
        ? bySignature(call)
            .or(() -> byChain(call))
            .or(() -> call.type().isEmpty() ? byVariable(call) : byTypeName(call, catalogue))
        : Optional.empty();
  }

  /**
   * The supertypes of a library's type need not be seen, so one that no table lists can have any.
   */
  private static boolean mayBeSubtype(JavaType type, Catalogue catalogue) {
    return type.symbol().isEmpty()
        && !type.name().startsWith("java.")
        && catalogue.rulesOf(type.name()).isEmpty()
        && !catalogue.knows(type.name());
  }

  /**
   * A subtype is named after its parent, as {@code OAuth2RestTemplate} is. Wrappers are called
   * {@code ...Client} too, and have methods of their own.
   */
  private static Optional<String> byTypeName(Invocation call, Catalogue catalogue) {
    return PARENTS.stream()
        .filter(parent -> call.typeName().endsWith(Words.afterLastDot(parent)))
        .filter(parent -> hasRow(parent, call, catalogue))
        .findFirst();
  }

  /** Only JAX-RS goes from {@code target(url)} to {@code request()}. */
  private static Optional<String> byChain(Invocation call) {
    return call.method().equals("target")
            && call.arguments().size() == 1
            && CalledNames.in(call.frame().type().declaration()).contains("request")
        ? Optional.of("jakarta.ws.rs.client.Client")
        : Optional.empty();
  }

  private static Optional<String> bySignature(Invocation call) {
    String method = call.method();
    if (LibraryName.REST_TEMPLATE_METHOD.matches(method)
        || (method.equals("exchange") && call.type().isEmpty() && call.arguments().size() >= 4)) {
      return Optional.of(REST_TEMPLATE);
    } else if (method.equals("prepareStatement") || method.equals("createStatement")) {
      return Optional.of(CONNECTION);
    } else if (call.type().isEmpty() && isOnJooq(call)) {
      return Optional.of("org.jooq.DSLContext");
    } else if (method.startsWith("opsFor")) {
      return Optional.of("org.springframework.data.redis.core.RedisTemplate");
    }
    return call.argument(0)
        .flatMap(new CallObjects(call)::typeOf)
        .map(argument -> BY_ARGUMENT.get(method + "(" + argument + ")"));
  }

  private static Optional<String> byVariable(Invocation call) {
    return Syntax.methodAround(call.site(), call.frame()).stream()
        .flatMap(method -> method.find(Expression.Call.class))
        .filter(written -> written.site().equals(call.site()))
        .findFirst()
        .flatMap(Expression.Call::scope)
        .flatMap(Expression::simpleName)
        .map(BY_VARIABLE::get);
  }

  /** A base class in a library hands out the context, as in {@code getDslContext().update(T)}. */
  private static boolean isOnJooq(Invocation call) {
    return call.frame().type().project().mentions("org.jooq.", ".tables.", ".Tables")
        && (call.method().equals("insertInto")
            || Syntax.receiverAt(call.site(), call.frame())
                .flatMap(code ->
                    code instanceof Expression.Call getter
                        ? Optional.of(getter.name())
                        : code.variableName())
                .filter(LibraryName.JOOQ_CONTEXT::matches)
                .isPresent());
  }
}
