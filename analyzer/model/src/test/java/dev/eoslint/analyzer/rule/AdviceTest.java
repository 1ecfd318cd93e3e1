package dev.eoslint.analyzer.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdviceTest {
  private static final Precondition NEEDED = Precondition.WORK_ON_LISTENER_THREAD;

  @Test
  void givesFirstCureWithoutFailedPrecondition() {
    Problem problem =
        advised(cure("a", Answer.FAILS), cure("b", Answer.HOLDS), cure("c", Answer.HOLDS));

    assertThat(problem.fix()).isEqualTo("Call b.");
    assertThat(problem.fixDetails().snippet()).contains(FixDetails.Snippet.java("b();"));
  }

  @Test
  void statesUnknownPreconditionInText() {
    Problem problem = advised(cure("a", Answer.UNKNOWN), cure("b", Answer.HOLDS));

    assertThat(problem.fix()).isEqualTo("Call a; this assumes that " + NEEDED.clause() + ".");
    assertThat(problem.fixDetails().snippet()).contains(FixDetails.Snippet.java("a();"));
  }

  @Test
  void givesOnlyGoalIfNoCureIsLeft() {
    Problem problem = advised(cure("a", Answer.FAILS));

    assertThat(problem.fix()).isEqualTo("Reach the goal.");
    assertThat(problem.fixDetails().snippet()).isEmpty();
  }

  private static CandidateFix cure(String method, Answer answer) {
    return CandidateFix.inJava("Call " + method + ".", method + "();", List.of(NEEDED.is(answer)));
  }

  private static Problem advised(CandidateFix... cures) {
    return SuggestedFix.choose(List.of(cures), "Reach the goal.")
        .addTo(Problem.at(Site.startOf("Relay.java"), "It is wrong."));
  }
}
