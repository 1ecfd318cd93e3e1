package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the base URL of an injected client from the syntax of its bean method, which the
 * interpreter does not run.
 */
final class BeanAddress {

  private static final Set<String> SETTERS = Set.of("baseUrl", "rootUri");
  private static final Set<String> FACTORIES = Set.of("RestClient", "WebClient");

  private BeanAddress() {}

  /**
   * Returns the base URL of the only bean of a type, or else of the only one that the user names.
   *
   * @param client the simple name of the type
   * @param user the class that uses the client
   */
  static Optional<String> of(String client, TypeSymbol user) {
    List<MethodSymbol> beans = beansOf(client, user.project()).toList();
    List<MethodSymbol> chosen =
        beans.size() == 1 ? beans : beans.stream().filter(bean -> isNamedIn(user, bean)).toList();
    return chosen.size() == 1 ? baseOf(chosen.get(0)) : Optional.empty();
  }

  /** Returns the bean methods that return a type of this simple name. */
  static Stream<MethodSymbol> beansOf(String client, JavaProject project) {
    return project.filesContaining(client).stream()
        .filter(file -> !file.test() && project.contentOf(file).contains("@Bean"))
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(type -> type.declaredMethods(method -> method.hasAnnotation("Bean")))
        .filter(bean -> bean.returnType().simpleName().equals(client));
  }

  private static boolean isNamedIn(TypeSymbol user, MethodSymbol bean) {
    return user.project().filesContaining(bean.declaration().name()).stream()
        .anyMatch(file -> file.path().equals(user.file().path()));
  }

  private static Optional<String> baseOf(MethodSymbol bean) {
    return bean.find(Expression.Call.class)
        .filter(call -> call.arguments().size() == 1 && setsBase(call))
        .findFirst()
        .map(call -> textOf(call.arguments().get(0), bean));
  }

  private static boolean setsBase(Expression.Call call) {
    return SETTERS.contains(call.name())
        || (call.name().equals("create")
            && call.scope().flatMap(Expression::lastName).filter(FACTORIES::contains).isPresent());
  }

  /** Returns a text with the placeholders of injected values, and braces for other parts. */
  private static String textOf(Expression code, MethodSymbol bean) {
    if (code instanceof Expression.Binary sum && sum.operator().equals("+")) {
      return textOf(sum.left(), bean) + textOf(sum.right(), bean);
    }
    return bean.part(code).variable().stream()
        .flatMap(variable -> variable.declaration().annotations().stream())
        .filter(annotation -> annotation.simpleName().equals("Value"))
        .flatMap(annotation -> annotation.member("value").stream())
        .findFirst()
        .or(() -> Optional.of(code))
        .flatMap(text -> ConstantTexts.of(text, bean.owner()))
        .orElse("{}");
  }
}
