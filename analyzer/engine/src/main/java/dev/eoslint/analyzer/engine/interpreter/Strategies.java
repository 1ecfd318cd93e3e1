package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.jdk.KeyedStrategies;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Works out which beans a value of an interface can still be, once code has selected among them:
 * with a test such as {@code sender.supports(EMAIL)}, or by the name of a bean. A bean only drops
 * out if the test certainly fails for it.
 */
record Strategies(Interpreter interpreter) {

  /** More beans than these stay one unknown value, so that a join can still tell them apart. */
  private static final int MOST_LEFT = 4;

  /**
   * Returns what is left of {@code value}, if {@code mayPass} rules out some of its beans. The test
   * runs on copies of the state.
   */
  Optional<AbstractValue> narrowed(
      AbstractValue value,
      BiPredicate<AbstractValue, ExecutionContext> mayPass,
      ExecutionContext at) {
    List<TypeSymbol> all = mayChoose(at) ? beansOf(value, at.state()) : List.of();
    List<TypeSymbol> left = new ArrayList<>();
    for (TypeSymbol type : all) {
      ExecutionContext aside = at.with(at.state().fork()).with(at.exits().nested());
      AbstractValue bean = interpreter.symbolicInputs().singleton(type, aside.state());
      Relevance.Mark start = interpreter.relevance().mark();
      if (interpreter.recorder().unrecorded(() -> mayPass.test(bean, aside))) {
        left.add(type);
      }
      // A test that asks another system would be counted once more for each bean.
      if (left.size() > MOST_LEFT
          || interpreter.relevance().since(start) != Relevance.Reach.NOTHING) {
        return Optional.empty();
      }
    }
    return left.size() == all.size()
        ? Optional.empty()
        : oneOf(left, at.state()).map(beans -> beans.selected(selectionOf(value)));
  }

  /** Returns how {@code value} was selected. A test makes no fact of an unknown value. */
  private static Selection selectionOf(AbstractValue value) {
    return value instanceof AbstractValue.Opaque && value.selection().equals(Selection.UNSEEN)
        ? Selection.BY_UNKNOWN_KEY
        : value.selection();
  }

  /**
   * Narrows the local variables of an open condition that has had this outcome. Unless it can be
   * computed for each bean, a variable keeps the note that a test has selected it.
   *
   * @param value what the condition evaluates to
   */
  void assume(Expression condition, AbstractValue value, boolean outcome, ExecutionContext at) {
    List<Expression> parts = mayChoose(at) ? Syntax.partsOf(condition) : List.of();
    if (parts.stream()
            .noneMatch(
                part -> part instanceof Expression.Call || part instanceof Expression.InstanceOf)
        || parts.stream().anyMatch(part -> part.assigned().isPresent())) {
      return;
    }
    for (String name : parts.stream().flatMap(part -> part.simpleName().stream()).toList()) {
      List<AbstractValue> answers = new ArrayList<>();
      BiPredicate<AbstractValue, ExecutionContext> mayAgree =
          (bean, aside) -> {
            aside.state().assign(name, bean);
            AbstractValue answer = interpreter.evaluate(condition, aside);
            answers.add(answer);
            return !answer.isKnown(!outcome);
          };
      Optional<AbstractValue> left =
          at.state().variable(name).flatMap(held -> narrowed(held, mayAgree, at));
      left.ifPresent(beans -> at.state().assign(name, beans));
      boolean computed = left.isPresent() && answers.stream().allMatch(AbstractValue::isDecided);
      if (!computed && interpreter.relevance().isWatched(at)) {
        Selections.noteTest(name, parts, value, outcome, at.state());
      }
    }
  }

  /**
   * Returns {@code result} with the name of its bean, if a call takes it by a constant name from
   * the container or from an injected map. Its type is often only known from a later cast.
   */
  AbstractValue named(
      Expression scope,
      AbstractValue receiver,
      EvaluatedCall call,
      AbstractValue result,
      ExecutionContext at) {
    return call.arguments().stream()
        .findFirst()
        .flatMap(AbstractValue::text)
        .filter(name -> result instanceof AbstractValue.Opaque)
        .filter(name -> holdsBeansByName(scope, receiver, call.name(), at))
        .filter(name -> ClassReflection.ownClass(call.arguments().get(0), at).isEmpty())
        .map(name -> result.selected(Selection.named(name)))
        .orElse(result);
  }

