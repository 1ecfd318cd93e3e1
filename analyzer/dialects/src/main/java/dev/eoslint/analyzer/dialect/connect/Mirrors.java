package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The replication flows of MirrorMaker 2, each as the source connector that copies its records.
 *
 * <p>Source: {@code MirrorMakerConfig}, and Strimzi's {@code KafkaMirrorMaker2Spec}.
 */
@TextParser
final class Mirrors {

  private static final Pattern FLOW =
      Pattern.compile("(?<source>\\S+?)->(?<target>[^.\\s]+)\\.enabled");
  private static final Pattern MIRROR =
      Pattern.compile("(spec\\.mirrors\\[\\d+])\\.(?:sourceCluster|source\\.alias)");

  private Mirrors() {}

  /** Returns the flows of a file for the dedicated mode. */
  static List<Connector> ofDedicated(ConnectConfig file) {
    List<Connector> flows = new ArrayList<>();
    for (Setting setting : file.settings()) {
      Matcher flow = FLOW.matcher(setting.key());
      if (flow.matches() && file.when(setting.key(), "false").isEmpty()) {
        flows.add(dedicated(flow.group("source"), flow.group("target"), setting.site(), file));
      }
    }
    return flows;
  }

  /** Returns the alias of the cluster that a flow reads. */
  static String sourceOf(Connector flow) {
    return flow.name().substring(0, flow.name().indexOf("->"));
  }

  private static Connector dedicated(String source, String target, Site site, ConnectConfig file) {
    String name = source + "->" + target;
    List<Setting> settings = new ArrayList<>();
    Stream.of("topics", "errors.tolerance")
        .flatMap(key -> file.get(key).stream())
        .forEach(settings::add);
    file.stripped(source + ".consumer.")
        .forEach(
            each -> settings.add(ConnectConfig.renamed(each, "source.consumer." + each.key())));
    settings.addAll(file.stripped(name + "."));
    Worker worker =
        new Worker(
            new ConnectConfig(file.stripped(target + "."), file.complete(), site, target + "."),
            Worker.Mode.DEDICATED,
            Optional.empty());
    return new Connector(
        name,
        Connector.MIRROR,
        new ConnectConfig(settings, file.complete(), site, name + "."),
        List.of(worker),
        true,
        false);
  }

  /** Returns the flows of a {@code KafkaMirrorMaker2} resource. */
  static List<Connector> ofResource(ConfigDocument resource, Site kind) {
    Worker worker =
        new Worker(
            ConnectConfig.under(
                cluster(resource, "spec.connectCluster").orElse("spec.target") + ".config.",
                resource,
                kind),
            Worker.Mode.DISTRIBUTED,
            Optional.empty());
    String target =
        resource
            .find("spec.connectCluster")
            .or(() -> resource.find("spec.target.alias"))
            .map(ConfigEntry::value)
            .orElse("target");
    List<Connector> flows = new ArrayList<>();
    for (ConfigEntry entry : resource.entries()) {
      Matcher mirror = MIRROR.matcher(entry.key());
      if (mirror.matches() && !resource.under(mirror.group(1) + ".sourceConnector").isEmpty()) {
        String path = mirror.group(1);
        ConnectConfig own =
            ConnectConfig.under(path + ".sourceConnector.config.", resource, entry.site());
        List<Setting> settings = new ArrayList<>(own.settings());
        ConnectConfig.under(path + ".", resource, entry.site())
            .get("topicsPattern")
            .ifPresent(topics -> settings.add(ConnectConfig.renamed(topics, "topics")));
        // Which of a source cluster's keys reach the consumer depends on the version of Strimzi.
        boolean inCluster =
            resource
                .under(cluster(resource, entry.key()).orElse(path + ".source") + ".config")
                .stream()
                .anyMatch(each -> each.key().endsWith("isolation.level"));
        flows.add(
            new Connector(
                entry.value() + "->" + target,
                Connector.MIRROR,
                new ConnectConfig(
                    settings, own.complete() && !inCluster, entry.site(), own.prefix()),
                List.of(worker),
                true,
                false));
      }
    }
    return flows;
  }

  /** Returns the path of the cluster whose alias is the value of {@code key}. */
  private static Optional<String> cluster(ConfigDocument resource, String key) {
    return resource.find(key).stream()
        .flatMap(alias ->
            resource.under("spec.clusters").stream()
                .filter(entry ->
                    entry.key().endsWith("].alias") && entry.value().equals(alias.value())))
        .map(entry -> entry.key().substring(0, entry.key().lastIndexOf('.')))
        .findFirst();
  }
}
