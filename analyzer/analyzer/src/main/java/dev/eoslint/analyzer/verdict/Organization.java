package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.OutputVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Topic;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Joins the pipelines of a repository and of its peers into one map. */
public final class Organization {

  private final List<Service> own;
  private final Peers peers;
  private final Map<String, List<Servers>> ownClusters = new HashMap<>();

  /** Prepares the map of a repository with the services {@code own}. */
  public Organization(List<Service> own, Peers peers) {
    this.own = own;
    this.peers = peers;
    for (Use use : own.stream().flatMap(Organization::uses).toList()) {
      ownClusters.computeIfAbsent(use.topic(), first -> new ArrayList<>()).add(use.servers());
    }
  }

  private record Use(String topic, Servers servers) {}

  private static Stream<Use> uses(Service service) {
    return Stream.concat(
        service.writes().stream().map(write -> new Use(write.topic(), write.servers())),
        service.reads().stream().map(read -> new Use(read.topic(), read.servers())));
  }

  /**
   * Returns the map, with the repository's own pipelines first.
   *
   * @param ofPeers the pipelines as the maps have them, by the name of their peer
   */
  public GuaranteeMap map(
      List<PipelineVerdict> pipelines, Map<String, List<PipelineVerdict>> ofPeers) {
    List<PipelineVerdict> all = new ArrayList<>(pipelines);
    for (Peers.Peer peer : peers.all()) {
      ofPeers.getOrDefault(peer.name(), List.of()).forEach(each -> all.add(adopted(each, peer)));
    }
    return Verdicts.map(all);
  }

  private PipelineVerdict adopted(PipelineVerdict pipeline, Peers.Peer peer) {
    String prefix = "@" + peer.name() + "/";
    List<Service> services =
        peer.services().stream().filter(each -> each.module().equals(pipeline.module())).toList();
    Grounds aborted = abortedInput(pipeline, services);
    UnaryOperator<Verdict> verdict =
        stated ->
            aborted.weaknesses().isEmpty()
                ? stated
                : new Verdict(Routes.compose(stated.guarantee(), Guarantee.AT_LEAST_ONCE), aborted);
    UnaryOperator<String> mechanism = stated -> aborted.weaknesses().isEmpty() ? stated : "";
    return new PipelineVerdict(
        prefix + pipeline.id(),
        pipeline.name(),
        pipeline.kind(),
        pipeline.framework(),
        pipeline.module(),
        pipeline.site(),
        pipeline.inputs().stream().map(topic -> placed(topic, services)).toList(),
        pipeline.outputs().stream()
            .map(it ->
                new OutputVerdict(
                    prefix + it.id(),
                    placed(it.topic(), services),
                    it.sites(),
                    mechanism.apply(it.mechanism()),
                    verdict.apply(it.verdict())))
            .toList(),
        pipeline.effects().stream()
            .map(it ->
                new EffectVerdict(
                    prefix + it.id(),
                    it.call(),
                    it.kind(),
                    it.sites(),
                    mechanism.apply(it.mechanism()),
                    verdict.apply(it.verdict())))
            .toList(),
        verdict.apply(pipeline.verdict()),
        List.of(),
        List.of(),
        List.of(),
        Optional.of(peer.name()),
        /* transactional= */ false);
  }

  /** A peer may have judged its pipeline without knowing who writes the input in transactions. */
  private Grounds abortedInput(PipelineVerdict pipeline, List<Service> services) {
    return Grounds.all(
        services.stream()
            .flatMap(service -> service.reads().stream())
            .filter(read ->
                read.isolation() == Service.Isolation.READ_UNCOMMITTED
                    && read.naming() != Service.Naming.OPEN)
            .filter(
                read -> read.pipelines().contains(pipeline.id()) && isWrittenInTransactions(read))
            .map(read ->
                Grounds.broken(
                    Grounds.Harm.DUPLICATE,
                    read.site(),
                    "'%s' is written in transactions, and read_uncommitted delivers the aborted attempts too."
                        .formatted(read.topic()))));
  }

  private boolean isWrittenInTransactions(Service.Read read) {
    return peers.writingInTransactions(read.topic(), read.servers()).findAny().isPresent()
        || own.stream()
            .flatMap(service -> service.writes().stream())
            .anyMatch(write ->
                write.transactional()
                    && write.topic().equals(read.topic())
                    && !write.servers().differFrom(read.servers()));
  }

  /** A topic on another cluster gets another name, so that no route leads from here to it. */
  private Topic placed(Topic topic, List<Service> services) {
    List<Servers> here = ownClusters.getOrDefault(topic.name(), List.of());
    List<Servers> there =
        services.stream()
            .flatMap(Organization::uses)
            .filter(use -> use.topic().equals(topic.name()))
            .map(Use::servers)
            .toList();
    boolean apart =
        !here.isEmpty()
            && !there.isEmpty()
            && here.stream().allMatch(one -> there.stream().allMatch(one::differFrom));
    return apart ? new Topic(topic.name() + " (other cluster)", topic.resolved()) : topic;
  }
}
