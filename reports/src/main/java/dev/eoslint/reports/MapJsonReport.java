package dev.eoslint.reports;

import static dev.eoslint.reports.JsonFields.location;
import static dev.eoslint.reports.JsonFields.objects;
import static dev.eoslint.reports.JsonFields.strings;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.peer.Neighborhood;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.EffectVerdict;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.OutputVerdict;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Route;
import dev.eoslint.analyzer.model.guarantee.Topic;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** The map as JSON. {@code eoslint-map-1.schema.json} beside this class describes it. */
record MapJsonReport(String toolVersion) implements Report {

  /** It grows when a field goes away or changes its meaning. */
  private static final int SCHEMA_VERSION = 1;

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    JsonOutput.write(out, json -> write(result, json));
  }

  void write(LintResult result, JsonGenerator json) throws IOException {
    GuaranteeMap map = result.guarantees().map();
    Fields fields = new Fields(json);
    json.writeStartObject();
    json.writeNumberField("schemaVersion", SCHEMA_VERSION);
    JsonFields.tool(json, toolVersion);
    Neighborhood neighborhood = result.guarantees().neighborhood();
    if (neighborhood.project().isPresent()) {
      json.writeStringField("project", neighborhood.project().get());
    }
    json.writeObjectFieldStart("summary");
    json.writeBooleanField("complete", !result.incomplete());
    json.writeNumberField("pipelines", map.pipelines().size());
    json.writeObjectFieldStart("verdicts");
    for (Guarantee guarantee : Guarantee.values()) {
      json.writeNumberField(guarantee.label(), MapSummary.count(map, guarantee));
    }
    json.writeEndObject();
    json.writeEndObject();
    objects(json, "pipelines", map.pipelines(), fields::pipeline);
    objects(json, "services", neighborhood.services(), new ServiceFields(json)::service);
    GuaranteeMap whole = result.guarantees().withPeers();
    if (!neighborhood.peers().all().isEmpty()) {
      objects(json, "peers", neighborhood.peers().all(), fields::peer);
      objects(
          json,
          "peerPipelines",
          whole.pipelines().stream().filter(each -> each.peer().isPresent()).toList(),
          fields::pipeline);
    }
    objects(json, "routes", whole.routes(), route -> fields.route(route, whole));
    JsonFields.gaps(json, "coverageGaps", result.coverage().allGaps());
    json.writeEndObject();
  }

  private record Fields(JsonGenerator json) {

    void pipeline(PipelineVerdict pipeline) throws IOException {
      json.writeStringField("id", pipeline.id());
      json.writeStringField("name", pipeline.name());
      if (pipeline.peer().isPresent()) {
        json.writeStringField("peer", pipeline.peer().get());
      }
      json.writeStringField("kind", Wording.identifier(pipeline.kind()));
      json.writeStringField("framework", pipeline.framework());
      json.writeStringField("module", pipeline.module());
      location(json, pipeline.site());
      verdict(pipeline.verdict());
      objects(json, "inputs", pipeline.inputs(), this::topic);
      objects(json, "outputs", pipeline.outputs(), this::output);
      objects(json, "effects", pipeline.effects(), this::effect);
      objects(
          json,
          "promises",
          pipeline.promises(),
          promise -> {
            json.writeStringField("guarantee", promise.guarantee().label());
            json.writeBooleanField(
                "kept", pipeline.verdict().guarantee().satisfies(promise.guarantee()));
            location(json, promise.site());
          });
      objects(
          json,
          "advice",
          pipeline.advice(),
          advice -> {
            json.writeStringField("name", advice.name());
            statement(advice.text(), advice.site());
          });
    }

    void peer(Peers.Peer peer) throws IOException {
      json.writeStringField("name", peer.name());
      json.writeBooleanField("complete", peer.complete());
    }

    void route(Route route, GuaranteeMap map) throws IOException {
      strings(json, "pipelines", route.pipelines());
      strings(json, "topics", route.topics());
      json.writeStringField("destination", route.destination());
      json.writeStringField("verdict", route.guarantee().label());
      drops(map.dropsRecordsOn(route));
      json.writeStringField("weakestLink", route.weakestLink());
      List<String> peers =
          route.pipelines().stream()
              .flatMap(id -> map.pipeline(id).flatMap(PipelineVerdict::peer).stream())
              .distinct()
              .toList();
      if (!peers.isEmpty()) {
        strings(json, "peers", peers);
      }
    }

    private void topic(Topic topic) throws IOException {
      json.writeStringField("topic", topic.name());
      json.writeBooleanField("resolved", topic.resolved());
    }

    private void output(OutputVerdict output) throws IOException {
      json.writeStringField("id", output.id());
      topic(output.topic());
      write(output.sites(), output.mechanism(), output.verdict());
    }

    private void effect(EffectVerdict effect) throws IOException {
      json.writeStringField("id", effect.id());
      json.writeStringField("call", effect.call());
      json.writeStringField("system", effect.system());
      write(effect.sites(), effect.mechanism(), effect.verdict());
    }

    private void write(List<Site> sites, String mechanism, Verdict verdict) throws IOException {
      objects(json, "locations", sites, site -> JsonFields.range(json, site));
      json.writeStringField("mechanism", mechanism);
      verdict(verdict);
    }

    private void verdict(Verdict verdict) throws IOException {
      Grounds grounds = verdict.grounds();
      json.writeStringField("verdict", verdict.guarantee().label());
      drops(verdict.dropsRecords());
      objects(json, "evidence", grounds.evidence(), it -> statement(it.text(), it.site()));
      objects(
          json,
          "weaknesses",
          grounds.weaknesses(),
          weakness -> {
            json.writeStringField("harm", Wording.identifier(weakness.harm()));
            statement(weakness.text(), weakness.site());
            JsonFields.counterexample(json, weakness.counterexample());
          });
      objects(json, "assumptions", grounds.assumptions(), it -> statement(it.text(), it.site()));
      objects(
          json,
          "gaps",
          grounds.gaps(),
          gap -> {
            json.writeStringField("reason", gap.reason());
            json.writeStringField("remedy", gap.remedy());
            location(json, gap.site());
          });
    }

    private void drops(boolean records) throws IOException {
      if (records) {
        json.writeBooleanField("dropsRecords", true);
      }
    }

    private void statement(String text, Site site) throws IOException {
      json.writeStringField("text", text);
      location(json, site);
    }
  }
}
