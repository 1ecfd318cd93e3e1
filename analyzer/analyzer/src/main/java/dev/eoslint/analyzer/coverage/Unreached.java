package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.coverage.Endpoint.Role;
import dev.eoslint.analyzer.coverage.Endpoint.Use;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.CoverageGap.Kind;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the inventory with the pipelines. An endpoint that is in none is a gap. */
public final class Unreached {
  private final Map<String, List<Flow>> flowsByFile = new HashMap<>();
  private final Map<String, List<CoverageGap>> gapsByFile;
  private final Map<Site, String> names = new HashMap<>();

  /** A pipeline has the call inside a client of the project, and not the call of that client. */
  private final Set<Site> forwarding;

  private Unreached(List<Endpoint> endpoints, List<Flow> flows, List<CoverageGap> known) {
    this.gapsByFile = known.stream().collect(Collectors.groupingBy(gap -> gap.site().file()));
    this.forwarding =
        endpoints.stream()
            .filter(endpoint -> endpoint.use() == Use.FORWARDING)
            .map(Endpoint::site)
            .collect(Collectors.toSet());
    endpoints.forEach(endpoint -> names.put(endpoint.site(), endpoint.name()));
    for (Flow flow : flows) {
      Stream.of(starts(flow), flow.reached().stream(), sends(flow), producers(flow))
          .flatMap(sites -> sites.map(Site::file))
          .distinct()
          .forEach(file -> flowsByFile.computeIfAbsent(file, first -> new ArrayList<>()).add(flow));
    }
  }

  /**
   * Returns a gap for each endpoint that neither a pipeline nor a gap accounts for.
   *
   * @param flows those of all pipelines on the map
   */
  public static List<CoverageGap> gaps(
      List<Endpoint> endpoints, List<Flow> flows, List<CoverageGap> known) {
    Unreached search = new Unreached(endpoints, flows, known);
    return endpoints.stream()
        .filter(endpoint -> search.near(endpoint).noneMatch(flow -> search.holds(flow, endpoint)))
        .filter(endpoint -> !search.isGap(endpoint) && !search.isInDeadClass(endpoint))
        .map(Unreached::gap)
        .toList();
  }

  private boolean isInDeadClass(Endpoint endpoint) {
    return gapsByFile.getOrDefault(endpoint.site().file(), List.of()).stream()
        .anyMatch(gap ->
            gap.kind() == CoverageGap.Kind.DEAD_CODE && gap.site().contains(endpoint.site()));
  }

  private Stream<Flow> near(Endpoint endpoint) {
    return flowsByFile.getOrDefault(endpoint.site().file(), List.of()).stream();
  }

  private boolean holds(Flow flow, Endpoint endpoint) {
    Site site = endpoint.site();
    boolean consumes = flow.origin().kind() != Flow.Kind.PRODUCER;
    boolean startsThere = starts(flow).anyMatch(endpoint.extent()::contains);
    return switch (endpoint.role()) {
      case POLL, SHARE_POLL ->
          consumes && (flow.entry().equals(site) || pollsAgain(flow, endpoint));
      case SOURCE ->
          consumes
              && (flow.entry().equals(site)
                  || (flow.origin().kind() == Flow.Kind.TOPOLOGY && runs(flow, site)));
      case LISTENER -> consumes && startsThere;
      case CONTAINER -> consumes && (startsThere || flow.reached().contains(site));
      case INJECTED_STREAM -> flow.entry().contains(site);
      case SEND ->
          sends(flow)
              .anyMatch(
                  send -> send.equals(site) || (forwarding.contains(send) && runs(flow, site)));
      case REPLY, OUTGOING ->
          sends(flow).anyMatch(endpoint.extent()::contains)
              || (startsThere && !flow.outputs().isEmpty());
      case CLIENT ->
          Stream.concat(sends(flow), producers(flow)).anyMatch(endpoint.extent()::contains);
    };
  }

