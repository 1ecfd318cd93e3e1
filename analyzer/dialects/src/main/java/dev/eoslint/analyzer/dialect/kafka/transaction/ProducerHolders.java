package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The variables and private methods of a class and its relatives through which one producer passes.
 * Variables go by their names, so two of one name both have to keep it in the class.
 */
final class ProducerHolders {
  private final TypeSymbol type;

  /** The class with its super classes and subclasses. */
  private final List<TypeSymbol> family;

  private final List<Method> helpers;
  private final List<Flow> flows = new ArrayList<>();
  private final Set<String> holders = new HashSet<>();

  /** A value that a variable or parameter gets, or that a method returns. */
  private record Flow(String holder, Expression value) {}

  /** Finds all that exchange values with {@code receiver}. */
  ProducerHolders(Expression receiver, TypeSymbol type) {
    this.type = type;
    this.family =
        Stream.concat(type.lineage().stream(), type.project().subtypesOf(type)).distinct().toList();
    this.helpers = methods().filter(this::isOnlyCalled).map(MethodSymbol::declaration).toList();
    findFlows();
    nameOf(unwrapped(receiver)).ifPresent(holders::add);
    int count = 0;
    while (count < holders.size()) {
      count = holders.size();
      for (Flow flow : flows) {
        if (holders.contains(flow.holder()) || reads(flow.value())) {
          holders.add(flow.holder());
          nameOf(flow.value()).ifPresent(holders::add);
        }
      }
    }
  }

  /** Returns whether the class creates the producer, and no other code can get it. */
  boolean areConfined() {
    return !holders.isEmpty()
        && holders.stream().allMatch(this::isFilledInside)
        && arePrivate()
        && areUsedInside();
  }

  boolean isReceiverOf(Expression.Call call) {
    return call.scope().map(this::unwrapped).filter(this::reads).isPresent();
  }

  /** Returns the methods of the class and its relatives. */
  Stream<MethodSymbol> methods() {
    return family.stream().flatMap(TypeSymbol::declaredMethods);
  }

  private boolean isOnlyCalled(MethodSymbol symbol) {
    Method method = symbol.declaration();
    return isHidden(method.name(), method.modifiers(), symbol.owner())
        && method.annotations().isEmpty()
        && !method.isConstructor()
        && methods().filter(it -> it.declaration().name().equals(method.name())).count() == 1
        && find(Expression.MethodReference.class).noneMatch(it -> it.name().equals(method.name()));
  }

  private static boolean isHidden(String member, Set<String> modifiers, TypeSymbol owner) {
    return modifiers.contains("private")
        || (modifiers.contains("protected") && owner.keepsInFamily(member));
  }

  private void findFlows() {
    Stream.concat(
            family.stream().flatMap(it -> it.declaration().fields().stream()), find(Variable.class))
        .forEach(variable -> variable.initialiser().ifPresent(it -> add(variable.name(), it)));
    find(Expression.Assignment.class)
        .forEach(it -> it.target().lastName().ifPresent(name -> add(name, it.value())));
    for (Method helper : helpers) {
      resultsOf(helper).forEach(result -> add(helper.name() + "()", result));
      find(Expression.Call.class)
          .filter(call -> CallStack.isOnSelf(call) && call.name().equals(helper.name()))
          .filter(call -> !helper.variableArity() && helper.accepts(call.arguments().size()))
          .forEach(call -> pass(call.arguments(), helper.parameters()));
    }
  }

  private static Stream<Expression> resultsOf(Method method) {
    return TreeWalk.find(Statement.Return.class, method)
        .filter(
            exit ->
                TreeWalk.find(Expression.class, method)
                    .filter(
                        code ->
                            code instanceof Expression.Lambda
                                || code instanceof Expression.Creation)
                    .noneMatch(inner -> inner.site().contains(exit.site())))
        .flatMap(exit -> exit.value().stream());
  }

