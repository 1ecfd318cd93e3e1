package dev.eoslint.analyzer.dialect.handler;

import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the handlers inside a method: functions that get records, and loops over records. */
final class Functions {

  private static final Set<String> LISTENER_SETTERS =
      Set.of("setMessageListener", "setupMessageListener");

  /** No Java variable can have this name. */
  private static final String BATCH = "the records";

  private final MethodSymbol method;
  private final TypeSymbol owner;
  private final Set<MethodSymbol> subscribing;
  private final List<Variable> locals = new ArrayList<>();
  private final List<Handler> found = new ArrayList<>();

  private Functions(MethodSymbol method, Set<MethodSymbol> subscribing) {
    this.subscribing = subscribing;
    this.method = method;
    this.owner = method.owner();
  }

  /**
   * Returns the handlers in {@code method}, in source order.
   *
   * @param subscribing the project's methods that give records to a function
   */
  static List<Handler> in(MethodSymbol method, Set<MethodSymbol> subscribing) {
    Functions search = new Functions(method, subscribing);
    method.declaration().body().ifPresent(new TreeWalk(search::visit, search::visit)::visit);
    return search.found;
  }

  private void visit(Statement statement) {
    if (statement instanceof Statement.LocalVariables declared) {
      declared.variables().forEach(each -> addIfTyped(each.initialiser(), each.type()));
      locals.addAll(declared.variables());
    } else if (statement instanceof Statement.Return result) {
      addIfTyped(result.value(), method.declaration().returnType());
    } else if (statement instanceof Statement.Loop loop && loop.element().isPresent()) {
      if (HandlerTypes.isRecord(loop.element().get().type())) {
        add(asFunction(loop, loop.element().get().type()));
      }
      locals.add(loop.element().get());
    }
  }

  private void visit(Expression expression) {
    if (expression instanceof Expression.Call call && registers(call)) {
      call.arguments().forEach(this::add);
    } else if (expression instanceof Expression.Cast cast) {
      addIfTyped(Optional.of(cast.operand()), cast.type());
    } else if (expression instanceof Expression.Creation creation) {
      JavaType type = owner.resolve(creation.type());
      if (HandlerTypes.isHandler(type, owner)) {
        creation.arguments().forEach(this::add);
        creation.body().stream()
            .flatMap(body -> body.methods().stream())
            .filter(Handlers::isCallback)
            .forEach(each ->
                add(
                    new Expression.Lambda(
                        each.site(), each.parameters(), each.body().orElseThrow())));
      }
    }
  }

  private void addIfTyped(Optional<Expression> code, TypeName target) {
    code.filter(Functions::isFunction)
        .filter(function -> HandlerTypes.isHandler(owner.resolve(target), owner))
        .ifPresent(this::add);
  }

  private void add(Expression code) {
    Handler handler = new Handler(method, Optional.of(code), List.copyOf(locals));
    if (isFunction(code) && !HandlerTypes.takesFailure(handler.parameters())) {
      found.add(handler);
    }
  }

  private static boolean isFunction(Expression code) {
    return code instanceof Expression.Lambda lambda
        ? !lambda.parameters().isEmpty()
        : code instanceof Expression.MethodReference reference
            && !reference.name().equals("new")
            && !HandlerTypes.assists(reference.name());
  }

  /** Returns whether the call gives a function to a container, or to a library that consumes. */
  private boolean registers(Expression.Call call) {
    if (call.arguments().stream().noneMatch(Functions::isFunction)) {
      return false;
    } else if (subscribing.stream().anyMatch(method.part(call)::mayCall)
        || subscribesToBinding(call)) {
      return true;
    }
    return LISTENER_SETTERS.contains(call.name())
        ? owner.file().imports().stream()
            .anyMatch(each -> each.name().startsWith("org.springframework.kafka."))
        : !HandlerTypes.assists(call.name()) && isOnConsumingLibrary(call, false);
  }

  /** Spring Cloud Stream delivers to a channel that the code binds with {@code bindConsumer}. */
  private boolean subscribesToBinding(Expression.Call call) {
    return call.name().equals("subscribe")
        && call.scope()
            .flatMap(this::typeOf)
            .filter(it -> it.name().endsWith("Channel"))
            .isPresent()
        && CalledNames.in(owner.declaration()).contains("bindConsumer");
  }

  /** The types inside a chain of calls are not known, so the one at its start decides. */
  private boolean isOnConsumingLibrary(Expression chain, boolean consumes) {
    if (chain instanceof Expression.Call call) {
      return !Set.of("stream", "forEach").contains(call.name())
          && call.scope()
              .filter(
                  it -> isOnConsumingLibrary(it, consumes || HandlerTypes.consumes(call.name())))
              .isPresent();
    }
    return typeOf(chain)
        .filter(HandlerTypes::isOfKafkaLibrary)
        .filter(type -> consumes || HandlerTypes.consumes(type.simpleName()))
        .filter(type -> !HandlerTypes.assists(type.simpleName()))
        .isPresent();
  }

  private Optional<JavaType> typeOf(Expression start) {
    TypedExpression code = method.part(start);
    return code.field()
        .map(field -> TypeArguments.seenFrom(owner, field.owner(), field.type()))
        .or(code::likelyType);
  }

  /** Returns a function that is given the records and runs the loop over them. */
  private static Expression asFunction(Statement.Loop loop, TypeName element) {
    Site site = loop.site();
    TypeName list = new TypeName(site, "java.util.List", List.of(element), 0);
    Statement overParameter =
        new Statement.Loop(
            site,
            loop.kind(),
            loop.initialisers(),
            loop.condition(),
            loop.updates(),
            loop.element(),
            loop.iterable().map(records -> new Expression.Name(records.site(), BATCH)),
            loop.body());
    return new Expression.Lambda(
        site,
        List.of(new Variable(site, BATCH, list, Optional.empty(), Set.of(), List.of())),
        new Statement.Block(site, List.of(overParameter)));
  }
}
