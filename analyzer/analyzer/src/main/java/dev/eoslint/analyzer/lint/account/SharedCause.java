package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.rule.FixDetails;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One unread class, file or variable of a module, with all that depends on it. Each module has its
 * own, so that a build of one module reports and accepts the same as a run over all.
 *
 * @param uses at least one, in the order of their origins
 */
public record SharedCause(List<UnreadInput> uses) {

  /** Copies the uses. */
  public SharedCause {
    uses = List.copyOf(uses);
  }

  /** Returns the causes of a run. */
  public static List<SharedCause> allIn(ReadApplication read) {
    return new UnreadInputs(read)
        .all().stream()
            .sorted(Comparator.comparing(UnreadInput::origin).thenComparing(UnreadInput::name))
            .collect(
                Collectors.groupingBy(
                    input ->
                        List.of(
                            read.units().modules().owning(input.origin().file()),
                            input.name(),
                            createsClients(input)),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values()
            .stream()
            .map(SharedCause::new)
            .sorted(Comparator.comparing(cause -> cause.uses().get(0).kind()))
            .toList();
  }

  /** Returns the sentence that names it, at its first origin. */
  public FixDetails.Cause heading() {
    UnreadInput first = uses.get(0);
    String name = first.name();
    return new FixDetails.Cause(
        first.origin(),
        switch (first.kind()) {
          case CONSUMER_SETUP, PRODUCER_SETUP ->
              "'%s' creates Kafka clients, and its code was not read.".formatted(name);
          case CONTAINER_FACTORY ->
              "The consumer settings of the container factory '%s' were not found.".formatted(name);
          case CALLED_CLASS ->
              "'%s' is called in a transaction, and its code was not read.".formatted(name);
          case METHOD -> "It is unknown whether '%s' is safe to repeat.".formatted(name);
          case FILE ->
              "It is unknown which Kafka settings the clients get through %s.".formatted(name);
          case VARIABLE -> "The value of %s is unknown.".formatted(name);
        });
  }

  /** Returns the first of the causes at each place that one affects. */
  static Map<Site, SharedCause> byPlace(List<SharedCause> causes) {
    Map<Site, SharedCause> byPlace = new HashMap<>();
    causes.forEach(cause -> cause.uses.forEach(use -> byPlace.putIfAbsent(use.place(), cause)));
    return byPlace;
  }

  /**
   * Blames a missing id on the unread class that creates its module's producers, if only one does.
   */
  static CheckedItem explainMissingId(
      CheckedItem item, List<SharedCause> causes, ReadApplication read) {
    Modules modules = read.units().modules();
    List<SharedCause> creators =
        causes.stream()
            .filter(SharedCause::createsProducers)
            .filter(cause ->
                modules
                    .owning(cause.heading().site().file())
                    .equals(modules.owning(item.site().file())))
            .toList();
    return creators.size() == 1 ? creators.get(0).explain(item, read) : item;
  }

  private boolean createsProducers() {
    return uses.stream().anyMatch(use -> use.kind() == UnreadInput.Kind.PRODUCER_SETUP);
  }

  /** Returns an item with this cause. All clients of one class also get the same step. */
  CheckedItem explain(CheckedItem item, ReadApplication read) {
    UnreadInput first = uses.get(0);
    if (!createsClients(first)) {
      return item.reworded(
          item.reason(),
          item.step(),
          new FixDetails(item.fixDetails().snippet(), Optional.of(heading())));
    }
    String name = Words.afterLastDot(first.name());
    boolean ofListener =
        uses.stream()
            .anyMatch(use ->
                use.kind() == UnreadInput.Kind.CONSUMER_SETUP && use.place().equals(item.site()));
    return item.reworded(
        ofListener
            ? "The listener gets its consumer from '%s', whose settings are unknown."
                .formatted(name)
            : item.reason(),
        read.lacksLibraries().test(first.origin().file())
            ? "Pass the jar of '%s' with --classpath, or use the Maven or Gradle plugin."
                .formatted(name)
            : "Include the sources of '%s', or put its jar on the class path.".formatted(name),
        new FixDetails(Optional.empty(), Optional.of(heading())));
  }

  private static boolean createsClients(UnreadInput input) {
    return input.kind() == UnreadInput.Kind.CONSUMER_SETUP
        || input.kind() == UnreadInput.Kind.PRODUCER_SETUP;
  }
}
