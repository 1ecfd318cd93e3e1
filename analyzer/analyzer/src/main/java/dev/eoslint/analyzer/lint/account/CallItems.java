package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.EntityChange;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnconfirmedKey;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.SettingsEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives an effect in a transaction its outcome. It passes only on grounds that nothing disputes.
 */
record CallItems(MainFindings findings, Objections objections) {

  /** Returns the item of an effect; none if its finding fails the run. */
  Stream<CheckedItem> of(Effect effect) {
    Site site = inOwnCode(effect);
    if (effect.repetition() == Repetition.READS_ONLY) {
      return Stream.of(ofApparentRead(effect, site));
    }

    // A finding elsewhere also points to the check or the insert that it relies on.
    Optional<Finding> finding =
        findings
            .about(MainCheck.EFFECTS, site)
            .filter(each ->
                each.site().equals(site)
                    || effect.isUnguarded()
                    || objections.claimsForAnotherSystem(effect));
    if (finding.isPresent()) {
      return MainFindings.itemOf(
          finding.get(), Items.EFFECTS, info -> MainFindings.undecided(info, Items.EFFECTS));
    }
    List<Finding> repeats = findings.warningsOfRepeat(site);
    if (!repeats.isEmpty()) {
      return Stream.of(Items.EFFECTS.failed(site, repeats));
    }
    Optional<Objections.Objection> objection = objections.to(effect);
    if (effect.basis() == Effect.Basis.GIVEN_KEY
        && objection.filter(each -> !each.onlyLoss()).isEmpty()) {
      return Stream.of(
          Items.EFFECTS.notApplicable(
              site,
              "'%s' only overwrites, under a key that an earlier write or the caller decides."
                  .formatted(effect.call())));
    } else if (objection.filter(Objections.Objection::onlyLoss).isPresent()
        && passed(effect, site).isPresent()) {
      return Stream.of(
          Items.EFFECTS.notApplicable(
              site,
              passed(effect, site).orElseThrow().reason()
                  + " Whether it can be lost was not checked, and no main check covers that."));
    }
    return Stream.of(
        passed(effect, site)
            .filter(any -> objection.isEmpty())
            .or(() -> declared(effect, site))
            .orElseGet(() ->
                objection
                    .filter(each -> !each.onlyLoss())
                    .map(each -> disputed(effect, site, each))
                    .orElseGet(() -> withoutGrounds(effect, site))
                    .withCureSeen(objections.doubtOnlyKeyOf(effect))));
  }

  /**
   * Returns the item of a call that only its name shows to be a query. A POST that is no search may
   * do more.
   */
  private static CheckedItem ofApparentRead(Effect effect, Site site) {
    return effect.basis() == Effect.Basis.UNKNOWN_EFFECT
        ? Items.EFFECTS.notChecked(
            site,
            "Only its path suggests that the POST of '%s' is a query.".formatted(effect.call()),
            SettingsEntry.stepFor(effect),
            showing(SettingsEntry.snippetOf(effect)))
        : Items.EFFECTS.notApplicable(
            site, "By its name and its use, '%s' is a query.".formatted(effect.call()));
  }

  /**
   * Returns the item of a write in code that consumes no records, which its database rolls back.
   */
  static CheckedItem ofRolledBack(Site site, String write) {
    return Items.EFFECTS.notApplicable(
        site,
        "'%s' is part of the database's transaction, and no record is redelivered."
            .formatted(write));
  }

  /** Returns the item of a write that only dirty checking makes. */
  static CheckedItem ofChange(EntityChange change) {
    if (change.ofSender()) {
      return ofRolledBack(change.site(), change.field());
    }
    return change.repeatable()
        ? Items.EFFECTS.passed(
            change.site(),
            PassGrounds.OfCall.SAME_STATE,
            "A retry gives '%s' the same value.".formatted(change.field()))
        : Items.EFFECTS.notChecked(
            change.site(),
            "A retry may give '%s' another value, or change another row.".formatted(change.field()),
            Items.review("a retry stores the same value in the same row"));
  }

  private Optional<CheckedItem> passed(Effect effect, Site site) {
    if (effect.grounds().isPresent()) {
      return Optional.of(
          Items.EFFECTS.passed(
              site,
              effect.grounds().get(),
              "A repeat of '%s' leaves the same state.".formatted(effect.call())));
    }
    // A retry that a check stops never gets to a unique key.
    return effect.evidence().stream()
        .filter(guard -> holds(guard, effect))
        .sorted(
            Comparator.comparing(guard -> guard.kind() != IdempotencyEvidence.Kind.DUPLICATE_CHECK))
        .flatMap(guard ->
            guard.grounds().stream()
                .map(grounds -> Items.EFFECTS.passed(site, grounds, guarded(effect, guard))))
        .findFirst();
  }

