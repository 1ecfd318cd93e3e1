package dev.eoslint.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaCodeUnit;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Only the resolver matches a name in code with a declaration, or a call with a method. */
final class NameResolutionTest {

  private static final String ANALYZER = "dev.eoslint.analyzer.";

  /** Where else names are matched, and why. */
  private static final List<String> EXCEPTIONS =
      List.of(
          // The tree itself, the front end that builds it, and the resolver.
          "ir.",
          "frontend.",
          "symbols.",
          // The interpreter keeps variables by name in its frames, and dispatches on values.
          "engine.interpreter.",
          "engine.dispatch.",
          // The machine of the search does the same.
          "engine.lowering.");

  private static final Set<String> OF_NAMES =
      Set.of(
          "Expression$Name.identifier",
          "Expression$Select.name",
          "Expression.isName",
          "Expression.simpleName",
          "Expression.lastName",
          "Expression.variableName");
  private static final Set<String> OF_VARIABLES =
      Set.of(
          "Variable.name", "Statement$Catch.variable", "TypeSymbol.field", "TypeDeclaration.field");
  private static final Set<String> OF_CALLS =
      Set.of(
          "Expression$Call.name",
          "Expression$MethodReference.name",
          "Expression.methodName",
          "Expression.isCallOf");
  private static final Set<String> OF_METHODS =
      Set.of("Method.name", "TypeSymbol.methods", "TypeSymbol.methodsInAncestry");

  @Test
  void noMethodReadsBothANameAndThatOfAVariable() {
    assertThat(methodsThatUse(OF_NAMES, OF_VARIABLES))
        .as("ask TypedExpression.variable()")
        .isEmpty();
  }

  @Test
  void noMethodReadsBothTheNameOfACallAndThatOfAMethod() {
    assertThat(methodsThatUse(OF_CALLS, OF_METHODS))
        .as("ask TypedExpression.callees() or mayCall()")
        .isEmpty();
  }

  @Test
  void nobodyLooksANameUpInScope() {
    Set<String> lookups = Set.of("TypeSymbol.fieldInScope", "Expression.isName");

    assertThat(methodsThatUse(lookups, lookups))
        .as("ask TypedExpression.field() or names()")
        .isEmpty();
  }

  /** Returns the methods outside the exceptions that use a member of each set, also in a lambda. */
  private static List<String> methodsThatUse(Set<String> one, Set<String> other) {
    return ProductClasses.ALL.stream()
        .filter(type ->
            EXCEPTIONS.stream().noneMatch(exempt -> type.getName().startsWith(ANALYZER + exempt)))
        .flatMap(type -> type.getCodeUnits().stream())
        .filter(method -> uses(method, one) && uses(method, other))
        .map(method -> method.getOwner().getSimpleName() + "." + method.getName())
        .sorted()
        .toList();
  }

  private static boolean uses(JavaCodeUnit method, Set<String> members) {
    return method.getAccessesFromSelf().stream()
        .anyMatch(use ->
            use.getTargetOwner().getName().startsWith(ANALYZER)
                && members.contains(
                    use.getTargetOwner().getName().replaceFirst(".*\\.", "")
                        + "."
                        + use.getName()));
  }
}
