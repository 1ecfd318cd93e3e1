package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the names in a {@link BeanExpression} mean. The interpreter runs each step as the Java code
 * that does the same, and what it cannot compute is unknown.
 *
 * @param user the class whose annotation has the expression
 * @param ownName the name by which the expression refers to the bean of that class
 */
public record ExpressionScope(
    SpringBeans beans,
    BeanFactory factory,
    TypeSymbol user,
    String ownName,
    Site site,
    Execution at) {

  AbstractValue bean(String name) {
    if (name.equals(ownName)) {
      return at.engine().singleton(user, at.state());
    }
    List<SpringBeans.Bean> made = beans.seenBy(user).named(name);
    List<TypeSymbol> classes = classesCalled(name);
    if (made.size() + classes.size() != 1) {
      return AbstractValue.opaque();
    }
    return made.isEmpty()
        ? at.engine().singleton(classes.getFirst(), at.state())
        : factory.create(made.getFirst(), at);
  }

  /** Returns the classes whose bean has this name. Boot calls bound ones {@code prefix-class}. */
  private List<TypeSymbol> classesCalled(String name) {
    JavaProject project = user.project();
    if (name.contains("-") && name.contains(".")) {
      return type(name.substring(name.lastIndexOf('-') + 1)).stream().toList();
    }
    return Stream.concat(
            project.sources().javaFilesNamed(Words.capitalized(name)).stream(),
            project.filesContaining("(\"" + name + "\")").stream())
        .distinct()
        .flatMap(file -> project.typesIn(file).stream())
        .filter(type -> type.isConcreteClass() && SpringBeans.nameOf(type).equals(name))
        .filter(type -> beans.makerOf(type).isEmpty() && beans.mayRegister(type))
        .filter(type -> !beans.activation().excludes(type))
        .toList();
  }

  private Optional<TypeSymbol> type(String binaryName) {
    return user.project().type(binaryName.replace('$', '.'));
  }

  AbstractValue constant(String type, String field) {
    return type(type)
        .map(owner -> run(owner, List.of(), none -> new Expression.Name(site, field)))
        .orElseGet(AbstractValue::opaque);
  }

  AbstractValue staticCall(String type, String method, List<AbstractValue> arguments) {
    return type(type)
        .map(owner ->
            run(
                owner,
                arguments,
                names -> new Expression.Call(site, Optional.empty(), method, names)))
        .orElseGet(AbstractValue::opaque);
  }

  /** Returns the entry of a map, or else the result of a getter, an accessor or a field. */
  AbstractValue property(AbstractValue holder, String name) {
    if (at.state().object(holder, ConfigMap.class).isPresent()) {
      return element(holder, AbstractValue.known(name, site));
    }
    Optional<TypeSymbol> type = at.state().object(holder, Instance.class).map(Instance::type);
    return Stream.of(BeanProperties.getterOf(name), name)
        .filter(method ->
            type.map(known -> !known.methods(method, 0).isEmpty()).orElse(method.equals(name)))
        .findFirst()
        .map(method -> call(holder, method, List.of()))
        .orElseGet(() ->
            run(
                user,
                List.of(holder),
                names -> new Expression.Select(site, names.getFirst(), name)));
  }

  AbstractValue element(AbstractValue holder, AbstractValue key) {
    return call(holder, "get", List.of(key));
  }

  AbstractValue call(AbstractValue holder, String method, List<AbstractValue> arguments) {
    if (method.equals("split") && arguments.size() == 1) {
      return holder
          .text()
          .filter(any -> arguments.getFirst().text().equals(Optional.of(",")))
          .map(any -> holder)
          .orElseGet(AbstractValue::opaque);
    }
    return run(
        user,
        Stream.concat(Stream.of(holder), arguments.stream()).toList(),
        names ->
            new Expression.Call(
                site, Optional.of(names.getFirst()), method, names.subList(1, names.size())));
  }

  AbstractValue listOf(List<AbstractValue> items) {
    return at.state().reference(Sequence.ofJust(items));
  }

  /** Returns the value of the code that {@code body} makes of the names for {@code values}. */
  private AbstractValue run(
      TypeSymbol in, List<AbstractValue> values, Function<List<Expression>, Expression> body) {
    Map<String, AbstractValue> variables = new LinkedHashMap<>();
    values.forEach(value -> variables.put("$" + variables.size(), value));
    Expression code =
        body.apply(
            variables.keySet().stream()
                .<Expression>map(name -> new Expression.Name(site, name))
                .toList());
    Expression lambda =
        new Expression.Lambda(site, List.of(), new Statement.ExpressionStatement(site, code));
    AbstractValue function =
        at.state().reference(new Closure(lambda, variables, new AbstractValue.Null(), in));
    return at.engine().run(function, List.of(), at.state(), at.frame(), Engine.Timing.IN_PLACE);
  }
}
