package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes a POST that only asks for something, where its URL does not say so. */
final class Queries {

  private static final Set<String> STATUS_GETTERS =
      Set.of("statusCode", "getStatusCode", "getStatusCodeValue", "getStatus", "code");

  private Queries() {}

  /** Returns whether a field of a request body holds a GraphQL query, and so no mutation. */
  static boolean isGraphQl(AbstractValue body, State state) {
    return body.references().stream()
        .flatMap(id -> state.object(id, HeapObject.Instance.class).stream())
        .flatMap(request -> request.fields().values().stream())
        .flatMap(field -> field.text().stream())
        .anyMatch(LibraryName.GRAPHQL_QUERY::matches);
  }

  /**
   * Returns whether a method is named for getting a credential, and returns it. A token for record
   * data, as for a card, is one more with each request.
   */
  static boolean fetchesCredential(Draft draft, Invocation request) {
    return Sources.ofAll(
                Stream.concat(draft.body().stream(), draft.url().stream()).toList(),
                request.state())
            .isEmpty()
        && request
            .frame()
            .method()
            .map(MethodSymbol::declaration)
            .filter(method ->
                Guess.LOGIN_METHOD.matches(method.name()) && keepsResponse(method, request.site()))
            .isPresent();
  }

  /**
   * Returns whether the code keeps the response, and the nearest method whose name tells a purpose
   * is a query that returns a value, such as {@code findPrice}; or whether that method fetches a
   * credential.
   */
  static boolean isMadeByQuery(Invocation request) {
    List<MethodSymbol> stack = request.frame().entered();
    for (int depth = stack.size() - 1; depth > 0; depth--) {
      Method method = stack.get(depth).declaration();
      OperationName name = OperationName.of(method.name());
      boolean credential = Guess.LOGIN_METHOD.matches(method.name());
      if (Guess.TRANSPORT_METHOD.matches(method.name()) || (!credential && sendsAnything(method))) {
        continue;
      }
      if (credential) {
        return true;
      } else if (name.adds()) {
        return false;
      } else if ((name.asks() || buildsQuery(method))
          && !name.words().contains("and")
          && returnsValue(method)) {
        return keepsResponse(stack.get(stack.size() - 1).declaration(), request.site());
      }
    }
    return false;
  }

  /**
   * Returns whether a method without parameters posts a constant and keeps the response, as one
   * does that fetches a credential.
   */
  static boolean carriesNothing(AbstractValue body, Invocation request) {
    List<Method> callers =
        request.frame().entered().stream().map(MethodSymbol::declaration).toList();
    // It may leave the request itself to a helper.
    return body.text().isPresent()
        && !callers.isEmpty()
        && keepsResponse(callers.get(callers.size() - 1), request.site())
        && callers.subList(Math.max(0, callers.size() - 2), callers.size()).stream()
            .anyMatch(method -> method.parameters().isEmpty() && returnsValue(method));
  }

  /** A method that takes an address and a body of any type leaves the purpose to its callers. */
  private static boolean sendsAnything(Method method) {
    return method.parameters().stream().anyMatch(each -> Guess.URL_PARAMETER.matches(each.name()))
        && method.parameters().stream()
            .anyMatch(each -> LibraryName.UNTYPED_BODY.matches(each.type().simpleName()));
  }

  /** Returns whether {@code method} creates an object such as a {@code SearchRequest}. */
  private static boolean buildsQuery(Method method) {
    return TreeWalk.find(Expression.Creation.class, method)
        .anyMatch(creation -> Guess.QUERY_BODY_TYPE.matches(creation.type().simpleName()));
  }

  /** Code that only looks at the status wants the request's effect, and not its answer. */
  private static boolean keepsResponse(Method method, Site call) {
    return returnsValue(method)
        && !isAskedForStatus(method, call)
        && TreeWalk.find(Statement.class, method)
            .filter(statement -> statement.site().contains(call))
            .anyMatch(Queries::keepsValue);
  }

  /** {@code boolean failed = post(...).getStatusCode().isError()} keeps nothing of the answer. */
  private static boolean isAskedForStatus(Method method, Site call) {
    return TreeWalk.find(Expression.Call.class, method)
        .filter(next -> next.scope().filter(scope -> scope.site().equals(call)).isPresent())
        .anyMatch(next -> STATUS_GETTERS.contains(next.name()));
  }

  private static boolean keepsValue(Statement statement) {
    return statement instanceof Statement.Return
        || statement instanceof Statement.LocalVariables
        || (statement instanceof Statement.ExpressionStatement alone
            && !(alone.expression() instanceof Expression.Call));
  }

  private static boolean returnsValue(Method method) {
    return !method.returnType().name().equals("void");
  }
}
