package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.OutputVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Promise;
import dev.eoslint.analyzer.model.guarantee.Topic;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the outputs and effects of all flows of one pipeline into its verdict. */
final class PipelineJudge {

  private static final Set<Grounds.GapKind> UNREAD =
      Set.of(
          Grounds.GapKind.UNSEEN_CODE,
          Grounds.GapKind.ANALYSIS_LIMIT,
          Grounds.GapKind.UNKNOWN_SETTING);

  private final NamedPipeline pipeline;
  private final List<DeployedFlow> flows;
  private final UnaryOperator<String> mask;
  private final Map<Topic, List<Part>> outputs =
      new TreeMap<>(Comparator.comparing(Topic::name).thenComparing(Topic::resolved));
  private final Map<String, List<Part>> effects = new TreeMap<>();
  private final Map<String, EffectKind> kinds = new HashMap<>();

  private record Part(Site site, String mechanism, Grounds grounds) {}

  PipelineJudge(NamedPipeline pipeline, List<DeployedFlow> flows, UnaryOperator<String> mask) {
    this.pipeline = pipeline;
    this.flows = flows;
    this.mask = mask;
  }

  PipelineVerdict judge(List<Promise> promises, UnaryOperator<String> folder) {
    Grounds rest =
        Grounds.all(flows.stream().map(each -> collect(each.flow(), each.surroundings())));
    List<OutputVerdict> sent =
        outputs.entrySet().stream().map(entry -> output(entry.getKey(), entry.getValue())).toList();
    List<EffectVerdict> changed =
        effects.entrySet().stream().map(entry -> effect(entry.getKey(), entry.getValue())).toList();
    Stream<Verdict> parts =
        Stream.concat(
            sent.stream().map(OutputVerdict::verdict),
            changed.stream().map(EffectVerdict::verdict));
    Verdict whole = verdict(Grounds.all(parts.map(Verdict::grounds)).and(rest.mapTexts(mask)));
    Flow flow = pipeline.first();
    return new PipelineVerdict(
        pipeline.id(),
        mask.apply(flow.origin().name()),
        flow.origin().kind(),
        flow.origin().framework(),
        folder.apply(flow.module().root()),
        flow.entry(),
        pipeline.flows().stream()
            .flatMap(each -> Topics.of(each.inputs()).stream())
            .distinct()
            .map(this::masked)
            .toList(),
        sent,
        changed,
        whole,
        isSearched() ? Advisor.on(flow, whole) : List.of(),
        promises,
        pipeline.flows().stream().flatMap(PipelineJudge::extent).distinct().sorted().toList(),
        Optional.empty(),
        pipeline.flows().stream().anyMatch(Flow::isTransactional));
  }

  private Grounds collect(Flow flow, Surroundings surroundings) {
    FlowJudge judge = new FlowJudge(flow, surroundings);
    for (Flow.Output output : flow.outputs()) {
      Part part =
          new Part(
              output.site(), judge.isInTransaction(output) ? "transaction" : "", judge.of(output));
      Topics.of(output.topic())
          .forEach(
              topic -> outputs.computeIfAbsent(masked(topic), key -> new ArrayList<>()).add(part));
    }
    for (Flow.SideEffect side : flow.effects()) {
      Effect effect = side.effect();
      String call = mask.apply(effect.call());
      kinds.putIfAbsent(call, effect.kind());
      effects
          .computeIfAbsent(call, key -> new ArrayList<>())
          .add(new Part(effect.site(), EffectEvidence.mechanism(effect), judge.of(side)));
    }
    return judge.ofRest();
  }

  private Topic masked(Topic topic) {
    return new Topic(mask.apply(topic.name()), topic.resolved());
  }

  private OutputVerdict output(Topic topic, List<Part> parts) {
    Verdict verdict = verdict(parts);
    return new OutputVerdict(
        pipeline.id() + "->" + topic.name(),
        topic,
        sites(parts),
        mechanism(parts, verdict),
        verdict);
  }

  private EffectVerdict effect(String call, List<Part> parts) {
    Verdict verdict = verdict(parts);
    return new EffectVerdict(
        pipeline.id() + "=>" + call,
        call,
        Objects.requireNonNull(kinds.get(call)),
        sites(parts),
        mechanism(parts, verdict),
        verdict);
  }

  private Verdict verdict(List<Part> parts) {
    return verdict(Grounds.all(parts.stream().map(Part::grounds)).mapTexts(mask));
  }

  /** A verdict that rules out any harm does so only if the dead branches are dead. */
  private Verdict verdict(Grounds grounds) {
    if (!isSearched()) {
      return withoutSearch(grounds);
    }
    Verdict verdict = Verdict.of(SecondaryGaps.foldedIn(grounds));
    if (Guarantee.NONE.satisfies(verdict.guarantee())) {
      return verdict;
    }
    List<Grounds.Assumption> dead =
        pipeline.flows().stream()
            .flatMap(flow -> flow.review().deadBranches().stream())
            .map(branch ->
                new Grounds.Assumption(branch.condition(), mask.apply(branch.text()), false))
            .toList();
    return Verdict.of(verdict.grounds().and(new Grounds(List.of(), List.of(), dead, List.of())));
  }

  private boolean isSearched() {
    return pipeline.flows().stream().allMatch(flow -> flow.review().isSearched());
  }

  /** Only what could not be read is certain without a search, and it may hide any finding. */
  private Verdict withoutSearch(Grounds grounds) {
    List<Grounds.Gap> unread =
        grounds.gaps().stream().filter(gap -> UNREAD.contains(gap.kind())).toList();
    return Verdict.of(
        Grounds.open(
                Grounds.GapKind.NOT_SEARCHED,
                Grounds.Doubt.LOSS_AND_DUPLICATE,
                pipeline.first().entry(),
                "This pipeline was not checked, since it cannot have a finding that the run asks for.",
                "Run 'map', or a check in strict mode.")
            .and(new Grounds(List.of(), List.of(), List.of(), unread)));
  }

  private static List<Site> sites(List<Part> parts) {
    return parts.stream().map(Part::site).distinct().sorted().toList();
  }

  private static String mechanism(List<Part> parts, Verdict verdict) {
    return verdict.guarantee().satisfies(Guarantee.EFFECTIVELY_ONCE)
        ? parts.stream().map(Part::mechanism).distinct().sorted().collect(Collectors.joining(", "))
        : "";
  }

  private static Stream<Site> extent(Flow flow) {
    Stream<Client> clients =
        Stream.concat(
            flow.consumer().stream(),
            flow.outputs().stream().flatMap(output -> output.producer().stream()));
    return Stream.of(
            Stream.of(flow.entry(), flow.origin().declaration()),
            flow.reached().stream(),
            flow.claims().stream().map(Claim::site),
            clients.flatMap(PipelineJudge::settings))
        .flatMap(Function.identity());
  }

  private static Stream<Site> settings(Client client) {
    List<Site> sites = new ArrayList<>(List.of(client.creation()));
    for (ClientConfig config : client.configs()) {
      config.settings().forEach(setting -> sites.add(setting.site()));
      config.ignored().forEach(ignored -> sites.add(ignored.setting().site()));
      config.beginning().ifPresent(sites::add);
    }
    return sites.stream();
  }
}
