package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Claim.Commit;
import dev.eoslint.analyzer.model.Claim.Confirmation;
import dev.eoslint.analyzer.model.Claim.Failure;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the claims of one flow into the grounds for each of its outputs and effects. */
final class FlowJudge {

  private final Flow flow;
  private final ClientEvidence clients;
  private final Surroundings surroundings;
  private final List<Claim> commits;
  private final Grounds shared;

  FlowJudge(Flow flow, Surroundings surroundings) {
    this.flow = flow;
    this.surroundings = surroundings;
    this.clients = new ClientEvidence(flow, surroundings);
    this.commits = flow.claims().stream().filter(claim -> claim.fact() instanceof Commit).toList();
    Grounds stated =
        Grounds.all(flow.claims().stream().map(FlowJudge::ofClaim))
            .and(flow.grounds())
            .and(surroundings.gapsOf(flow));
    this.shared =
        Grounds.all(
            Stream.of(
                stated,
                unstated(stated),
                clients.ofInput(),
                isTransactional()
                    ? clients
                        .ofTransactionalCommit()
                        .and(clients.ofFencedContainer())
                        .and(clients.ofAbortedInput())
                    : Grounds.NONE));
  }

  private boolean onlyProduces() {
    return flow.origin().kind() == Flow.Kind.PRODUCER;
  }

  boolean isTransactional() {
    return !commits.isEmpty()
        && commits.stream().allMatch(claim -> claim.fact() == Commit.IN_TRANSACTION);
  }

  /** Returns the commit that a crash can precede, so that the record is processed again. */
  private Optional<Claim> redelivery() {
    return commits.stream().filter(claim -> claim.fact() != Commit.BEFORE_PROCESSING).findFirst();
  }

  private static Grounds ofClaim(Claim claim) {
    Claim.Fact fact = claim.fact();
    if (fact == Commit.BEFORE_PROCESSING
        || fact == Commit.REGARDLESS_OF_PROCESSING
        || fact == Failure.SKIPPED
        || fact == Confirmation.IGNORED) {
      return Grounds.broken(Harm.LOSS, claim.site(), claim.text());
    } else if (fact == Claim.Input.UNCOMMITTED) {
      return Grounds.broken(Harm.DUPLICATE, claim.site(), claim.text());
    }
    Grounds shown = Grounds.shown(claim.site(), claim.text());
    if (fact == Failure.RETRIED_THEN_SKIPPED) {
      return shown.and(
          Grounds.droppingUnless(
              claim.site(), "No failure outlasts the retries, after which a record is skipped."));
    }
    return fact == Failure.SET_ASIDE
        ? shown.and(
            Grounds.assumed(
                claim.site(),
                "A failed record that goes elsewhere, as to a dead-letter topic, is kept and dealt with."))
        : shown;
  }

  /** A dialect that states nothing may have said why already. */
  private Grounds unstated(Grounds stated) {
    if (onlyProduces()) {
      return Grounds.NONE;
    } else if (commits.isEmpty()) {
      return stated.gaps().stream().anyMatch(gap -> gap.doubt() == Doubt.LOSS_AND_DUPLICATE)
          ? Grounds.NONE
          : Grounds.open(
              Doubt.LOSS_AND_DUPLICATE,
              flow.entry(),
              "It is not known when this pipeline commits its offsets.",
              "Check that it commits an offset only after its record has been processed.");
    }
    boolean failures = flow.claims().stream().anyMatch(claim -> claim.fact() instanceof Failure);
    return failures || stated.gaps().stream().anyMatch(gap -> gap.doubt() != Doubt.DUPLICATE)
        ? Grounds.NONE
        : Grounds.open(
            Doubt.LOSS,
            flow.entry(),
            "It is not known what becomes of a record that fails.",
            "Check that a failed record is retried or saved.");
  }

  boolean isInTransaction(Flow.Output output) {
    return isTransactional() && isSentInTransaction(output);
  }

  static boolean isSentInTransaction(Flow.Output output) {
    return output.confirmation().filter(it -> it.fact() == Confirmation.IN_TRANSACTION).isPresent();
  }