  /** A loop has one entry, and can also poll its consumer before it begins or while it waits. */
  private boolean pollsAgain(Flow flow, Endpoint poll) {
    return flow.origin().kind() == Flow.Kind.LOOP
        && runs(flow, poll.site())
        && (poll.use() == Use.RESULT_DISCARDED
            || forwarding.contains(flow.entry())
            || poll.name().equals(names.get(flow.entry())));
  }

  /** A dialect can put its gap beside the endpoint, as where a container gets its listener. */
  private boolean isGap(Endpoint endpoint) {
    return gapsByFile.getOrDefault(endpoint.site().file(), List.of()).stream()
        .anyMatch(gap ->
            gap.site().equals(endpoint.site())
                || ((endpoint.role() == Role.CONTAINER || endpoint.role() == Role.INJECTED_STREAM)
                    && (gap.kind() == Kind.UNRESOLVED_FACTORY
                        || gap.kind() == Kind.UNSUPPORTED_FRAMEWORK)
                    && endpoint.extent().contains(gap.site())));
  }

  private static CoverageGap gap(Endpoint endpoint) {
    if (endpoint.use() == Use.DEAD) {
      return gap(
          endpoint,
          Kind.DEAD_CODE,
          "the method is private, and nothing calls it",
          "Delete the method, or call it.");
    }
    return switch (endpoint.role()) {
      case POLL -> ofPoll(endpoint);
      case SHARE_POLL ->
          unreached(
              endpoint,
              "share groups get no verdict",
              "Check that each record is acknowledged only after it has been processed.");
      case SOURCE, INJECTED_STREAM ->
          unreached(
              endpoint,
              "its records were not followed to what processes them",
              "Build the whole topology or chain from one method, or review it yourself.");
      case LISTENER ->
          unreached(
              endpoint,
              "no method was found that gets its records",
              "Annotate a method of a concrete bean that is active, or review the listener yourself.");
      case CONTAINER ->
          unreached(
              endpoint,
              "the listener of a container that is made in code was not followed",
              "Declare it with @KafkaListener, or review its container manually.");
      case SEND ->
          unreached(
              endpoint,
              "no caller was found that gives it a known producer",
              "Check that the call can run and keep its client in a field, or review the send yourself.");
      case REPLY, OUTGOING ->
          unreached(
              endpoint,
              "the result of the method was not followed to a topic",
              "Return the record from a Kafka listener, or review the send yourself.");
      case CLIENT ->
          unreached(
              endpoint,
              "no call of this client was reached",
              "Include the sources that call it, or review their sends yourself.");
    };
  }

  private static CoverageGap ofPoll(Endpoint poll) {
    return poll.use() == Use.RESULT_DISCARDED
        ? unreached(
            poll,
            "its records are discarded",
            "Check that the consumer seeks back, or commits nothing, after such a poll.")
        : unreached(
            poll,
            "its records were not followed to a loop that processes them",
            "Poll, process and commit in one loop, or review this consumer yourself.");
  }

  private static CoverageGap unreached(Endpoint endpoint, String why, String remedy) {
    return gap(endpoint, Kind.UNREACHED_CODE, why, remedy);
  }

  private static CoverageGap gap(Endpoint endpoint, Kind kind, String why, String remedy) {
    return new CoverageGap(
        endpoint.site(),
        kind,
        "%s in '%s' is in no pipeline: %s.".formatted(endpoint.name(), endpoint.member(), why),
        remedy);
  }

  private static boolean runs(Flow flow, Site site) {
    return flow.origin().declaration().contains(site)
        || flow.reached().stream().anyMatch(code -> code.contains(site));
  }

  private static Stream<Site> starts(Flow flow) {
    return Stream.of(flow.entry(), flow.origin().declaration());
  }

  private static Stream<Site> sends(Flow flow) {
    return flow.outputs().stream().map(Flow.Output::site);
  }

  private static Stream<Site> producers(Flow flow) {
    return flow.outputs().stream()
        .flatMap(output -> output.producer().stream())
        .map(Producer::creation);
  }
}
