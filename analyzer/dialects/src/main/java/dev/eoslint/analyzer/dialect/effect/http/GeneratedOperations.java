package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeProperties;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reads the operations of the classes that OpenAPI Generator and Swagger Codegen write. Whatever
 * the HTTP library, such a class is called {@code ...Api}, works with an {@code ApiClient}, and
 * spells out each verb, path and header.
 */
final class GeneratedOperations {

  private static final Set<String> VERBS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE");

  private final Map<TypeSymbol, Boolean> generated = new HashMap<>();
  private final Map<MethodSymbol, Optional<ApiOperation>> operations = new HashMap<>();

  /** Returns the operation that {@code method} calls, if it is a generated one. */
  Optional<ApiOperation> of(MethodSymbol method) {
    String name = method.owner().declaration().name();
    return (name.endsWith("Api") || name.endsWith("ApiImpl"))
            && generated.computeIfAbsent(method.owner(), GeneratedOperations::isGenerated)
        ? operations.computeIfAbsent(method, GeneratedOperations::read)
        : Optional.empty();
  }

  private static boolean isGenerated(TypeSymbol type) {
    String text = type.fileText();
    return type.isOutline()
        || (text.contains("ApiClient") && LibraryName.OPENAPI_GENERATOR_MARK.matches(text));
  }

  private static Optional<ApiOperation> read(MethodSymbol method) {
    Set<Method> methods = new LinkedHashSet<>();
    collect(method.declaration(), method.owner(), methods);
    List<Expression> code =
        methods.stream().flatMap(each -> TreeWalk.find(Expression.class, each)).toList();
    List<String> verbs =
        code.stream()
            .flatMap(each -> ConstantTexts.of(each, method.owner()).or(each::lastName).stream())
            .filter(VERBS::contains)
            .distinct()
            .toList();
    // An operation can itself end in such a word; the helpers are private or return the library's
    // call.
    boolean builds =
        LibraryName.OPENAPI_REQUEST_BUILDER.matches(method.declaration().name())
            && (method.declaration().modifiers().contains("private")
                || method.declaration().returnType().simpleName().equals("Call"));
    if (verbs.size() != 1 || builds) {
      return Optional.empty();
    }
    String path =
        code.stream()
            .flatMap(each -> ConstantTexts.of(each, method.owner()).stream())
            .filter(text -> text.startsWith("/"))
            .findFirst()
            .orElse("");
    return Optional.of(
        new ApiOperation(
            verbs.get(0),
            path,
            code.stream().flatMap(each -> keyHeader(each, method).stream()).findFirst(),
            keyField(method)));
  }

  /** The fields of a class among the sources are followed as those of any other object are. */
  private static Optional<ApiOperation.KeyField> keyField(MethodSymbol method) {
    List<JavaType> types = method.parameterTypes().toList();
    return IntStream.range(0, types.size())
        .boxed()
        .filter(index -> types.get(index).symbol().isEmpty())
        .flatMap(index ->
            TypeProperties.of(types.get(index))
                .filter(IdempotencyNames::isKeyField)
                .map(name -> new ApiOperation.KeyField(name, index)))
        .findFirst();
  }

  /** Collects {@code method} and the methods of its class that it leads to. */
  private static void collect(Method method, TypeSymbol owner, Set<Method> found) {
    if (found.add(method)) {
      TreeWalk.find(Expression.Call.class, method)
          .flatMap(call -> new TypedExpression(call, owner).ownCallees().stream())
          .forEach(callee -> collect(callee.declaration(), owner, found));
    }
  }

  /**
   * Reads {@code headers.put("Idempotency-Key", text(key))}; helpers keep the names of parameters.
   */
  private static Optional<ApiOperation.KeyHeader> keyHeader(Expression code, MethodSymbol entry) {
    if (!(code instanceof Expression.Call call) || call.arguments().size() != 2) {
      return Optional.empty();
    }
    return textOf(call.arguments().get(0), entry.owner())
        .filter(name -> !name.contains(" ") && IdempotencyNames.isKeyHeader(name))
        .map(name -> new ApiOperation.KeyHeader(name, parameterIn(call.arguments().get(1), entry)));
  }

  /** The name of a header may stand in a local variable. */
  private static Optional<String> textOf(Expression code, TypeSymbol in) {
    Optional<Expression> declared =
        new TypedExpression(FixedSuppliers.askedBy(code).orElse(code), in)
            .local()
            .flatMap(local -> local.declaration().initialiser());
    return ConstantTexts.of(
        declared.map(it -> FixedSuppliers.valueOf(it, in).orElse(it)).orElse(code), in);
  }

  /**
   * Returns the position of the entry's parameter that is named as a variable in {@code value}, or
   * -1.
   */
  private static int parameterIn(Expression value, MethodSymbol entry) {
    List<String> parameters =
        entry.declaration().parameters().stream().map(Variable::name).toList();
    return Syntax.partsOf(value).stream()
        .flatMap(part -> entry.part(part).local().stream())
        .map(local -> parameters.indexOf(local.declaration().name()))
        .filter(index -> index >= 0)
        .findFirst()
        .orElse(-1);
  }
}