  /** Returns the bean that {@code value} is by its name, if one of its type has that name. */
  Optional<AbstractValue> byName(AbstractValue value, State state) {
    return value
        .selection()
        .beanName()
        .flatMap(name ->
            oneOf(
                beansOf(value, state).stream()
                    .filter(type -> interpreter.framework().isNamed(type, name))
                    .toList(),
                state));
  }

  /** A map that code has built is an object of the heap, or else the result of a call. */
  private boolean holdsBeansByName(
      Expression scope, AbstractValue receiver, String method, ExecutionContext at) {
    String type = receiver.typeIfOpaque().map(JavaType::name).orElse("");
    return method.equals("getBean")
        ? LibraryName.BEAN_CONTAINER.matches(type)
        : method.equals("get")
            && type.equals("java.util.Map")
            && receiver.lostAt().isEmpty()
            && Syntax.typed(scope, at.frame())
                .ownField()
                .filter(field -> interpreter.framework().manages(field.owner()))
                .filter(field -> !interpreter.laterChanges().writes().isMutated(field))
                .isPresent();
  }

  /**
   * Lets a map remember where the key of {@code senders.put(sender.channel(), sender)} comes from.
   */
  EvaluatedCall withKeyedValue(
      Expression.Call written, AbstractValue receiver, EvaluatedCall call, ExecutionContext at) {
    if (!call.name().equals("put")
        || call.arguments().size() != 2
        || !(written.arguments().get(1) instanceof Expression.Name bean)
        || !KeyedStrategies.mayBeOne(call.arguments().get(1), at.frame())
        || at.state().object(receiver, ConfigMap.class).isEmpty()) {
      return call;
    }
    Expression key = written.arguments().get(0);
    if (!isPropertyOf(key, bean)) {
      return call;
    }
    Site site = key.site();
    Variable parameter =
        new Variable(
            site,
            bean.identifier(),
            new TypeName(site, "var", List.of(), 0),
            Optional.empty(),
            Set.of(),
            List.of());
    Expression keyOf =
        new Expression.Lambda(
            site, List.of(parameter), new Statement.ExpressionStatement(site, key));
    AbstractValue keyed =
        KeyedStrategies.of(
            call.arguments().get(1), interpreter.closures().create(keyOf, at), at.state());
    return new EvaluatedCall(call.name(), List.of(AbstractValue.opaque(), keyed), call.site());
  }

  private static boolean isPropertyOf(Expression code, Expression.Name object) {
    return code instanceof Expression.Call getter
        && getter.arguments().isEmpty()
        && getter
            .scope()
            .filter(scope -> scope.isName(object.identifier()) || isPropertyOf(scope, object))
            .isPresent();
  }

  private boolean mayChoose(ExecutionContext at) {
    return at.frame().isStartup() || interpreter.relevance().isWatched(at);
  }

  private Optional<AbstractValue> oneOf(List<TypeSymbol> beans, State state) {
    return beans.stream()
        .filter(any -> !SwitchedOffBeans.areStubs(beans))
        .map(type -> interpreter.symbolicInputs().singleton(type, state))
        .reduce(AbstractValue::join);
  }

  /**
   * Returns the classes of the beans that {@code value} can be; none if it can be anything else.
   */
  private List<TypeSymbol> beansOf(AbstractValue value, State state) {
    if (value instanceof AbstractValue.Choice) {
      List<TypeSymbol> known =
          value.alternatives().stream()
              .flatMap(each ->
                  state
                      .object(each, HeapObject.Instance.class)
                      .map(HeapObject.Instance::type)
                      .filter(
                          type -> state.singleton(type.qualifiedName()).equals(each.onlyObject()))
                      .stream())
              .toList();
      return known.size() == value.alternatives().size() ? known : List.of();
    }
    return value
        .typeIfOpaque()
        .filter(type -> value.sources().isEmpty() && type.arrayDepth() == 0)
        .map(interpreter.callTargets()::rivalBeans)
        .orElse(List.of());
  }
}