  /**
   * Returns whether a guard is proven for this effect. Only the search shows that a check stops a
   * redelivery, and that a mark in another system is stored in time.
   */
  private boolean holds(IdempotencyEvidence guard, Effect effect) {
    boolean needsSearch =
        (guard.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK
                && !objections.isOnlyOfSenders(effect))
            || guard.domain().filter(store -> store != effect.kind().domain()).isPresent();
    return guard.accepted()
        && !effect.failsOnRetry()
        && !(guard.kind() == IdempotencyEvidence.Kind.REJECTING_INSERT
            && objections.doubtRepeatOf(guard.site()))
        && (!needsSearch
            || (objections.haveTried(effect)
                && effect.evidence().stream()
                    .noneMatch(each -> each.kind() == IdempotencyEvidence.Kind.UNCONFIRMED_CHECK)));
  }

  private static Optional<CheckedItem> declared(Effect effect, Site site) {
    return effect.evidence().stream()
        .filter(guard -> guard.kind() == IdempotencyEvidence.Kind.DECLARED)
        .findFirst()
        .map(guard -> Items.EFFECTS.accepted(site, guarded(effect, guard)));
  }

  private static String guarded(Effect effect, IdempotencyEvidence guard) {
    return "'%s' is guarded: %s.".formatted(effect.call(), guard.description());
  }

  /**
   * Returns the item of a call that its verdict doubts. One that a repeat is known to duplicate
   * gets no entry to paste that would hide it.
   */
  private static CheckedItem disputed(Effect effect, Site site, Objections.Objection objection) {
    if (objection.remedy().isPresent()
        && effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT) {
      return Items.EFFECTS.notChecked(site, objection.reason(), objection.remedy().get());
    }
    return Items.EFFECTS.notChecked(
        site,
        objection.reason(),
        objection.remedy().map(remedy -> remedy + " ").orElse("") + SettingsEntry.stepFor(effect),
        showing(SettingsEntry.snippetOf(effect)));
  }

  private static CheckedItem withoutGrounds(Effect effect, Site site) {
    if (UnconfirmedKey.isOnlyGuardOf(effect)) {
      return Items.EFFECTS.notChecked(
          site,
          UnconfirmedKey.reason(effect),
          UnconfirmedKey.STEP,
          showing(SettingsEntry.keySnippetOf(effect)));
    } else if (effect.basis() == Effect.Basis.REMOVED_INPUT) {
      return Items.EFFECTS.notChecked(
          site,
          "A retry may fail, since it needs what '%s' has removed.".formatted(effect.call()),
          "Remove it after the commit, or let a retry go on if it is missing.");
    } else if (effect.basis() == Effect.Basis.DOUBTED_STATE) {
      return Items.EFFECTS.notChecked(
          site,
          "A repeat of '%s' may leave another state: %s.".formatted(effect.call(), effect.reason()),
          SettingsEntry.stepFor(effect),
          showing(SettingsEntry.snippetOf(effect)));
    }
    String reason =
        effect.evidence().stream()
            .filter(IdempotencyEvidence::accepted)
            .findFirst()
            .map(guard -> doubtOf(guard, effect))
            .orElseGet(() ->
                switch (effect.repetition()) {
                  case SAME_END_STATE ->
                      "'%s' is not seen to write the same data under the same key in a retry."
                          .formatted(effect.call());
                  case ADDS_ANOTHER_EFFECT ->
                      "No abort undoes '%s', and %s.".formatted(effect.call(), effect.reason());
                  case ADDS_OR_FAILS, UNDECIDED, READS_ONLY ->
                      "It is not known what a repeat of '%s' does.".formatted(effect.call());
                });
    return Items.EFFECTS.notChecked(
        site, reason, SettingsEntry.stepFor(effect), showing(SettingsEntry.snippetOf(effect)));
  }

  private static FixDetails showing(Optional<FixDetails.Snippet> entry) {
    return new FixDetails(entry, Optional.empty());
  }

  /** Returns a sentence on a guard that is seen but not proven, with the place of that guard. */
  private static String doubtOf(IdempotencyEvidence guard, Effect effect) {
    Site place = guard.site();
    String where = place.equals(effect.site()) ? "" : " (%s)".formatted(place.briefly());
    String doubt =
        guard.header().filter(name -> Guess.TRACING_HEADER.matches(Words.joined(name))).isPresent()
            ? "which usually only traces a request"
            : "whose value could not be traced to the record";
    return guard.kind() == IdempotencyEvidence.Kind.KEY
        ? "'%s' has %s%s, %s.".formatted(effect.call(), guard.description(), where, doubt)
        : "'%s' has a guard that is not seen to stop every retry: %s%s."
            .formatted(effect.call(), guard.description(), where);
  }

  /** Returns the place of an effect, or of the call that leads to it in a library. */
  static Site inOwnCode(Effect effect) {
    return Stream.concat(effect.path().stream().map(CallStep::site), Stream.of(effect.site()))
        .filter(site -> site.library().isEmpty())
        .reduce((outer, inner) -> inner)
        .orElse(effect.site());
  }
}
