package dev.eoslint.analyzer.lint.peer;

import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.OutputVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Topic;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads map JSON 1, of this release and of all earlier ones. */
final class MapReader {

  private static final int VERSION = 1;
  private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,249}");

  private final Map<Site, Integer> lines = new HashMap<>();

  private MapReader() {}

  /**
   * Returns the map; empty if the content is JSON of another kind.
   *
   * @throws DamagedMapException if it cannot be used
   */
  static Optional<PeerMap> read(byte[] content) {
    JsonNode root = JsonNode.parse(content);
    boolean ours =
        root.find("tool")
            .flatMap(tool -> tool.find("name"))
            .filter(name -> name.scalar().equals("eoslint"))
            .isPresent();
    if (root.find("findings").isPresent()
        || (!ours && (root.find("schemaVersion").isEmpty() || root.find("pipelines").isEmpty()))) {
      return Optional.empty();
    }
    int version = root.positive("schemaVersion");
    if (version > VERSION) {
      throw new DamagedMapException(
          root.get("schemaVersion").line(),
          "The map of this peer has version %s, but this release reads up to version %s. Upgrade eoslint."
              .formatted(version, VERSION));
    }
    return Optional.of(new MapReader().map(root));
  }

  private PeerMap map(JsonNode root) {
    List<Service> services =
        root.find("services").isPresent()
            ? root.list("services").stream().map(this::service).toList()
            : new EarlierMap(this).services(root.list("pipelines"));
    Map<String, PipelineVerdict> pipelines = new LinkedHashMap<>();
    for (JsonNode pipeline : root.list("pipelines")) {
      if (pipelines.put(pipeline.text("id"), pipeline(pipeline)) != null) {
        throw DamagedMapException.at(pipeline.line(), "two pipelines have this id");
      }
    }
    return new PeerMap(
        root.find("project").map(JsonNode::text),
        root.get("summary").flag("complete"),
        services,
        Map.copyOf(lines),
        List.copyOf(pipelines.values()));
  }

  private Service service(JsonNode service) {
    return new Service(
        service.text("module"),
        service.texts("names"),
        service.flag("deployed"),
        service.list("writes").stream().map(this::write).toList(),
        service.list("reads").stream().map(this::read).toList(),
        service.list("transactionalIds").stream().flatMap(id -> id(id).stream()).toList());
  }

  private Service.Write write(JsonNode write) {
    return new Service.Write(
        write.text("topic"),
        naming(write),
        write.flag("transactional"),
        servers(write),
        noted(write.get("location")));
  }

  private Service.Read read(JsonNode read) {
    return new Service.Read(
        read.text("topic"),
        naming(read),
        read.text("group"),
        read.constant("isolationLevel", Service.Isolation.class).orElse(Service.Isolation.UNKNOWN),
        servers(read),
        read.texts("pipelines"),
        noted(read.get("location")));
  }

  private Optional<Service.Id> id(JsonNode id) {
    return id.constant("kind", Service.Id.Kind.class)
        .map(kind ->
            new Service.Id(
                id.text("id"),
                naming(id),
                kind,
                id.flag("production"),
                servers(id),
                noted(id.get("location"))));
  }

  private static Service.Naming naming(JsonNode named) {
    return named.constant("naming", Service.Naming.class).orElse(Service.Naming.OPEN);
  }

  private static Servers servers(JsonNode client) {
    return new Servers(client.texts("servers"));
  }

  /** Returns a place that a finding may refer to, and keeps its line in the map. */
  Site noted(JsonNode location) {
    Site site = site(location);
    lines.putIfAbsent(site, location.line());
    return site;
  }

  private static Site site(JsonNode location) {
    try {
      return new Site(
          location.text("path"),
          location.positive("startLine"),
          location.positive("startColumn"),
          location.positive("endLine"),
          location.positive("endColumn"));
    } catch (IllegalArgumentException reversed) {
      throw DamagedMapException.at(location.line(), "this range ends before it starts");
    }
  }

  private static PipelineVerdict pipeline(JsonNode pipeline) {
    return new PipelineVerdict(
        pipeline.text("id"),
        pipeline.text("name"),
        pipeline.constant("kind", Flow.Kind.class).orElse(Flow.Kind.LISTENER),
        pipeline.text("framework"),
        pipeline.text("module"),
        site(pipeline.get("location")),
        pipeline.list("inputs").stream().map(MapReader::topic).toList(),
        pipeline.list("outputs").stream()
            .map(it ->
                new OutputVerdict(
                    it.text("id"),
                    topic(it),
                    sites(it),
                    it.text("mechanism"),
                    verdict(it, pipeline)))
            .toList(),
        pipeline.list("effects").stream()
            .map(it ->
                new EffectVerdict(
                    it.text("id"),
                    it.text("call"),
                    kind(it),
                    sites(it),
                    it.text("mechanism"),
                    verdict(it, pipeline)))
            .toList(),
        verdict(pipeline, pipeline),
        List.of(),
        List.of(),
        List.of());
  }

  /** A masked name is resolved only within its own repository. */
  static Topic topic(JsonNode use) {
    String name = use.text("topic");
    return new Topic(name, use.flag("resolved") && TOPIC.matcher(name).matches());
  }

  private static List<Site> sites(JsonNode write) {
    return write.list("locations").stream().map(MapReader::site).toList();
  }

  private static EffectKind kind(JsonNode effect) {
    String system = effect.text("system");
    return Stream.of(EffectKind.values())
        .filter(kind -> kind.domain().phrase().replaceFirst("^the ", "").equals(system))
        .findFirst()
        .orElse(EffectKind.REMOTE_CALL);
  }

  private static Verdict verdict(JsonNode judged, JsonNode pipeline) {
    boolean drops =
        Stream.concat(Stream.of(pipeline), pipeline.list("outputs").stream())
            .anyMatch(each -> each.find("dropsRecords").isPresent() && each.flag("dropsRecords"));
    return new Verdict(
        Guarantee.labelled(judged.text("verdict")).orElse(Guarantee.UNKNOWN),
        drops
            ? Grounds.droppingUnless(
                site(pipeline.get("location")), "No failure makes it drop a record.")
            : Grounds.NONE);
  }
}
