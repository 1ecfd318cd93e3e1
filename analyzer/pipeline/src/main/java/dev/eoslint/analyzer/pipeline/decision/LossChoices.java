package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells on which choices of call targets a reported loss rests. */
final class LossChoices {

  private LossChoices() {}

  /**
   * Returns the choices of {@code reported}, which stands for all losses with the {@code same}
   * cause. An open suspect only depends on the calls that lead to it: a catch around a bus loses
   * the work of whichever handler runs.
   */
  static List<TargetChoice> of(Loss reported, List<Loss> same, Optional<SuspectCandidate> suspect) {
    if (suspect.filter(open -> open.exemption().isEmpty()).isPresent()) {
      return TargetChoice.along(suspect.get().path());
    }
    boolean certain = same.stream().anyMatch(loss -> guessesOf(loss).findAny().isEmpty());
    List<TargetChoice.Guess> all = same.stream().flatMap(LossChoices::guessesOf).toList();
    return choicesOf(reported)
        .filter(choice -> !(certain && choice instanceof TargetChoice.Guess))
        .map(choice -> choice instanceof TargetChoice.Guess guess ? guess.with(all) : choice)
        .toList();
  }

  private static Stream<TargetChoice.Guess> guessesOf(Loss loss) {
    return TargetChoice.guessesAmong(choicesOf(loss).toList()).stream();
  }

  private static Stream<TargetChoice> choicesOf(Loss loss) {
    return Stream.concat(
        TargetChoice.along(loss.step().path()).stream(), loss.violation().ofFaults().stream());
  }
}
