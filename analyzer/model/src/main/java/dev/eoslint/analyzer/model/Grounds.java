package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a verdict rests on. No text holds a line number, so that a map can be committed.
 *
 * @param evidence what the sources show in its favor
 * @param weaknesses what the sources show against a stronger verdict
 * @param assumptions what it takes for granted
 * @param gaps what the sources leave open
 */
@Api
public record Grounds(
    List<Evidence> evidence,
    @Api List<Weakness> weaknesses,
    List<Assumption> assumptions,
    List<Gap> gaps) {

  /** Says nothing. */
  public static final Grounds NONE = new Grounds(List.of(), List.of(), List.of(), List.of());

  /** Copies the lists without repetition. */
  public Grounds {
    evidence = evidence.stream().distinct().toList();
    weaknesses = weaknesses.stream().distinct().toList();
    assumptions = assumptions.stream().distinct().toList();
    gaps = gaps.stream().distinct().toList();
  }

  /** A fact that supports a verdict, in one sentence. */
  public record Evidence(Site site, String text) {}

  /**
   * A fact that rules out a stronger verdict, in one sentence.
   *
   * @param counterexample a run that does the harm; empty if none is known
   */
  @Api
  public record Weakness(
      Harm harm, @Api Site site, @Api String text, @Api Counterexample counterexample) {}

  /**
   * What a verdict takes for granted, in one sentence.
   *
   * @param dropsRecords whether the framework is set up to drop a record when it does not hold
   */
  public record Assumption(Site site, String text, boolean dropsRecords) {}

  /**
   * Something that the sources do not decide.
   *
   * @param reason one sentence: what is not known
   * @param remedy one sentence: what would settle it
   * @param rules the rules whose finding at this place reports the same problem
   */
  public record Gap(
      Doubt doubt,
      Site site,
      String reason,
      String remedy,
      GapKind kind,
      ClassPathAdvice advice,
      List<String> rules,
      GapSubject subject) {

    /** Copies the rules. */
    public Gap {
      rules = List.copyOf(rules);
    }

    /** Creates a gap that the code leaves undecided. */
    public Gap(Doubt doubt, Site site, String reason, String remedy) {
      this(
          doubt,
          site,
          reason,
          remedy,
          GapKind.UNDECIDED,
          ClassPathAdvice.NONE,
          List.of(),
          GapSubject.CODE);
    }

    /** Returns the same gap with another doubt. */
    public Gap withDoubt(Doubt other) {
      return new Gap(other, site, reason, remedy, kind, advice, rules, subject);
    }

    /** Returns the same gap with another subject. */
    public Gap about(GapSubject other) {
      return new Gap(doubt, site, reason, remedy, kind, advice, rules, other);
    }
  }

  /** Why a gap is open. Later releases may add more. */
  public enum GapKind {
    UNDECIDED,
    UNSEEN_CODE,
    ANALYSIS_LIMIT,
    UNKNOWN_SETTING,
    /** A finding is at its place. */
    FINDING,
    /** The producer may reject a call in its current state. */
    REJECTED_CALL,
    /** A harm depends on a condition whose outcome is not known. */
    UNKNOWN_CONDITION,
    /** No failure was tried at a call. */
    UNREACHED_CALL,
    /** What the first run has stored may lead its retry another way. */
    DIVERGENT_RETRY,
    /** The run asked for no finding that a search of the pipeline could give. */
    NOT_SEARCHED,
    /** The code gets records from a consumer that was not found. */
    UNKNOWN_CONSUMER,
    /** A call of an inbox class may change what its work does, or skip a new record. */
    UNPROVEN_INBOX,
    /** The key of a write is not seen to come from the record. */
    UNTRACED_KEY
  }

  /** What a failure can do to a record. */
  public enum Harm {
    /** Its output or effect never happens. */
    LOSS,
    /** Its output or effect happens twice. */
    DUPLICATE,
    /** Code runs again for it, and the sources do not show whether that does harm. */
    REPETITION,
    /** An effect runs again for it, and a key or the nature of the effect absorbs that. */
    ABSORBED_REPETITION
  }

  /** What a gap leaves open. */
  public enum Doubt {
    LOSS,
    DUPLICATE,
    LOSS_AND_DUPLICATE
  }

  /** Returns grounds that hold one piece of evidence. */
  public static Grounds shown(Site site, String text) {
    return new Grounds(List.of(new Evidence(site, text)), List.of(), List.of(), List.of());
  }

  /** Returns grounds that hold one weakness. */
  public static Grounds broken(Harm harm, Site site, String text) {
    return broken(harm, site, text, Counterexample.NONE);
  }

  /** Returns grounds that hold one weakness with the run that shows it. */
  public static Grounds broken(Harm harm, Site site, String text, Counterexample counterexample) {
    return new Grounds(
        List.of(), List.of(new Weakness(harm, site, text, counterexample)), List.of(), List.of());
  }

  /** Returns grounds that hold one assumption. */
  public static Grounds assumed(Site site, String text) {
    return new Grounds(List.of(), List.of(), List.of(new Assumption(site, text, false)), List.of());
  }

  /** Returns grounds that assume away a failure after which the framework drops a record. */
  public static Grounds droppingUnless(Site site, String text) {
    return new Grounds(List.of(), List.of(), List.of(new Assumption(site, text, true)), List.of());
  }

  /** Returns grounds that hold one gap. */
  public static Grounds open(Doubt doubt, Site site, String reason, String remedy) {
    return open(new Gap(doubt, site, reason, remedy));
  }

  /** Returns grounds that hold one gap of a kind. */
  public static Grounds open(GapKind kind, Doubt doubt, Site site, String reason, String remedy) {
    return open(kind, doubt, site, reason, remedy, ClassPathAdvice.NONE);
  }

  /** Returns grounds that hold one gap, whose remedy ends with the guess of {@code advice}. */
  public static Grounds open(
      GapKind kind, Doubt doubt, Site site, String reason, String remedy, ClassPathAdvice advice) {
    return open(
        new Gap(
            doubt,
            site,
            reason,
            remedy + advice.guess(),
            kind,
            advice,
            List.of(),
            GapSubject.CODE));
  }

  /** Returns grounds that hold this gap. */
  public static Grounds open(Gap gap) {
    return new Grounds(List.of(), List.of(), List.of(), List.of(gap));
  }

  /** Returns grounds that hold a coverage gap, with what it means for one pipeline. */
  public static Grounds repeating(CoverageGap gap, String reason) {
    return open(
        new Gap(
                Doubt.LOSS_AND_DUPLICATE,
                gap.site(),
                reason,
                gap.remedy(),
                GapKind.UNDECIDED,
                gap.advice(),
                List.of(),
                GapSubject.CODE)
            .about(new GapSubject.Repeated(gap.kind())));
  }

  /** Returns all of {@code parts} together. */
  public static Grounds all(Stream<Grounds> parts) {
    List<Grounds> all = parts.toList();
    return new Grounds(
        all.stream().flatMap(part -> part.evidence.stream()).toList(),
        all.stream().flatMap(part -> part.weaknesses.stream()).toList(),
        all.stream().flatMap(part -> part.assumptions.stream()).toList(),
        all.stream().flatMap(part -> part.gaps.stream()).toList());
  }

  /** Returns these grounds followed by {@code other}. */
  public Grounds and(Grounds other) {
    return all(Stream.of(this, other));
  }

  /**
   * Returns these grounds with gaps that a check leaves out where one of {@code rules} has a
   * finding. They stay in the verdict, which does not depend on findings.
   */
  public Grounds reportedBy(String... rules) {
    return new Grounds(
        evidence,
        weaknesses,
        assumptions,
        gaps.stream()
            .map(it ->
                new Gap(
                    it.doubt,
                    it.site,
                    it.reason,
                    it.remedy,
                    it.kind,
                    it.advice,
                    List.of(rules),
                    it.subject))
            .toList());
  }

  /** Returns whether a weakness does {@code harm}. */
  public boolean shows(Harm harm) {
    return weaknesses.stream().anyMatch(weakness -> weakness.harm() == harm);
  }

  /** Returns these grounds with each text mapped. */
  public Grounds mapTexts(UnaryOperator<String> text) {
    return new Grounds(
        evidence.stream().map(it -> new Evidence(it.site, text.apply(it.text))).toList(),
        weaknesses.stream()
            .map(it ->
                new Weakness(
                    it.harm, it.site, text.apply(it.text), it.counterexample.mapTexts(text)))
            .toList(),
        assumptions.stream()
            .map(it -> new Assumption(it.site, text.apply(it.text), it.dropsRecords))
            .toList(),
        gaps.stream()
            .map(it ->
                new Gap(
                    it.doubt,
                    it.site,
                    text.apply(it.reason),
                    text.apply(it.remedy),
                    it.kind,
                    it.advice.mapText(text),
                    it.rules,
                    it.subject))
            .toList());
  }
}
