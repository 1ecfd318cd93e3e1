package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves the problems that stand in a library to the code that relies on it, where users can
 * suppress them and where their editor shows them. One that no code of the application meets is
 * dropped.
 */
record LibraryProblems(List<Flow> flows, Peers peers) {
  List<Problem> inOwnCode(List<Problem> problems, RuleDescription rule) {
    return problems.stream().flatMap(problem -> inOwnCode(problem, rule).stream()).toList();
  }

  private Optional<Problem> inOwnCode(Problem problem, RuleDescription rule) {
    Optional<String> library = problem.site().library();
    return library.isEmpty()
        ? Optional.of(problem)
        : placeFor(problem).map(place -> moved(problem, rule, place, library.get()));
  }

  /** The nearest of the application's own places comes first: the call, then the pipeline. */
  private Optional<Site> placeFor(Problem problem) {
    List<Site> related =
        problem.related().stream()
            .map(RelatedSite::site)
            .filter(site -> !peers.contain(site))
            .toList();
    return problem.path().stream()
        .map(RelatedSite::site)
        .filter(LibraryProblems::isOwn)
        .reduce((outer, inner) -> inner)
        .or(() -> usesOf(problem.site()).min(Comparator.naturalOrder()))
        .or(() -> related.stream().filter(LibraryProblems::isOwn).findFirst())
        .or(() ->
            related.stream()
                .filter(place -> isBeside(place, problem.site()))
                .flatMap(this::usesOf)
                .findFirst());
  }

  /** Each application has its own copy of a library, and a rule may relate two applications. */
  private static boolean isBeside(Site one, Site other) {
    return moduleOf(one).equals(moduleOf(other));
  }

  private static String moduleOf(Site inLibrary) {
    return inLibrary
        .library()
        .map(jar -> inLibrary.file().substring(0, inLibrary.file().indexOf(jar + "!/")))
        .orElse(inLibrary.file());
  }

  /**
   * Returns the sends of a producer that {@code place} sets up, and the pipelines that it bears on.
   */
  private Stream<Site> usesOf(Site place) {
    List<Site> sends = new ArrayList<>();
    for (Flow flow : flows) {
      for (Flow.Output output : flow.outputs()) {
        if (output.producer().filter(producer -> FlowPlaces.setsUp(place, producer)).isPresent()) {
          Optional.of(output.site())
              .filter(LibraryProblems::isOwn)
              .or(() -> startOf(flow))
              .ifPresent(sends::add);
        }
      }
    }
    return sends.isEmpty()
        ? flows.stream()
            .filter(flow -> FlowPlaces.bearsOn(place, flow))
            .flatMap(flow -> startOf(flow).stream())
        : sends.stream();
  }

  /** Where a library polls, the pipeline starts for its user with the first method of their own. */
  private static Optional<Site> startOf(Flow flow) {
    return isOwn(flow.entry())
        ? Optional.of(flow.entry())
        : flow.reached().stream().filter(LibraryProblems::isOwn).findFirst().map(Scopes::start);
  }

  private static boolean isOwn(Site place) {
    return place.library().isEmpty();
  }

  /** What a peer does wrong with a topic is reported at the send, which itself is right. */
  private boolean isCausedByPeer(Problem problem) {
    return problem.related().stream().map(RelatedSite::site).anyMatch(peers::contain)
        && flows.stream()
            .flatMap(flow -> flow.outputs().stream())
            .anyMatch(output -> output.site().equals(problem.site()));
  }

  private Problem moved(Problem problem, RuleDescription rule, Site place, String library) {
    boolean atPeer = isCausedByPeer(problem);
    List<RelatedSite> related =
        Stream.concat(
                Stream.of(
                    new RelatedSite(
                        problem.site(), (atPeer ? "the send, in " : "the cause, in ") + library)),
                problem.related().stream().filter(each -> !each.site().equals(place)))
            .toList();
    List<RelatedSite> path =
        problem.path().stream().anyMatch(step -> step.site().equals(place))
            ? problem.path().stream().takeWhile(step -> !step.site().equals(place)).toList()
            : List.of();
    // What a bean does that may not exist is no certain error.
    Optional<String> doubt =
        flows.stream()
            .flatMap(flow -> flow.grounds().assumptions().stream())
            .filter(
                each -> !each.site().equals(problem.site()) && each.site().contains(problem.site()))
            .map(Grounds.Assumption::text)
            .findFirst();
    String why = problem.why();
    // A library is right to make the request that it is asked for. The caller repeats it.
    if (!atPeer && !rule.tags().contains("effects")) {
      why +=
          " The cause is in %s: override that part, or pass the fix on to its maintainers."
              .formatted(library);
    }
    return new Problem(
        place,
        problem.message(),
        related,
        path,
        doubt.isPresent() && problem.severity().orElse(rule.severity()) == Severity.ERROR
            ? Optional.of(Severity.WARNING)
            : problem.severity(),
        problem.confidence(),
        (why + doubt.map(text -> " This assumes: " + text).orElse("")).strip(),
        problem.fix(),
        Optional.empty(),
        problem.counterexample(),
        problem.mitigation(),
        problem.causes(),
        problem.evidence(),
        problem.proof(),
        problem.circumstances(),
        problem.fixDetails(),
        List.of());
  }
}
