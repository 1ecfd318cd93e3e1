package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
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
 */
final class ProducerHolders {
  private static final Set<String> INJECTING =
      Set.of("Autowired", "Inject", "Resource", "Qualifier", "Named");

  private final TypeSymbol type;

  /** The class with its super classes and subclasses. */
  private final List<TypeSymbol> family;

  private final List<MethodSymbol> helpers;
  private final List<Flow> flows = new ArrayList<>();

  /** Each is a {@link VariableSymbol}, or a {@link MethodSymbol} that returns the producer. */
  private final Set<Object> holders = new HashSet<>();

  /** A value that a variable or parameter gets, or that a method returns. */
  private record Flow(Object holder, Expression value) {}

  /** Finds all that exchange values with {@code receiver}. */
  ProducerHolders(Expression receiver, TypeSymbol type) {
    this.type = type;
    this.family =
        Stream.concat(type.lineage().stream(), type.project().subtypesOf(type)).distinct().toList();
    this.helpers = methods().filter(this::isOnlyCalled).toList();
    findFlows();
    holderOf(unwrapped(receiver)).ifPresent(holders::add);
    int count = 0;
    while (count < holders.size()) {
      count = holders.size();
      for (Flow flow : flows) {
        if (holders.contains(flow.holder()) || reads(flow.value())) {
          holders.add(flow.holder());
          holderOf(flow.value()).ifPresent(holders::add);
        }
      }
    }
  }

  /** Returns whether no other code can get the producer from the class. */
  boolean areKeptInside() {
    return !holders.isEmpty() && holders.stream().allMatch(this::isPrivate) && areUsedInside();
  }

  /**
   * Returns whether the class creates the producer, and gets none from other code.
   *
   * @param creation the call that is seen to have made it, which may be that of a factory
   */
  boolean areFilledInside(Optional<Site> creation) {
    return holders.stream().allMatch(holder -> isFilledInside(holder, creation));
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
        && find(Expression.MethodReference.class).noneMatch(it -> typed(it).mayCall(symbol));
  }

  private static boolean isHidden(String member, Set<String> modifiers, TypeSymbol owner) {
    return modifiers.contains("private")
        || (modifiers.contains("protected") && owner.keepsInFamily(member));
  }

  private void findFlows() {
    Stream.<VariableSymbol>concat(
            family.stream()
                .flatMap(it ->
                    it.declaration().fields().stream().map(field -> new FieldSymbol(it, field))),
            methods().flatMap(it -> it.locals().stream()))
        .forEach(
            variable -> variable.declaration().initialiser().ifPresent(it -> add(variable, it)));
    find(Expression.Assignment.class)
        .forEach(it -> holderOf(it).ifPresent(target -> add(target, it.value())));
    for (MethodSymbol helper : helpers) {
      resultsOf(helper.declaration()).forEach(result -> add(helper, result));
      find(Expression.Call.class)
          .map(this::typed)
          .filter(call -> !helper.declaration().variableArity() && call.mayCall(helper))
          .forEach(call ->
              helper
                  .locals()
                  .forEach(parameter ->
                      StepBack.toArgument(parameter, call)
                          .ifPresent(it -> add(parameter, it.expression()))));
    }
  }

  private static Stream<Expression> resultsOf(Method method) {
    return TreeWalk.find(Statement.Return.class, method)
        .filter(exit ->
            TreeWalk.find(Expression.class, method)
                .filter(code ->
                    code instanceof Expression.Lambda || code instanceof Expression.Creation)
                .noneMatch(inner -> inner.site().contains(exit.site())))
        .flatMap(exit -> exit.value().stream());
  }

  private void add(Object holder, Expression value) {
    flows.add(new Flow(holder, unwrapped(value)));
  }

  private boolean isFilledInside(Object holder, Optional<Site> creation) {
    if (holder instanceof LocalSymbol local
        && !local.parameterOf().stream().allMatch(helpers::contains)) {
      return false;
    }
    List<Expression> values =
        flows.stream().filter(flow -> flow.holder().equals(holder)).map(Flow::value).toList();
    return !values.isEmpty()
        && values.stream()
            .allMatch(it ->
                it.isNull()
                    || reads(it)
                    || createsProducer(it)
                    || creation.equals(Optional.of(it.site())));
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

  /**
   * Returns whether only this class can reach a holder. An annotation on a field, such as Lombok's
   * {@code Delegate}, may open it, unless it only asks for a bean.
   */
  private boolean isPrivate(Object holder) {
    return !(holder instanceof FieldSymbol field)
        || (field.declaration().annotations().stream()
                .map(Annotation::simpleName)
                .allMatch(INJECTING::contains)
            && isHidden(
                field.declaration().name(), field.declaration().modifiers(), field.owner()));
  }

  private TypedExpression typed(Expression code) {
    return new TypedExpression(code, ownerOf(code));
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
    return holderOf(code).filter(holders::contains).isPresent()
        || holders.stream()
            .anyMatch(holder -> holder instanceof FieldSymbol field && typed(code).mayName(field));
  }

  private Optional<Object> holderOf(Expression code) {
    return Stream.<Object>concat(
            helpers.stream().filter(typed(code)::mayCall),
            typed(code.assigned().orElse(code)).variable().stream())
        .findFirst();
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
    return family.stream().flatMap(each -> each.find(form));
  }
}
