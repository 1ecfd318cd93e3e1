package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads how an application sets up a library for retries. Only counts and pauses are understood:
 * anything else may exclude a failure. It does not tell the library's objects apart, so one such
 * policy leaves all of them in doubt.
 *
 * @param library the package of the library
 */
record RetrySetups(String library, JavaProject project) {
  private static final String RESILIENCE4J = "io.github.resilience4j.retry";

  private static final List<String> LIBRARIES =
      List.of(
          "org.springframework.retry",
          "org.springframework.core.retry",
          RESILIENCE4J,
          "dev.failsafe",
          "net.jodah.failsafe");

  /**
   * Returns whether the sources create the objects of {@code type}, and each retries any failure.
   */
  static boolean retriesAnyFailure(String type, JavaProject project) {
    return LIBRARIES.stream()
        .filter(type::startsWith)
        .map(library -> new RetrySetups(library, project))
        .anyMatch(setups -> setups.createsRetries() && setups.excludeNothing());
  }

  /** Returns whether Resilience4j's annotation retries any failure under these settings. */
  static boolean retriesAnyFailure(SpringEnvironment settings, JavaProject project) {
    return settings.views().stream()
            .flatMap(view -> view.under("resilience4j.retry").stream())
            .noneMatch(property -> property.key().toLowerCase(Locale.ROOT).contains("exception"))
        && new RetrySetups(RESILIENCE4J, project).excludeNothing();
  }

  private boolean createsRetries() {
    return uses().map(this::written).anyMatch(LibraryName.RETRY_CREATION::matches);
  }

  private boolean excludeNothing() {
    return types()
            .flatMap(type -> type.superTypes().stream())
            .noneMatch(type -> isPolicy(type.simpleName()))
        && uses().map(this::written).allMatch(LibraryName.PLAIN_RETRY_USE::matches);
  }

  private Stream<TypeSymbol> types() {
    return project
        .ownTypesMentioning(library)
        .filter(type -> type.source().filter(SourceFile::test).isEmpty())
        .flatMap(TypeSymbol::withAnonymous);
  }

  private Stream<TypedExpression> uses() {
    return types()
        .flatMap(type ->
            Stream.concat(type.find(Expression.Call.class), type.find(Expression.Creation.class))
                .map(expression -> new TypedExpression(expression, type)))
        .filter(this::isUse);
  }

  /** Returns whether it creates an object of the library, or is in a chain of calls on one. */
  private boolean isUse(TypedExpression code) {
    return code.expression() instanceof Expression.Creation creation
        ? isPolicy(creation.type().simpleName()) || hasTypeOfLibrary(code)
        : code.receiver().filter(on -> hasTypeOfLibrary(on) || isMadeInView(on)).isPresent();
  }

  /** Returns whether it is such a use, or a variable that is declared with one further up. */
  private boolean isMadeInView(TypedExpression value) {
    return isUse(value)
        || value
            .variable()
            .flatMap(variable ->
                variable
                    .declaration()
                    .initialiser()
                    .filter(initial ->
                        initial.site().compareTo(value.expression().site()) < 0
                            && !initial.site().contains(value.expression().site()))
                    .map(initial -> new TypedExpression(initial, variable.owner())))
            .filter(this::isMadeInView)
            .isPresent();
  }

  private boolean hasTypeOfLibrary(TypedExpression code) {
    return code.types().any(type -> type.name().startsWith(library));
  }

  private static boolean isPolicy(String simpleName) {
    return simpleName.endsWith("RetryPolicy");
  }

  /** Returns a call or creation as the patterns see it, such as {@code maxAttempts(3)}. */
  private String written(TypedExpression use) {
    String name =
        use.expression() instanceof Expression.Creation creation
            ? creation.type().simpleName()
            : use.expression().methodName().orElseThrow();
    return use.arguments()
        .map(this::writtenArgument)
        .collect(Collectors.joining(",", name + "(", ")"));
  }

  private String writtenArgument(TypedExpression argument) {
    if (argument.expression() instanceof Expression.Literal literal
        && Numerals.fitsInt(literal.text())) {
      return literal.text();
    } else if (argument.expression().isFunction()) {
      return "->";
    }
    return isMadeInView(argument) ? "made" : "_";
  }
}