  private void pass(List<Expression> arguments, List<Variable> parameters) {
    for (int index = 0; index < arguments.size(); index++) {
      add(parameters.get(index).name(), arguments.get(index));
    }
  }

  private void add(String holder, Expression value) {
    flows.add(new Flow(holder, unwrapped(value)));
  }

  private boolean isFilledInside(String holder) {
    List<Expression> values =
        flows.stream().filter(flow -> flow.holder().equals(holder)).map(Flow::value).toList();
    return !values.isEmpty()
        && values.stream().allMatch(it -> it.isNull() || reads(it) || createsProducer(it));
  }

  private boolean createsProducer(Expression value) {
    if (!(value instanceof Expression.Creation creation)) {
      return false;
    }
    JavaType created = ownerOf(value).resolve(creation.type());
    return Stream.concat(
            Stream.of(created), created.symbol().stream().flatMap(TypeSymbol::allSuperTypes))
        .anyMatch(each -> each.is(KafkaTypes.KAFKA_PRODUCER));
  }

  /** An annotation on a field, such as Lombok's {@code Delegate}, may let other code at it. */
  private boolean arePrivate() {

    List<Variable> inner =
        Stream.concat(
                find(Variable.class), helpers.stream().flatMap(it -> it.parameters().stream()))
            .toList();
    return find(Expression.class)
        .filter(code -> code.lastName().filter(holders::contains).isPresent())
        .allMatch(
            use ->
                new TypedExpression(use, ownerOf(use))
                    .local()
                    .map(local -> inner.contains(local.declaration()))
                    .orElseGet(() -> isPrivateField(use)));
  }

  private boolean isPrivateField(Expression use) {
    return use.lastName()
        .flatMap(ownerOf(use)::field)
        .filter(field -> field.declaration().annotations().isEmpty())
        .filter(it -> isHidden(it.declaration().name(), it.declaration().modifiers(), it.owner()))
        .isPresent();
  }

  private TypeSymbol ownerOf(Expression code) {
    return family.stream()
        .filter(each -> each.declaration().site().contains(code.site()))
        .findFirst()
        .orElse(type);
  }

  /** The producer may be called, compared and passed to another holder. */
  private boolean areUsedInside() {
    Set<Expression> harmless = Collections.newSetFromMap(new IdentityHashMap<>());

    find(Statement.ExpressionStatement.class)
        .forEach(statement -> harmless.add(statement.expression()));
    for (Expression.Lambda lambda : find(Expression.Lambda.class).toList()) {
      if (lambda.body() instanceof Statement.ExpressionStatement result) {
        harmless.remove(result.expression());
      }
    }
    flows.forEach(flow -> harmless.add(flow.value()));
    for (Expression code : find(Expression.class).toList()) {
      if (code instanceof Expression.Call call && FixedSuppliers.askedBy(call).isEmpty()) {
        call.scope().map(this::unwrapped).ifPresent(harmless::add);
      } else if (code instanceof Expression.Assignment assignment) {
        harmless.add(assignment.target());
      } else if (code instanceof Expression.Binary test) {
        harmless.addAll(List.of(test.left(), test.right()));
      }
    }
    return find(Expression.class).filter(this::reads).allMatch(harmless::contains);
  }

  private boolean reads(Expression code) {
    return nameOf(code).filter(holders::contains).isPresent();
  }

  private static Optional<String> nameOf(Expression code) {
    return code instanceof Expression.Call call
        ? Optional.of(call.name() + "()")
        : code.assigned().orElse(code).lastName();
  }

  /** A supplier of the producer stands for the producer. */
  private Expression unwrapped(Expression code) {
    return FixedSuppliers.askedBy(code)
        .or(() -> FixedSuppliers.resultOf(code))
        .or(() -> FixedSuppliers.valueOf(code, ownerOf(code)))
        .map(this::unwrapped)
        .orElse(code);
  }

  <T> Stream<T> find(Class<T> form) {
    return family.stream().flatMap(each -> TreeWalk.find(form, each.declaration()));
  }
}
