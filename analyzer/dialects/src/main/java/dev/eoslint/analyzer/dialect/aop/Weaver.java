package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes the method of Spring's proxy that runs {@code @Around} advice, so that the advice is
 * followed like any other code:
 *
 * <pre>{@code
 * Target target = this;
 * return aspect.advice(new ProceedingJoinPoint() {
 *   Object proceed() { return target.method(a, b); }
 *   Object[] getArgs() { return new Object[] {a, b}; }
 * }, a);
 * }</pre>
 */
public record Weaver(MethodSymbol advice, MethodSymbol target) {

  /** Marks the methods that are written here. */
  private static final String WOVEN = "<woven>";

  private static final String TARGET = "target of the proxy";

  public static boolean hasWritten(MethodSymbol method) {
    return method.declaration().modifiers().contains(WOVEN);
  }

  /** Returns the proxy's method; nothing if it is not known whether or how the advice runs. */
  public Optional<MethodSymbol> proxy() {
    if (!isCertainBean(advice.owner()) || !isCertainBean(target.owner()) || !isOutermost()) {
      return Optional.empty();
    }
    List<Expression> arguments = new ArrayList<>(List.of(joinPoint()));
    for (Variable parameter : advice.declaration().parameters().stream().skip(1).toList()) {
      Optional<Expression> bound = bound(parameter);
      if (bound.isEmpty()) {
        return Optional.empty();
      }
      arguments.add(bound.get());
    }
    Variable self =
        new Variable(
            site(),
            TARGET,
            type(target.owner().qualifiedName()),
            Optional.of(new Expression.This(site(), Optional.empty())),
            Set.of(),
            List.of());
    Expression aspect =
        new Expression.Cast(
            site(), type(advice.owner().qualifiedName()), new Expression.Unsupported(site()));
    Method declared = target.declaration();
    Expression call =
        new Expression.Call(site(), Optional.of(aspect), advice.declaration().name(), arguments);
    return Optional.of(
        new MethodSymbol(
            target.owner(),
            method(
                declared.name(),
                declared.parameters(),
                declared.returnType(),
                List.of(new Statement.LocalVariables(site(), List.of(self)), returning(call)))));
  }

  private static boolean isCertainBean(TypeSymbol type) {
    return has(type, Set.of("Component", "Service", "Repository", "Configuration")::contains)
        && !has(type, LibraryName.BEAN_CONDITION::matches);
  }

  private static boolean has(TypeSymbol type, Predicate<String> names) {
    return type.declaration().annotations().stream().anyMatch(it -> names.test(it.simpleName()));
  }

  /** The order among other advice is only known for an ordered aspect and a transaction. */
  private boolean isOutermost() {
    Callee callee = Callee.of(target);
    Predicate<String> others = LibraryName.PROXY_ANNOTATION::matches;
    Predicate<String> all = others.or("Transactional"::equals);
    boolean ordered =
        advice.owner().declaration().annotation("Order").stream()
            .flatMap(order -> order.member("value").stream())
            .anyMatch(value ->
                value instanceof Expression.Literal
                    || value.lastName().filter("HIGHEST_PRECEDENCE"::equals).isPresent());
    return !target.declaration().variableArity()
        && callee.onClass().stream().noneMatch(mark -> is(mark, all))
        && callee.onMethod().stream().noneMatch(mark -> is(mark, ordered ? others : all));
  }

  private static boolean is(Callee.Mark mark, Predicate<String> names) {
    return names.test(mark.annotation().simpleName());
  }

  /** Returns the argument or the annotation that the pointcut binds to a parameter. */
  private Optional<Expression> bound(Variable parameter) {
    List<String> names =
        advice.declaration().annotations().stream()
            .flatMap(annotation -> AnnotationValue.of(annotation, "value", advice.owner()).stream())
            .flatMap(value -> value.text().stream())
            .flatMap(pointcut -> LibraryName.ARGS_DESIGNATOR.partOf(pointcut).stream())
            .flatMap(args -> Stream.of(args.split(",", -1)))
            .map(String::strip)
            .takeWhile(name -> !name.equals(".."))
            .toList();
    int index = names.indexOf(parameter.name());
    if (index >= 0 && index < arguments().size()) {
      return Optional.of(arguments().get(index));
    }
    JavaType type = advice.owner().resolve(parameter.type());
    return Callee.of(target).marks().anyMatch(mark -> is(mark, type.simpleName()::equals))
        ? Optional.of(new Expression.Unsupported(site()))
        : Optional.empty();
  }

  private Expression joinPoint() {
    Statement proceed =
        returning(
            new Expression.Call(
                site(),
                Optional.of(new Expression.Name(site(), TARGET)),
                target.declaration().name(),
                arguments()));
    TypeName object = type("Object");
    Variable changed =
        new Variable(site(), "new arguments", object, Optional.empty(), Set.of(), List.of());
    Statement all = returning(new Expression.ArrayCreation(site(), arguments()));
    TypeName parent = type("org.aspectj.lang.ProceedingJoinPoint");
    TypeDeclaration body =
        new TypeDeclaration(
            site(),
            site(),
            TypeDeclaration.Kind.CLASS,
            /* name= */ "",
            /* typeParameters= */ List.of(),
            /* extended= */ List.of(parent),
            /* implemented= */ List.of(),
            /* fields= */ List.of(),
            List.of(
                method("proceed", List.of(), object, List.of(proceed)),
                method("proceed", List.of(changed), object, List.of(proceed)),
                method("getArgs", List.of(), object, List.of(all))),
            /* initialisers= */ List.of(),
            /* enumConstants= */ List.of(),
            /* recordComponents= */ List.of(),
            /* memberTypes= */ List.of(),
            /* modifiers= */ Set.of(),
            /* annotations= */ List.of());
    return new Expression.Creation(site(), parent, List.of(), Optional.of(body));
  }

  private List<Expression> arguments() {
    return target.declaration().parameters().stream()
        .<Expression>map(parameter -> new Expression.Name(parameter.site(), parameter.name()))
        .toList();
  }

  private Method method(
      String name, List<Variable> parameters, TypeName result, List<Statement> body) {
    return new Method(
        site(),
        site(),
        name,
        parameters,
        /* variableArity= */ false,
        result,
        Optional.of(new Statement.Block(site(), body)),
        Set.of(WOVEN),
        List.of());
  }

  private Statement returning(Expression value) {
    return new Statement.Return(site(), Optional.of(value));
  }

  private TypeName type(String name) {
    return new TypeName(site(), name, List.of(), 0);
  }

  private Site site() {
    return target.declaration().nameSite();
  }
}