  Grounds of(Flow.Output output) {
    Grounds own =
        shared
            .and(output.grounds())
            .and(output.producer().map(ClientEvidence::interceptors).orElse(Grounds.NONE));
    if (output.confirmation().isEmpty()) {
      return output.grounds().gaps().isEmpty()
          ? own.and(
              Grounds.open(
                      Doubt.LOSS_AND_DUPLICATE,
                      output.site(),
                      "It is not known whether a failure of this send is noticed.",
                      "Wait for its result.")
                  .reportedBy("unchecked-send"))
          : own;
    }
    Claim confirmation = output.confirmation().get();
    Grounds confirmed =
        confirmation.fact() == Confirmation.IGNORED && output.grounds().shows(Harm.LOSS)
            ? own
            : own.and(ofClaim(confirmation));
    if (isInTransaction(output)) {
      return confirmed.and(clients.ofTransactionalOutput(output));
    }
    return confirmed.and(clients.ofPlainOutput(output)).and(sentAgain(output));
  }

  private Grounds sentAgain(Flow.Output output) {
    Site site = output.site();
    KafkaApplication application = surroundings.application();
    if (!onlyProduces()) {
      String text =
          isTransactional()
              ? "This send is not in the transaction of the offsets, so a retry sends it again."
              : "No transaction holds both this send and the offset, so a crash between them sends it again.";
      return redelivery()
          .filter(commit -> !output.grounds().shows(Harm.DUPLICATE))
          .map(commit -> Grounds.broken(Harm.DUPLICATE, site, text))
          .orElse(Grounds.NONE);
    } else if (application.sending().repeated().stream()
            .anyMatch(again -> again.site().equals(site) || again.first().equals(site))
        || application.resends().stream().anyMatch(resend -> resend.again().equals(site))) {
      return Grounds.broken(
          Harm.DUPLICATE,
          site,
          "The code sends the record again after a failure that does not tell whether it was written.");
    }

    String text = "No offset is committed with this send, so a repeated call sends it again.";
    return retriedByCaller(site).and(Grounds.broken(Harm.REPETITION, site, text));
  }

  Grounds of(Flow.SideEffect side) {
    Effect effect = side.effect();
    Grounds own = side.grounds().and(EffectEvidence.ofRepeating(effect, side.grounds()));
    if (onlyProduces()) {
      String reaches = "A failure of '%s' reaches the caller.".formatted(effect.call());
      return shared
          .and(own)
          .and(Grounds.shown(effect.site(), reaches))
          .and(retriedByCaller(effect.site()));
    }
    boolean repeats = redelivery().isPresent() || side.grounds().shows(Harm.REPETITION);
    return shared.and(repeats ? own : withoutRepetition(side.grounds()));
  }

  /**
   * An early commit does not prevent the retries that the search has found, in place or by seek.
   */
  private static Grounds withoutRepetition(Grounds grounds) {
    return new Grounds(
        grounds.evidence(),
        grounds.weaknesses().stream()
            .filter(
                weakness -> weakness.harm() == Harm.LOSS || !weakness.counterexample().isEmpty())
            .toList(),
        grounds.assumptions(),
        grounds.gaps().stream().filter(gap -> gap.doubt() != Doubt.DUPLICATE).toList());
  }

  /** Returns what bears on the flow beyond its known outputs and effects. */
  Grounds ofRest() {
    Grounds unseen = flow.unseenWork();
    if (redelivery().isEmpty()) {
      return shared.and(withoutRepetition(unseen));
    }
    boolean stateOnly = isTransactional() && flow.origin().kind() == Flow.Kind.TOPOLOGY;
    boolean nothingElse = flow.outputs().isEmpty() && flow.effects().isEmpty() && !stateOnly;
    return nothingElse || (!isTransactional() && !unseen.gaps().isEmpty())
        ? shared
            .and(unseen)
            .and(
                Grounds.broken(
                    Harm.REPETITION,
                    redelivery().get().site(),
                    "A crash before the commit has the record processed again."))
        : shared.and(unseen);
  }

  private static Grounds retriedByCaller(Site site) {
    return Grounds.assumed(site, "The caller repeats an operation that fails or gives no answer.");
  }
}
