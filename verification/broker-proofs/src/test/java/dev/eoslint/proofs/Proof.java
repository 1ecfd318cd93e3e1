package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The programs of a rule, and what eoslint must say of them. The test that is named after the rule
 * declares it as {@code PROOF} and runs the programs, and {@link ProofLintTest} lints them.
 *
 * <p>Beside the programs there may be other files of the application, such as a deployment: those
 * of both programs in the same folder, those of one in the folder {@code wrong} or {@code
 * repaired}. Where there are several programs, each is a module of its own.
 *
 * @param rule the name of the rule
 * @param wrong the sources of the programs that do what the rule forbids
 * @param repaired the sources of the programs that do what the page of the rule recommends
 * @param consequences the other rules that report the mistake of the wrong programs
 * @param shared the rules that have an info on the wrong and the repaired programs alike
 */
record Proof(
    String rule,
    List<Path> wrong,
    List<Path> repaired,
    List<String> consequences,
    List<String> shared) {

  Proof(String rule, Path wrong, Path repaired) {
    this(rule, List.of(wrong), List.of(repaired), List.of(), List.of());
  }

  Proof(String rule, Class<?> wrong, Class<?> repaired) {
    this(rule, Repository.sourceOf(wrong), Repository.sourceOf(repaired));
  }

  /** Returns a proof whose rule looks at several programs together. */
  static Proof of(String rule, List<Class<?>> wrong, List<Class<?>> repaired) {
    return new Proof(rule, sourcesOf(wrong), sourcesOf(repaired), List.of(), List.of());
  }

  /** Returns the proof that the test of a rule declares. */
  static Proof declaredFor(String rule) {
    StringBuilder test = new StringBuilder("dev.eoslint.proofs.");
    for (String word : rule.split("-", -1)) {
      test.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
    }
    test.append("Test");
    try {
      return (Proof) Class.forName(test.toString()).getDeclaredField("PROOF").get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(test + " must declare a package-private constant PROOF.", e);
    }
  }

  /** Returns this proof for a mistake that has a second consequence, which another rule reports. */
  Proof alsoReportedBy(String other) {
    return new Proof(
        rule,
        wrong,
        repaired,
        Stream.concat(consequences.stream(), Stream.of(other)).toList(),
        shared);
  }

  /**
   * Returns this proof for programs that both go on after a failed send, so that it can be seen.
   */
  Proof inBoth(String info) {
    return new Proof(rule, wrong, repaired, alsoReportedBy(info).consequences(), List.of(info));
  }

  private static List<Path> sourcesOf(List<Class<?>> programs) {
    return programs.stream().<Path>map(Repository::sourceOf).toList();
  }

  /**
   * Closes a proof whose programs were run: what was observed must be what the page says.
   *
   * @param harm what the wrong program did, without a final period
   * @param repair what the repaired program did, without a final period
   */
  void observed(String harm, String repair) {
    confirm(Observation.now(rule, harm, repair));
  }

  /**
   * Closes a proof whose programs were run with other clients than those of this build.
   *
   * @param clients the clients
   * @param harm what the wrong program did, without a final period
   * @param repair what the repaired program did, without a final period
   */
  void observedWith(Clients clients, String harm, String repair) {
    confirm(Observation.with(clients, rule, harm, repair));
  }

  private void confirm(Observation observation) {
    assertThat(this)
        .as("Only the PROOF of the rule's test is linted.")
        .isEqualTo(declaredFor(rule));
    Observations.ofRepository().confirm(observation);
  }
}
