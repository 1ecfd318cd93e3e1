package dev.eoslint.analyzer.pipeline.suspect;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.pipeline.call.ReceiverClasses;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of the suspect pass that evaluates Java expressions to abstract values ({@link
 * Operand}s), and adds the calls in them to the {@link Summary} of the code being walked.
 */
final class Expressions {

  private final SuspectPass pass;

  Expressions(SuspectPass pass) {
    this.pass = pass;
  }

  /** Walks an expression whose value nothing uses. */
  @CanIgnoreReturnValue
  Operand drop(Expression code, Scope scope) {
    return code instanceof Expression.Call call ? call(call, true, scope) : evaluate(code, scope);
  }

  @CanIgnoreReturnValue
  Operand evaluate(Expression code, Scope scope) {
    Operand value = valueOf(code, scope);
    return pass.isHandling() && isStatus(code, value, scope) ? value.with(Trait.OUTCOME) : value;
  }

  /** A text, a flag or a constant can name a failure. Null, zero and an empty value hide it. */
  private static boolean isStatus(Expression code, Operand value, Scope scope) {
    if (code instanceof Expression.Literal literal) {
      return literal.kind() == Expression.LiteralKind.BOOLEAN
          || (literal.kind() == Expression.LiteralKind.STRING
              && literal.text().chars().anyMatch(Character::isLetter));
    } else if (code instanceof Expression.Select select
        && select.scope() instanceof Expression.Name owner) {
      Operand type = scope.name(owner);
      return type.is(Trait.CLASS) && !type.typeName().startsWith("java.");
    }
    return code instanceof Expression.Name name
        && Guess.STATUS_CONSTANT.matches(name.identifier())
        && (value.type().isEmpty() || value.typeName().equals("java.lang.String"));
  }

  private Operand valueOf(Expression code, Scope scope) {
    if (code instanceof Expression.Name name) {
      return scope.name(name);
    } else if (code instanceof Expression.Select select) {
      return scope.select(evaluate(select.scope(), scope), select);
    } else if (code instanceof Expression.Call call) {
      return call(call, false, scope);
    } else if (code.isFunction()) {
      return Operand.of(new Operand.Function(code, scope));
    } else if (code instanceof Expression.Creation creation) {
      return create(creation, scope);
    } else if (code instanceof Expression.Assignment assignment) {
      return assign(assignment, scope);
    } else if (code instanceof Expression.This || code instanceof Expression.Super) {
      return scope.self().typed(Optional.of(JavaType.of(scope.type())));
    }
    return evaluateRest(code, scope);
  }

  private Operand evaluateRest(Expression code, Scope scope) {
    if (code instanceof Expression.TypeExpression named) {
      return Operand.of(Trait.CLASS).typed(Optional.of(scope.type().resolve(named.type())));
    } else if (code instanceof Expression.ClassLiteral literal) {
      return Operand.UNKNOWN.typed(
          Optional.of(
              JavaType.library("java.lang.Class")
                  .withArguments(List.of(scope.type().resolve(literal.type())))));
    } else if (code instanceof Expression.Cast cast) {
      return evaluate(cast.operand(), scope).typed(Optional.of(scope.type().resolve(cast.type())));
    } else if (code instanceof Expression.Conditional choice) {
      evaluate(choice.condition(), scope);
      return evaluate(choice.whenTrue(), scope).or(evaluate(choice.whenFalse(), scope));
    } else if (code instanceof Expression.InstanceOf test) {
      Operand tested = evaluate(test.operand(), scope);
      test.binding().ifPresent(binding -> scope.declare(binding, tested));
      return Operand.UNKNOWN;
    } else if (code instanceof Expression.Switch choice) {
      Operand selector = evaluate(choice.selector(), scope);
      choice.cases().forEach(each -> pass.statements.perhaps(each.body(), scope));
      return Operand.from(List.of(selector, scope.summary().yielded));
    }
    return Operand.from(evaluateAll(TreeParts.of(code), scope));
  }

  private List<Operand> evaluateAll(List<Expression> all, Scope scope) {
    List<Operand> values = new ArrayList<>();
    for (Expression each : all) {
      values.add(evaluate(each, scope));
    }
    return values;
  }

