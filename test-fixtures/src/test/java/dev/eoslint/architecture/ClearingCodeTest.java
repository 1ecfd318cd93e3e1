package dev.eoslint.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A class that clears code on the evidence of its syntax needs complete answers of the resolver.
 */
final class ClearingCodeTest {

  /** The classes that conclude that code changes nothing, only reads or does not run. */
  private static final Set<String> CLEARING =
      Set.of(
          "EmptyCollections",
          "GeneratedData",
          "HandedCode",
          "IdleCode",
          "IdleLibraryCalls",
          "InProcessCalls",
          "InertCode",
          "ProceedingAdvice",
          "QueryMethods",
          "Reporting",
          "UnreadCalls",
          "UnusedFactories");

  /** The methods that drop whether an answer is complete. */
  private static final Set<String> SHORTCUTS =
      Set.of(
          "TypedExpression.likelyType",
          "TypedExpression.likelyCallee",
          "Resolution.found",
          "Resolution.stream",
          "Resolution.first",
          "Resolution.only",
          "StepBack.toValues",
          "StepBack.toArguments");

  @Test
  void classesThatClearCodeTakeNoShortcut() {
    assertThat(shortcutsIn(CLEARING)).as("ask Resolution.all() or isNone()").isEmpty();
  }

  @Test
  void eachListedClassExists() {
    assertThat(ProductClasses.ALL.stream().map(JavaClass::getSimpleName)).containsAll(CLEARING);
  }

  @Test
  void shortcutIsNoticed() {
    assertThat(shortcutsIn(Set.of("ProducerSyntax")))
        .contains("ProducerSyntax uses TypedExpression.likelyType");
  }

  /** Returns the shortcuts that some classes take, also in their nested classes. */
  private static List<String> shortcutsIn(Set<String> classes) {
    return ProductClasses.ALL.stream()
        .filter(type -> classes.contains(topLevelName(type)))
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(use -> SHORTCUTS.contains(targetOf(use)))
        .map(use -> topLevelName(use.getOriginOwner()) + " uses " + targetOf(use))
        .distinct()
        .sorted()
        .toList();
  }

  private static String targetOf(JavaAccess<?> use) {
    return use.getTargetOwner().getSimpleName() + "." + use.getName();
  }

  private static String topLevelName(JavaClass type) {
    return type.getName().replaceFirst(".*\\.", "").replaceFirst("\\$.*", "");
  }
}
