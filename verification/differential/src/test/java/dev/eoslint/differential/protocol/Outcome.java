package dev.eoslint.differential.protocol;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What eoslint says about a program, beside what its runs show.
 *
 * @param masked the claims that show only if an earlier illegal call is let through, such as a
 *     commit without a begin after a send without one
 * @param refuted the claims that no run has shown
 * @param observed the violations of the runs that were needed to decide that
 */
record Outcome(
    Program program,
    List<Claim> claims,
    List<Claim> masked,
    List<Claim> refuted,
    Set<Violation> observed,
    Optional<Violation> breakOfEveryRun) {
  static Outcome of(Program program, Compilation compilation, Path scratch) throws Exception {
    List<Claim> claims = Claim.about(program.writeTo(scratch.resolve(program.name())));
    Runner runner = new Runner(program, compilation);
    Set<Violation> observed = new LinkedHashSet<>();
    List<Claim> unshown = unshown(claims, runner, false, observed);
    // Without an illegal call, the lenient runs would be the same.
    List<Claim> refuted =
        observed.isEmpty() ? unshown : unshown(unshown, runner, true, new HashSet<>());
    List<Claim> masked = unshown.stream().filter(claim -> !refuted.contains(claim)).toList();
    return new Outcome(program, claims, masked, refuted, observed, runner.breakOfEveryRun());
  }

  /** Tries one input after the other, until all claims have shown. */
  private static List<Claim> unshown(
      List<Claim> claims, Runner runner, boolean lenient, Set<Violation> observed)
      throws Exception {
    List<Claim> unshown = new ArrayList<>(claims);
    for (Scenario.Input input : Scenario.Input.values()) {
      if (!unshown.isEmpty()) {
        observed.addAll(runner.violationsFrom(Scenario.of(input, lenient)));
        unshown.removeIf(claim -> observed.stream().anyMatch(claim::isShownBy));
      }
    }
    return unshown;
  }

  boolean isRefuted() {
    return !refuted.isEmpty();
  }

  boolean alwaysBreaks() {
    return breakOfEveryRun.isPresent();
  }

  /** A refuted finding fails the build too, but only by luck, so it catches nothing. */
  boolean isMissed() {
    return alwaysBreaks()
        && claims.stream()
            .noneMatch(claim -> claim.isAboutOneProcess() && !refuted.contains(claim));
  }

  /** Says in one line why it is refuted. */
  String refutation() {
    return "No run shows "
        + refuted
        + " The runs show "
        + observed.stream()
            .map(each -> each.kind() + "@" + each.lines().stream().findFirst().orElse(""))
            .distinct()
            .toList();
  }

  /** Says in one line why it is missed. */
  String miss() {
    Violation violation = breakOfEveryRun.orElseThrow();
    return "Every run breaks: " + violation.kind() + " at " + violation.lines();
  }
}
