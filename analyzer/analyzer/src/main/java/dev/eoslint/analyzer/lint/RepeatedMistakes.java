package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Folds the findings that repeat one mistake, which its author changes in one go, into one finding:
 * a call that a method repeats, the {@code catch} blocks of a method around the same call, or one
 * hand-off or recovering operator throughout a file. A line that the common settings of several
 * clients lack is one mistake too, and so are findings with a {@linkplain Mistakes#causesOf common
 * cause}, and the {@link Repetitions} of a finding by other rules.
 *
 * <p>Nothing else may join findings at different places. A folded finding keeps its parts, so that
 * a baseline or the merge base accepts them one by one.
 */
final class RepeatedMistakes {

  private record MistakeKey(Site pipeline, Site scope, String name) {}

  private record Place(Suspect suspect, Flow flow) {}

  private static final String CATCH = "catch";

  private final MissingLines missingLines;
  private final Map<Site, List<Place>> places;
  private final Map<Site, List<ProvenHarm>> buffers;

  RepeatedMistakes(KafkaApplication application, MissingLines missingLines) {
    this.missingLines = missingLines;
    this.places =
        application.flows().stream()
            .flatMap(flow -> flow.review().suspects().stream().map(it -> new Place(it, flow)))
            .collect(Collectors.groupingBy(place -> place.suspect().site()));
    this.buffers =
        application
            .hazards(ProvenHarm.class)
            .filter(harm -> harm.kind() == ProvenHarm.Kind.BUFFERED)
            .collect(Collectors.groupingBy(ProvenHarm::site));
  }

  /**
   * Returns one finding for each repeated mistake, at the first of its most severe places that has
   * a counterexample.
   */
  List<Finding> fold(List<Finding> findings, Mistakes mistakes) {
    Repetitions repetitions = new Repetitions(findings, new RepeatedCauses(missingLines));
    Map<Optional<Finding>, List<Finding>> byCause =
        findings.stream().sorted().collect(Collectors.groupingBy(repetitions::causeOf));
    return groups(byCause.getOrDefault(Optional.empty(), List.of()), mistakes)
        .map(group ->
            Stream.concat(
                    group.stream(),
                    group.stream()
                        .flatMap(
                            part -> byCause.getOrDefault(Optional.of(part), List.of()).stream()))
                .sorted(Finding.WORST_FIRST)
                .toList())
        .map(Repetitions::folded)
        .sorted()
        .toList();
  }

  private Stream<List<Finding>> groups(List<Finding> findings, Mistakes mistakes) {
    Comparator<Finding> bestShown =
        Finding.WORST_FIRST
            .thenComparing(each -> commitOfBatch(each.site()).isPresent())
            .thenComparing(each -> each.counterexample().isEmpty())
            .thenComparing(Comparator.naturalOrder());
    return mistakes.byCause(findings).stream()
        .sorted(Comparator.comparing(same -> same.get(0), bestShown))
        .collect(Collectors.groupingBy(same -> groupOf(same.get(0))))
        .values()
        .stream()
        .map(group -> group.stream().flatMap(List::stream).toList());
  }

  private List<Object> groupOf(Finding finding) {
    Set<MissingLines.Line> lines = missingLines.of(finding);
    return lines.isEmpty() || finding.severity() == Severity.ERROR
        ? List.of(finding.rule(), finding.strictSeverity(), finding.confidence(), causeOf(finding))
        : List.of(finding.rule(), finding.confidence(), lines);
  }

  /** Returns what is equal for the places of one mistake, which the same pipelines must run. */
  private Object causeOf(Finding finding) {
    Site site = finding.site();
    Set<MistakeKey> keys =
        places.getOrDefault(site, List.of()).stream()
            .flatMap(place -> mistakeKeyOf(place.suspect(), place.flow()).stream())
            .collect(Collectors.toSet());
    if (finding.severity() == Severity.ERROR || missingLines.isFixable(finding)) {
      return finding;
    } else if (keys.isEmpty()) {
      return commitOfBatch(site).orElse(site);
    }
    Set<String> guarded =
        finding.related().stream()
            .filter(any -> keys.stream().anyMatch(each -> each.name().equals(CATCH)))
            .flatMap(place -> suspectsAt(place.site()))
            .map(Suspect::name)
            .collect(Collectors.toSet());
    return List.of(keys, finding.message(), finding.fix(), guarded);
  }

  private static Optional<MistakeKey> mistakeKeyOf(Suspect suspect, Flow flow) {
    Site site = suspect.site();
    boolean isCatch = suspect.form() == Suspect.Form.CATCH_BLOCK;
    if (isCatch || suspect.outcome() == Suspect.Outcome.WORK) {
      return Stream.of(List.of(flow.origin().declaration()), flow.reached(), flow.review().code())
          .flatMap(List::stream)
          .filter(method -> method.contains(site) && !method.equals(site))
          .max(Site::compareTo)
          .map(method -> new MistakeKey(flow.entry(), method, isCatch ? CATCH : suspect.name()));
    }
    // The listener of a bulk write is told of failed items and of a failed request in two ways.
    boolean isOperator =
        suspect.kind() == Suspect.Kind.HANDLER && suspect.form() == Suspect.Form.CALL;
    // The functions of a topology are steps of their own, although one file holds them all.
    return (suspect.kind() == Suspect.Kind.HAND_OFF || isOperator)
            && flow.origin().kind() != Flow.Kind.TOPOLOGY
        ? Optional.of(new MistakeKey(flow.entry(), Site.startOf(site.file()), suspect.name()))
        : Optional.empty();
  }

  /** A list that does not outlive its records only holds them for a commit that comes too early. */
  private Optional<Site> commitOfBatch(Site list) {
    return buffers.getOrDefault(list, List.of()).stream()
        .filter(any -> suspectsAt(list).anyMatch(it -> it.kind() == Suspect.Kind.COUNTEREXAMPLE))
        .map(ProvenHarm::other)
        .filter(commit -> commit.file().equals(list.file()))
        .findFirst();
  }

  private Stream<Suspect> suspectsAt(Site site) {
    return places.getOrDefault(site, List.of()).stream().map(Place::suspect);
  }
}
