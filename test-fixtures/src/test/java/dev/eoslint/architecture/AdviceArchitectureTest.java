package dev.eoslint.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A fix is chosen once, by {@link SuggestedFix}, and from candidates that state what they need. */
final class AdviceArchitectureTest {

  @Test
  void onlySuggestedFixMakesJavaCode() {
    assertThat(callsOf(FixDetails.Snippet.class, "java").map(AdviceArchitectureTest::classOf))
        .containsOnly("SuggestedFix");
  }

  /** The others write an entry of the settings, a suppression, and a masked copy. */
  @Test
  void snippetsInOtherLanguagesHaveFewAuthors() {
    assertThat(
            ProductClasses.ALL.get(FixDetails.Snippet.class).getConstructorCallsToSelf().stream()
                .map(call -> call.getOriginOwner().getSimpleName()))
        .isSubsetOf("Snippet", "FixDetails", "SettingsEntry", "AcceptingComment");
  }

  /** {@code NotChecked} passes on the snippet of an item or a finding. */
  @Test
  void onlySuggestedFixAttachesSnippet() {
    assertThat(callsOf(Problem.class, "withSnippet").map(AdviceArchitectureTest::classOf))
        .containsOnly("SuggestedFix", "NotChecked");
  }

  /** {@code PerInstanceId} gets problems that have no fix yet. */
  @Test
  void noRuleChangesTheFixOfProblemThatItIsGiven() {
    assertThat(
            Stream.concat(callsOf(Problem.class, "withFix"), callsOf(SuggestedFix.class, "addTo"))
                .filter(call -> call.getOriginOwner().getName().startsWith("dev.eoslint.rules."))
                .map(call -> call.getOrigin())
                .filter(AdviceArchitectureTest::takesProblem)
                .map(method -> method.getOwner().getSimpleName() + "." + method.getName()))
        .containsOnly("PerInstanceId.offer");
  }

  private static boolean takesProblem(JavaCodeUnit method) {
    return method.getRawParameterTypes().stream().anyMatch(it -> it.isEquivalentTo(Problem.class));
  }

  private static Stream<JavaCodeUnitAccess<?>> callsOf(Class<?> type, String method) {
    JavaClass owner = ProductClasses.ALL.get(type);
    return Stream.<JavaCodeUnitAccess<?>>concat(
            owner.getMethodCallsToSelf().stream(), owner.getMethodReferencesToSelf().stream())
        .filter(call -> call.getName().equals(method));
  }

  private static String classOf(JavaCodeUnitAccess<?> call) {
    return call.getOriginOwner().getSimpleName();
  }
}
