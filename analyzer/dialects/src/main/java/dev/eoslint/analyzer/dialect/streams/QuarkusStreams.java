package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.microprofile.ConfigProperty;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.microprofile.ProfileProperties;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.ModuleDependencies;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The Kafka Streams application that Quarkus makes of its configuration.
 *
 * <p>Source: {@code KafkaStreamsProducer} of Quarkus: it passes on what stands under {@code
 * kafka.}, {@code quarkus.kafka-streams.} and {@code kafka-streams.}, of which the later wins, and
 * needs none of them. System properties and environment variables can set any key, so its defaults
 * are only assumed.
 */
final class QuarkusStreams {

  private static final String EXTENSION = "io.quarkus:quarkus-kafka-streams";
  private static final String SHARED = "kafka.";
  private static final String PASSED_ON = "kafka-streams.";
  private static final String OF_EXTENSION = "quarkus.kafka-streams.";

  /** What the extension reads itself, and which is no misspelled key of Kafka. */
  private static final Set<String> OWN_KEYS =
      Set.of(
          "application-id", "application-server", "bootstrap-servers", "topics", "topics-timeout");

  private QuarkusStreams() {}

  /** Adds the application that {@code files} describe, if Quarkus reads them. */
  static void read(Map<SourceFile, ConfigFile> files, ModuleContext module) {
    List<String> keys =
        files.entrySet().stream()
            .filter(file -> MicroProfileConfig.reads(file.getKey().path()))
            .flatMap(file -> file.getValue().documents().stream())
            .flatMap(document -> document.entries().stream())
            .map(ConfigEntry::key)
            .toList();
    if (keys.isEmpty() || !usesExtension(keys, module)) {
      return;
    }
    module.configurations().microProfileConfig().gap().ifPresent(module.facts()::addGap);
    List<ClientConfig> configs =
        module.configurations().microProfileConfig().profiles().stream()
            .map(profile ->
                config(
                    profile,
                    module.keys(),
                    module.configurations().microProfileConfig().complete()))
            .toList();
    configs.stream()
        .flatMap(config -> config.settings().stream())
        .map(Setting::site)
        .min(
            Comparator.comparing((Site site) -> !MicroProfileConfig.reads(site.file()))
                .thenComparing(Comparator.naturalOrder()))
        .or(() ->
            module.configurations().microProfileConfig().profiles().stream()
                .flatMap(profile -> profile.under(OF_EXTENSION).values().stream())
                .map(ConfigProperty::site)
                .min(Comparator.naturalOrder()))
        .map(first ->
            new ClientFact(
                first,
                Framework.KAFKA_CLIENTS,
                configs.stream()
                    .map(each -> each.withNaming(new KeyNaming(first.file(), PASSED_ON, Map.of())))
                    .toList()))
        .ifPresent(module.facts().streams()::addApplication);
  }

  /** A parent that is not in the tree can bring the extension, so its keys count as well. */
  private static boolean usesExtension(List<String> keys, ModuleContext module) {
    ModuleDependencies build = module.dependencies();
    boolean quarkus =
        keys.stream().anyMatch(key -> key.startsWith("quarkus."))
            || build.artifacts().stream().anyMatch(each -> each.startsWith("io.quarkus:"));
    return build.contains(EXTENSION)
        || keys.stream()
            .anyMatch(key -> key.contains(OF_EXTENSION) || (quarkus && key.contains(PASSED_ON)));
  }

  private static ClientConfig config(ProfileProperties profile, ConfigKeys keys, boolean complete) {
    Map<String, ConfigProperty> passed = new TreeMap<>(profile.under(SHARED));
    // The other shared keys are meant for the application's plain clients.
    passed
        .keySet()
        .removeIf(key ->
            !key.equals("acks") && !keys.rolesKnowing(key).equals(Set.of(ClientRole.STREAMS)));
    passed.putAll(profile.under(OF_EXTENSION));
    passed.keySet().removeAll(OWN_KEYS);
    passed.putAll(profile.under(PASSED_ON));
    return new ClientConfig(
            ClientRole.STREAMS,
            passed.entrySet().stream()
                .map(entry -> entry.getValue().asSetting(entry.getKey()))
                .toList(),
            List.of(),
            List.of(),
            complete,
            profile.profile(),
            Optional.empty())
        .withUnreadSource("the environment");
  }
}
