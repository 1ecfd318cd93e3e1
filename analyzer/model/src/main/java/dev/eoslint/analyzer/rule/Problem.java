package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a rule says of one place. The run turns it into a {@link Finding} by adding what the rule
 * is.
 *
 * @param site the narrowest place that shows the problem
 * @param message one short sentence: what is wrong here, with the concrete values
 * @param related places that explain the problem, in reading order
 * @param path the calls that lead from the entry point to {@code site}, outermost first; empty when
 *     there is no call in between
 * @param severity the severity of this problem when it differs from the rule's own
 * @param confidence the confidence of this problem when it differs from the rule's own
 * @param why the consequence or the cause, in full sentences; empty if the rule gives none
 * @param fix what to change, spelled for the user's framework and file format; empty if the rule
 *     gives none
 * @param intent what an automatic fix is to do; empty if no fix is certain to be correct
 * @param counterexample a run in which the problem does harm; empty if the rule gives none
 * @param mitigation why the problem may not be worth a warning; empty if nothing says so
 * @param causes values that it shares with the problems of its rule that one change would settle
 * @param evidence what a loss or duplicate rests on; the run fills it
 * @param proof how far a break of the transaction protocol is proven
 * @param circumstances the facts that can make it less severe than its rule
 * @param fixDetails its fix as code, and the cause that it shares with others
 * @param choices how the calls with several targets that lead to it came to theirs
 */
