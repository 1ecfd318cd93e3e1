package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which places in code and settings belong to a flow. */
final class FlowPlaces {

  private FlowPlaces() {}

  /** Returns whether {@code place} is an effect or a send of a flow, or sets up its producer. */
  static boolean isWorkOf(Site place, Flow flow) {
    return flow.effects().stream().anyMatch(each -> each.effect().site().equals(place))
        || flow.outputs().stream()
            .anyMatch(output ->
                output.site().equals(place)
                    || output.producer().filter(each -> setsUp(place, each)).isPresent());
  }

  /** Returns whether a flow runs the code at {@code place}, or its consumer is set up there. */
  static boolean bearsOn(Site place, Flow flow) {
    return flow.entry().equals(place)
        || flow.origin().declaration().contains(place)
        || flow.consumer().filter(consumer -> setsUp(place, consumer)).isPresent()
        || flow.reached().stream().anyMatch(code -> code.contains(place))
        || flow.claims().stream().anyMatch(claim -> claim.site().equals(place))
        || flow.grounds().weaknesses().stream().anyMatch(weakness -> weakness.site().equals(place));
  }

  /** Returns those of the flows through its line that a problem is about. */
  static List<Flow> closestTo(Problem problem, Collection<Flow> flows) {
    return closestTo(Stream.concat(problem.path().stream(), problem.related().stream()), flows);
  }

  /** Returns those of some flows that run the most of {@code places}, in their order. */
  static List<Flow> closestTo(Stream<RelatedSite> places, Collection<Flow> flows) {
    List<Site> sites = places.map(RelatedSite::site).toList();
    NavigableMap<Long, List<Flow>> byShare =
        flows.stream()
            .collect(
                Collectors.groupingBy(
                    flow -> sites.stream().filter(site -> bearsOn(site, flow)).count(),
                    TreeMap::new,
                    Collectors.toList()));
    return byShare.isEmpty() ? List.of() : byShare.lastEntry().getValue();
  }

  /** Returns whether {@code place} creates or configures a client. */
  static boolean setsUp(Site place, Client client) {
    return client.creation().equals(place)
        || (client instanceof Producer producer
            && producer.identities().stream().anyMatch(id -> id.site().contains(place)))
        || client.configs().stream()
            .anyMatch(config ->
                config.beginning().filter(place::equals).isPresent()
                    || config.settings().stream()
                        .anyMatch(setting -> setting.site().contains(place)));
  }
}
