package dev.eoslint.analyzer.link;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ProtocolSite;
import dev.eoslint.analyzer.facts.ProtocolSite.Timing;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ProducerCall.Kind;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Weighs the claim that a step of the protocol is missing against all places in the sources that
 * make that step. One execution shows neither callbacks nor what other callers do with a producer.
 */
final class OtherCalls {
  private final List<ProtocolSite> sites;

  OtherCalls(FactCollector facts) {
    Set<Site> completed =
        facts.scopes().stream()
            .filter(
                scope -> scope.ends().stream().anyMatch(end -> end.outcome() == Outcome.COMMITTED))
            .map(ScopeFact::begin)
            .collect(Collectors.toSet());
    // Code that runs a whole transaction leaves the producer as it found it.
    this.sites =
        facts.seen(ProtocolSite.class).stream()
            .map(each ->
                completed.contains(each.site())
                    ? new ProtocolSite(
                        each.site(), each.kind(), each.producer(), Timing.KNOWN, each.files())
                    : each)
            .toList();
  }

  /**
   * The claim that a producer lacks a step.
   *
   * @param steps the calls of which one would settle it
   * @param site the call that needs the step
   * @param betweenCalls whether it spans the start or the end of an entry point
   */
  record MissingStep(
      Set<Kind> steps,
      Optional<ClientFact> producer,
      Site site,
      List<CallStep> path,
      boolean betweenCalls) {
    private boolean concerns(ProtocolSite other) {
      boolean inMain = producer.filter(made -> !made.programs().isEmpty()).isPresent();
      return steps.contains(other.kind())
          && !(inMain && other.timing() == Timing.UNCALLED)
          && (producer.isEmpty()
              || other.producer().isEmpty()
              || other.producer().get().creation().equals(producer.get().creation()));
    }

    /** One factory method makes different producers for different callers. */
    private boolean mayMeanAnotherProducer(ProtocolSite other) {
      return producer.isPresent()
          && other.producer().filter(it -> !it.isSameObject(producer.get())).isPresent();
    }

    private Set<String> files() {
      return Stream.of(
              Stream.of(site),
              path.stream().map(CallStep::site),
              producer.map(ClientFact::creation).stream())
          .flatMap(places -> places)
          .map(Site::file)
          .collect(Collectors.toSet());
    }
  }

  /** Returns what is left of the proof that one execution has given. */
  Proof weigh(Proof seen, MissingStep missing) {
    List<ProtocolSite> candidates = sites.stream().filter(missing::concerns).toList();
    if (candidates.isEmpty() && missing.producer().isPresent()) {
      // No code makes the step, so the earlier calls do not matter. Nor does the path, except for
      // an abort, which only a run that fails needs.
      boolean anyPath = !missing.steps().equals(Set.of(Kind.ABORT));
      return seen == Proof.UNKNOWN_START || (seen == Proof.UNKNOWN_PATH && anyPath)
          ? Proof.COMPLETE
          : seen;
    }
    return candidates.stream().map(other -> limit(other, missing)).reduce(seen, Proof::and);
  }

  boolean mayAllMeanOtherProducers(MissingStep missing) {
    return missing.producer().isPresent()
        && sites.stream().filter(missing::concerns).allMatch(missing::mayMeanAnotherProducer);
  }

  /** Returns whether the sources show the step. */
  boolean refute(MissingStep missing) {
    return weigh(Proof.COMPLETE, missing) == Proof.REFUTED;
  }

  /** A class and its super classes are as near as the parts of one file. */
  private boolean isNear(ProtocolSite other, MissingStep missing) {
    Set<String> files = missing.files();
    return files.contains(other.site().file())
        || !Collections.disjoint(files, other.files())
        || sites.stream()
            .anyMatch(own ->
                files.contains(own.site().file()) && own.files().contains(other.site().file()));
  }

  private Proof limit(ProtocolSite other, MissingStep missing) {
    // Any call initializes a producer for good, while a transaction can have ended again.
    boolean lasting = other.kind() == Kind.INITIALISE && missing.betweenCalls();
    if ((other.timing() == Timing.KNOWN && !lasting)
        || (other.timing() == Timing.UNCALLED && !missing.betweenCalls())) {
      return Proof.COMPLETE;
    }
    if (lasting && missing.mayMeanAnotherProducer(other)) {
      return Proof.OTHER_CODE;
    }
    boolean same = (lasting && other.producer().isPresent()) || isNear(other, missing);
    return same && (other.timing() == Timing.DEFERRED || missing.betweenCalls())
        ? Proof.REFUTED
        : Proof.OTHER_CODE;
  }
}