  @CanIgnoreReturnValue
  private Operand call(Expression.Call last, boolean dropped, Scope scope) {
    Expression.Call call = subscriptionOf(last).orElse(last);
    Optional<Operand> receiver = call.scope().map(written -> evaluate(written, scope));
    Optional<JavaType> supplied =
        receiver
            .filter(any -> FixedSuppliers.isAskedBy(call, scope.type()))
            .flatMap(Operand::type)
            .flatMap(supplier -> supplier.arguments().stream().findFirst());
    if (supplied.isPresent()
        && (receiver.get().is(Trait.LASTING) || LibraryTypes.isCollection(supplied.get().name()))) {
      // A fixed supplier stands for its value, which may be a buffer.
      return receiver.get().typed(supplied);
    }
    List<Operand> arguments = evaluateAll(last.arguments(), scope);
    if (receiver.filter(it -> !it.is(Trait.LASTING)).isPresent()) {
      List<Work> collected =
          LibraryMethod.ADDS.has(call.name()) ? Operand.chainsOf(arguments) : List.of();
      // A getter only takes its argument for a key.
      Operand given = Operand.from(arguments).awaiting(List.of(), collected);
      scope.fill(call.scope().orElseThrow(), dropped ? given : given.without(Trait.OUTCOME));
    }
    return pass.calls.call(
        new Call(
            call.site(),
            call.name(),
            receiver,
            ReceiverClasses.of(call, scope.type()),
            arguments,
            dropped,
            scope,
            index -> scope.mark(index == Call.RECEIVER ? call : last.arguments().get(index))));
  }

  /** Mutiny spells {@code subscribe(callbacks)} as {@code subscribe().with(callbacks)}. */
  private static Optional<Expression.Call> subscriptionOf(Expression.Call call) {
    return call.name().equals("with")
            && call.scope().orElse(null) instanceof Expression.Call group
            && group.name().equals("subscribe")
        ? Optional.of(group)
        : Optional.empty();
  }

  /** Runs a lambda or a method reference, and makes its value the result of {@code scope}. */
  void apply(Expression function, List<Operand> arguments, Scope scope) {
    if (function instanceof Expression.MethodReference reference) {
      Operand target = evaluate(reference.scope(), scope);
      // In CompletableFuture::join, the receiver is the first argument.
      boolean unbound =
          target.is(Trait.CLASS) && !arguments.isEmpty() && Futures.isWait(reference.name());
      scope.summary().result =
          pass.calls.call(
              new Call(
                  reference.site(),
                  reference.name(),
                  Optional.of(unbound ? arguments.get(0) : target),
                  Optional.empty(),
                  unbound ? List.of() : arguments,
                  false,
                  scope,
                  scope.summary().marked::add));
    } else if (function instanceof Expression.Lambda lambda) {
      if (lambda.body() instanceof Statement.ExpressionStatement only) {
        scope.summary().result = evaluate(only.expression(), scope);
      } else {
        pass.statements.walk(lambda.body(), scope);
      }
    }
  }

  private Operand create(Expression.Creation creation, Scope scope) {
    List<Operand> arguments = evaluateAll(creation.arguments(), scope);
    arguments.forEach(each -> each.exempt(Exemption.RESULT_KEPT));
    JavaType type =
        creation
            .body()
            .map(body -> JavaType.of(scope.type().inner(body)))
            .orElseGet(() -> scope.type().resolve(creation.type()));
    Operand object = Operand.from(arguments).typed(Optional.of(type));
    if (creation.body().isPresent() && scope.locals().values().stream().anyMatch(Operand::isData)) {
      return object.with(Trait.DATA);
    } else if (arguments.stream().anyMatch(each -> each.is(Trait.FAILURE))) {
      return object.with(Trait.FAILURE);
    } else if (arguments.isEmpty() && type.symbol().isEmpty()) {
      return object.with(Trait.BLANK);
    }
    return type.is("java.lang.Thread") && !arguments.isEmpty()
        ? arguments.get(0).or(object)
        : object;
  }

  private Operand assign(Expression.Assignment assignment, Scope scope) {
    Operand value = evaluate(assignment.value(), scope);
    if (value.is(Trait.FAILURE)) {
      scope.summary().acts.add(Summary.Act.SIGNALS);
    }
    if (assignment.target() instanceof Expression.Name name && scope.isLocal(name)) {
      scope.fill(name, value);
    } else {
      value.exempt(Exemption.RESULT_KEPT);
      Operand target = evaluate(assignment.target(), scope);
      if (!LazyGetters.isFirstValue(assignment, scope.type())) {
        pass.buffers.emptied(target, scope.summary());
      }
    }
    return value;
  }

  /** Returns an element of a collection, a value of a map or what an {@code Optional} holds. */
  static Operand elementOf(Operand container) {
    Optional<JavaType> element =
        container
            .type()
            .flatMap(type ->
                type.arrayDepth() > 0
                    ? type.elementType()
                    : type.arguments().stream().reduce((key, value) -> value));
    return Operand.from(List.of(container))
        .typed(element)
        .inside(container, List.of())
        .awaiting(container.unfinished(), List.of());
  }
}