@Api
public record Problem(
    Site site,
    String message,
    List<RelatedSite> related,
    List<RelatedSite> path,
    Optional<Severity> severity,
    Optional<Confidence> confidence,
    String why,
    String fix,
    Optional<FixIntent> intent,
    Counterexample counterexample,
    Optional<Mitigation> mitigation,
    List<Object> causes,
    Optional<EvidenceClass> evidence,
    Optional<Proof> proof,
    List<Circumstance> circumstances,
    FixDetails fixDetails,
    List<TargetChoice> choices) {

  /** Copies the lists. */
  public Problem {
    related = List.copyOf(related);
    path = List.copyOf(path);
    causes = List.copyOf(causes);
    circumstances = List.copyOf(circumstances);
    choices = List.copyOf(choices);
  }

  /** Returns a problem without related places, with the rule's own severity and confidence. */
  @Api
  public static Problem at(Site site, String message) {
    return new Problem(
        site,
        message,
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        "",
        "",
        Optional.empty(),
        Counterexample.NONE,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        FixDetails.NONE,
        List.of());
  }

  /** Returns this problem with one more related place; a place already named is not repeated. */
  public Problem withRelated(Site place, String label) {
    if (place.equals(site) || related.stream().anyMatch(known -> known.site().equals(place))) {
      return this;
    }
    List<RelatedSite> extended = new ArrayList<>(related);
    extended.add(new RelatedSite(place, label));
    return with(copy -> copy.related = extended);
  }

  /** Returns this problem with the calls that lead to it. */
  public Problem withPath(List<CallStep> steps) {
    List<RelatedSite> labelled =
        steps.stream()
            .map(step -> new RelatedSite(step.site(), "calls " + step.description()))
            .toList();
    return with(copy -> copy.path = labelled).withChoices(TargetChoice.along(steps));
  }

  /** Returns this problem with the choices of call targets on which it rests. */
  public Problem withChoices(List<TargetChoice> chosen) {
    return with(copy -> copy.choices = chosen);
  }

  /** Returns this problem with its own severity. */
  @Api
  public Problem withSeverity(Severity own) {
    return with(copy -> copy.severity = Optional.of(own));
  }

  /** Returns this problem with its own confidence. */
  public Problem withConfidence(Confidence own) {
    return with(copy -> copy.confidence = Optional.of(own));
  }

  /** Returns this problem with its consequence or cause. */
  @Api
  public Problem withWhy(String text) {
    return with(copy -> copy.why = text);
  }

  /** Returns this problem with the change that solves it. */
  @Api
  public Problem withFix(String text) {
    return with(copy -> copy.fix = text);
  }

  /**
   * Returns this problem with a condition before its fix, and without code, which would be pasted
   * whatever the author means.
   *
   * @param intent a sentence on when to do something else, such as suppressing the finding
   * @param first what has to precede the fix, as a clause that ends in "then "; may be empty
   */
  public Problem unless(String intent, String first) {
    return with(copy -> {
      copy.fix = intent + " Otherwise, " + first + Words.decapitalized(fix);
      copy.fixDetails = new FixDetails(Optional.empty(), fixDetails.cause(), fixDetails.place());
    });
  }

  /** Returns this problem with an automatic fix. */
  @Api
  public Problem withIntent(FixIntent automatic) {
    return with(copy -> copy.intent = Optional.of(automatic));
  }

  /** Returns this problem with a run in which it does harm. */
  @Api
  public Problem withCounterexample(Counterexample run) {
    return with(copy -> copy.counterexample = run);
  }

  /** Returns this problem with the reason why it may not be worth a warning. */
  public Problem withMitigation(Mitigation reason) {
    return with(copy -> copy.mitigation = Optional.of(reason));
  }

  /** Returns this problem with a mitigation if {@code applies}, and otherwise unchanged. */
  public Problem withMitigationIf(boolean applies, Mitigation reason) {
    return applies ? withMitigation(reason) : this;
  }

  /**
   * Returns this problem with one more cause. The open problems of a rule with an equal cause are
   * shown as one finding, at the first of the most severe. Each is still accepted on its own.
   */
  public Problem withCause(Object cause) {
    return with(copy -> copy.causes = Stream.concat(causes.stream(), Stream.of(cause)).toList());
  }

  /** Returns this problem with its evidence class. */
  public Problem withEvidence(EvidenceClass own) {
    return with(copy -> copy.evidence = Optional.of(own));
  }

  /** Returns this problem with its proof, which decides whether it gets its severity. */
  public Problem withProof(Proof own) {
    return with(copy -> copy.proof = Optional.of(own));
  }

  /** Returns this problem with one more circumstance. */
  public Problem withCircumstance(Circumstance added) {
    return with(copy ->
        copy.circumstances = Stream.concat(circumstances.stream(), Stream.of(added)).toList());
  }

  /** Returns this problem with its fix as code. */
  public Problem withSnippet(FixDetails.Snippet code) {
    return with(copy ->
        copy.fixDetails =
            new FixDetails(Optional.of(code), fixDetails.cause(), fixDetails.place()));
  }

  /**
   * Returns this problem with the cause under which it is printed. Unlike {@link #withCause}, it
   * stays a finding of its own.
   */
  public Problem printedUnder(FixDetails.Cause cause) {
    return with(copy ->
        copy.fixDetails =
            new FixDetails(fixDetails.snippet(), Optional.of(cause), fixDetails.place()));
  }

  /** Returns this problem as a part of the review of a listener. */
  public Problem reviewedAs(OpenPlace place) {
    return with(copy -> copy.fixDetails = fixDetails.at(place));
  }

  private Problem with(Consumer<MutableCopy> change) {
    MutableCopy copy = new MutableCopy();
    change.accept(copy);
    return new Problem(
        site,
        message,
        copy.related,
        copy.path,
        copy.severity,
        copy.confidence,
        copy.why,
        copy.fix,
        copy.intent,
        copy.counterexample,
        copy.mitigation,
        copy.causes,
        copy.evidence,
        copy.proof,
        copy.circumstances,
        copy.fixDetails,
        copy.choices);
  }

  private final class MutableCopy {

    List<RelatedSite> related = related();
    List<RelatedSite> path = path();
    Optional<Severity> severity = severity();
    Optional<Confidence> confidence = confidence();
    String why = why();
    String fix = fix();
    Optional<FixIntent> intent = intent();
    Counterexample counterexample = counterexample();
    Optional<Mitigation> mitigation = mitigation();
    List<Object> causes = causes();
    Optional<EvidenceClass> evidence = evidence();
    Optional<Proof> proof = proof();
    List<Circumstance> circumstances = circumstances();
    FixDetails fixDetails = fixDetails();
    List<TargetChoice> choices = choices();
  }
}
