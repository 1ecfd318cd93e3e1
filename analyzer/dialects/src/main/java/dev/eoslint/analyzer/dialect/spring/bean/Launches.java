package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The application contexts that one method starts, and the classes that each is made from.
 *
 * <p>Source: {@code SpringApplication} and {@code SpringApplicationBuilder} of Spring Boot.
 */
final class Launches {
  static final List<String> LAUNCHERS = List.of("SpringApplication", "SpringApplicationBuilder");

  private static final Set<String> STRUCTURING =
      Set.of("child", "sibling", "parent", "sources", "addPrimarySources");

  private final MethodSymbol method;
  private final IdentityHashMap<Expression, Optional<Context>> evaluated = new IdentityHashMap<>();
  private final List<Context> contexts = new ArrayList<>();
  private boolean readable = true;

  /** A context without children: the class that starts it, and its sources with the inherited. */
  record Launch(String program, Set<TypeSymbol> roots) {}

  private static final class Context {
    final Set<TypeSymbol> sources = new LinkedHashSet<>();
    Optional<Context> parent = Optional.empty();
  }

  private Launches(MethodSymbol method) {
    this.method = method;
  }

  /** Returns what {@code method} starts; nothing if a part of that cannot be read. */
  static Optional<List<Launch>> in(MethodSymbol method) {
    Launches launches = new Launches(method);
    method
        .find(Expression.class)
        .filter(each -> each instanceof Expression.Call || each instanceof Expression.Creation)
        .forEach(launches::contextOf);
    return launches.readable ? Optional.of(launches.leaves()) : Optional.empty();
  }

  private List<Launch> leaves() {
    List<Context> parents = contexts.stream().flatMap(each -> each.parent.stream()).toList();
    return contexts.stream()
        .filter(each -> !parents.contains(each))
        .map(leaf -> new Launch(method.owner().qualifiedName(), withInherited(leaf)))
        .toList();
  }

  private Set<TypeSymbol> withInherited(Context leaf) {
    return Stream.iterate(
            Optional.of(leaf), Optional::isPresent, each -> each.flatMap(it -> it.parent))
        .limit(contexts.size())
        .flatMap(Optional::stream)
        .flatMap(each -> each.sources.stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** A builder, its application and the context that it returns are one thing here. */
  private Optional<Context> contextOf(Expression expression) {
    Optional<Context> known = evaluated.get(expression);
    if (known == null) {
      // Half-typed code can define a variable by itself.
      evaluated.put(expression, Optional.empty());
      known = evaluate(expression);
      evaluated.put(expression, known);
    }
    return known;
  }

  private Optional<Context> evaluate(Expression expression) {
    if (expression instanceof Expression.Creation creation
        && LAUNCHERS.contains(method.owner().resolve(creation.type()).simpleName())) {
      return Optional.of(create(Optional.empty(), creation.arguments()));
    }
    if (expression instanceof Expression.Name) {
      return method
          .part(expression)
          .variable()
          .map(StepBack::toValues)
          .filter(values ->
              values.size() == 1
                  && method.declaration().site().contains(values.get(0).expression().site()))
          .flatMap(values -> contextOf(values.get(0).expression()));
    }
    if (!(expression instanceof Expression.Call call)) {
      return Optional.empty();
    }
    if (call.name().equals("run")
        && call.scope()
            .flatMap(Expression::lastName)
            .filter("SpringApplication"::equals)
            .isPresent()) {
      return Optional.of(create(Optional.empty(), call.arguments().stream().limit(1).toList()));
    }
    Optional<Context> receiver = call.scope().flatMap(this::contextOf);
    readable &= receiver.isPresent() || !STRUCTURING.contains(call.name());
    return receiver.map(context -> apply(call, context));
  }

  private Context apply(Expression.Call call, Context receiver) {
    List<Expression> arguments = call.arguments();
    return switch (call.name()) {
      case "child" -> create(Optional.of(receiver), arguments);
      case "sibling" -> create(receiver.parent, arguments);
      case "sources", "addPrimarySources" -> add(arguments, receiver);
      case "parent" -> {
        receiver.parent =
            arguments.stream()
                .findFirst()
                .flatMap(this::contextOf)
                .or(() -> Optional.of(create(receiver.parent, arguments)));
        yield receiver;
      }
      default -> receiver;
    };
  }

  private Context create(Optional<Context> parent, List<Expression> sources) {
    Context context = new Context();
    context.parent = parent;
    contexts.add(context);
    return add(sources, context);
  }

  private Context add(List<Expression> sources, Context context) {
    for (Expression source : sources) {
      if (source instanceof Expression.ArrayCreation array) {
        add(array.elements(), context);
      } else {
        Optional<TypeSymbol> type =
            source instanceof Expression.ClassLiteral literal
                ? method.owner().resolve(literal.type()).symbol()
                : Optional.empty();
        type.ifPresent(context.sources::add);
        readable &= type.isPresent();
      }
    }
    return context;
  }
}
