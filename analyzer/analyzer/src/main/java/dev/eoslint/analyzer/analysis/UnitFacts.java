package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.link.Linker;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.source.Notice;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The immutable result of analysing one unit. It refers to no syntax tree, and holds until its
 * {@link UnitInputs} or a file that it read change.
 *
 * @param model what the code and its configuration show
 * @param claimed the shared sources and the property files that the unit has covered
 * @param gaps what could not be checked
 * @param notices what could not be parsed, and where the analysis itself failed
 * @param parsed the paths of the Java files that were parsed
 * @param unseenTypes the classes that get the records of its application and are not in the sources
 * @param endpoints where its own modules consume or send, by their syntax alone
 * @param overrun present if its jars were past their budget, so that the facts must not be used
 */
record UnitFacts(
    KafkaApplication model,
    Claims claimed,
    List<CoverageGap> gaps,
    List<Notice> notices,
    Set<String> parsed,
    Map<ApplicationModule, Set<String>> unseenTypes,
    List<Endpoint> endpoints,
    Optional<LibraryBudget.Overrun> overrun) {

  /** Adds the facts of another part of the same unit. */
  UnitFacts and(UnitFacts other) {
    Map<ApplicationModule, Set<String>> unseen = new HashMap<>(unseenTypes);
    other.unseenTypes.forEach((module, types) ->
        unseen.merge(module, types, (own, more) -> new LinkedHashSet<>(union(own, more))));
    return new UnitFacts(
        Linker.join(model, other.model),
        Claims.union(List.of(claimed, other.claimed)),
        union(gaps, other.gaps),
        union(notices, other.notices),
        Set.copyOf(union(parsed, other.parsed)),
        Map.copyOf(unseen),
        union(endpoints, other.endpoints),
        overrun.or(other::overrun));
  }

  private static <T> List<T> union(Collection<T> one, Collection<T> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  UnitFacts withOverrun(Optional<LibraryBudget.Overrun> ofJars) {
    return new UnitFacts(model, claimed, gaps, notices, parsed, unseenTypes, endpoints, ofJars);
  }

  UnitFacts withNotice(Notice notice) {
    return new UnitFacts(
        model,
        claimed,
        gaps,
        Stream.concat(notices.stream(), Stream.of(notice)).toList(),
        parsed,
        unseenTypes,
        endpoints,
        overrun);
  }

  UnitFacts withInventory(List<Endpoint> inventory, List<CoverageGap> ofLibraries) {
    return new UnitFacts(
        model,
        claimed,
        Stream.concat(gaps.stream(), ofLibraries.stream()).toList(),
        notices,
        parsed,
        unseenTypes,
        inventory,
        overrun);
  }
}
