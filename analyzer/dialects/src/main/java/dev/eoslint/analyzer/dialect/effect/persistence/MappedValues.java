package dev.eoslint.analyzer.dialect.effect.persistence;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sharing;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeProperties;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What one call of a MapStruct method gives to the properties of its target. */
record MappedValues(MappingMethod method, List<AbstractValue> arguments, Invocation call) {
  private static final String JAVA = "java(";

  /** Returns a value of which only is known that it comes from the arguments. */
  AbstractValue copied() {
    return Label.BODY_KEY.off(
        AbstractValue.derivedFrom(Sources.ofAll(arguments, call.state())), call.state());
  }

  /** A property stays unset if it is ignored, or if no source has one of its name. */
  boolean sets(String property) {
    return method
        .mappingOf(property)
        .map(mapping -> !AnnotationMembers.isTrue(mapping, "ignore"))
        .orElseGet(() ->
            method
                    .namedTargets()
                    .anyMatch(name -> name.equals(".") || (name + ".").startsWith(property + "."))
                || (!method.ignoresByDefault()
                    && method.sources().stream()
                        .anyMatch(index ->
                            method.nameOf(index).equals(property)
                                || mayHave(property, method.typeOf(index)))));
  }

  private static boolean mayHave(String property, JavaType source) {
    return source.declaration().isPresent()
        ? TypeProperties.has(source, property)
        : !(source.name().startsWith("java.")
                || Character.isLowerCase(source.simpleName().charAt(0)))
            || source.name().endsWith("Map");
  }

  /** Returns the value of a property that it {@link #sets}, as exactly as a key needs it. */
  AbstractValue of(String property) {
    Annotation mapping = method.mappingOf(property).orElse(null);
    if (mapping == null) {
      return read(property);
    }
    return evaluated(mapping, "expression")
        .or(() -> method.text(mapping, "constant").map(CallObjects::constant))
        .orElseGet(() -> converted(read(method.text(mapping, "source").orElse(property)), mapping));
  }

  private AbstractValue converted(AbstractValue source, Annotation mapping) {
    Optional<String> qualifier = method.text(mapping, "qualifiedByName");
    if (qualifier.isPresent()) {
      return method
          .siblings()
          .map(MappingMethod::method)
          .filter(each ->
              each.declaration().body().isPresent()
                  && each.declaration().annotations().stream()
                      .anyMatch(named -> method.text(named, "value").equals(qualifier)))
          .findFirst()
          .map(converter -> invoke(converter, List.of(source)))
          .orElseGet(this::copied);
    }
    return source instanceof AbstractValue.Null
        ? evaluated(mapping, "defaultExpression")
            .or(() -> method.text(mapping, "defaultValue").map(CallObjects::constant))
            .orElse(source)
        : source;
  }

  /** Runs a method that the mapper itself implements. */
  @CanIgnoreReturnValue
  AbstractValue invoke(MethodSymbol own, List<AbstractValue> given) {
    return call.engine()
        .invoke(
            own,
            call.receiver().orElseGet(AbstractValue::opaque),
            given,
            call.state(),
            call.frame(),
            call.site());
  }

  /** Follows a path that starts at a parameter, or at a property of one. */
  private AbstractValue read(String path) {
    List<String> names = List.of(path.replace('.', ' ').split(" ", -1));
    for (int index : method.sources()) {
      boolean property = TypeProperties.has(method.typeOf(index), names.get(0));
      if (index < arguments.size() && (property || method.nameOf(index).equals(names.get(0)))) {
        AbstractValue value = arguments.get(index);
        for (String name : names.subList(property ? 0 : 1, names.size())) {
          value = field(value, name);
        }
        return value;
      }
    }
    return copied();
  }

  private AbstractValue field(AbstractValue owner, String name) {
    return call.state()
        .object(owner, Instance.class)
        .filter(made ->
            made.isCreated()
                && made.sharing() != Sharing.EXPOSED
                && made.type().field(name).isPresent())
        .map(made -> made.fields().getOrDefault(name, new AbstractValue.Null()))
        .or(() -> PlainObjects.replacement(owner, name, call.state()))
        .orElseGet(this::copied);
  }

  /** An expression can calculate a column of a loaded row from its old value. */
  void assignExpressions() {
    String target = method.nameOf(method.filled().orElseThrow());
    for (String property : method.namedTargets().toList()) {
      method
          .mappingOf(property)
          .ifPresent(mapping ->
              codeOf(mapping, "expression")
                  .ifPresent(
                      code -> run("%s.%s = %s".formatted(target, property, code), mapping.site())));
    }
  }

  private Optional<AbstractValue> evaluated(Annotation mapping, String member) {
    return codeOf(mapping, member).map(code -> run(code, mapping.site()));
  }

  private Optional<String> codeOf(Annotation mapping, String member) {
    return method
        .text(mapping, member)
        .map(String::strip)
        .filter(code -> code.startsWith(JAVA) && code.endsWith(")"))
        .map(code -> code.substring(JAVA.length(), code.length() - 1));
  }

  @CanIgnoreReturnValue
  private AbstractValue run(String code, Site site) {
    // The generated class can have an import that the mapper's file lacks.
    if (code.contains("randomUUID()") && !code.contains("?")) {
      return AbstractValue.of(new Value.Random("UUID.randomUUID()", List.of(site)));
    }
    return method
        .mapper()
        .project()
        .frontend()
        .expression(code, site)
        .map(body ->
            new Expression.Lambda(
                site,
                method.method().declaration().parameters(),
                new Statement.ExpressionStatement(body.site(), body)))
        .map(lambda ->
            new Closure(
                lambda,
                Map.of(),
                call.receiver().orElseGet(AbstractValue::opaque),
                method.method().owner()))
        .map(
            closure -> call.run(call.state().reference(closure), arguments, Engine.Timing.IN_PLACE))
        .orElseGet(AbstractValue::opaque);
  }
}
