package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.microprofile.ProfileProperties;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Kafka Streams application that Quarkus makes of its configuration.
 *
 * <p>Source: "Using Apache Kafka Streams" in the guides of Quarkus: what begins with {@code
 * kafka-streams.} is passed on to Kafka Streams without that prefix; {@code quarkus.kafka-streams.}
 * are keys of the extension itself. System properties and environment variables can set any of
 * them, so that the configuration is never complete.
 */
final class QuarkusStreams {

  private static final String PASSED_ON = "kafka-streams.";
  private static final String OF_EXTENSION = "quarkus.kafka-streams.";

  private QuarkusStreams() {}

  /** Adds the application that {@code file} describes, if Quarkus reads it. */
  public static void read(SourceFile file, ConfigFile content, FactCollector facts) {
    if (!MicroProfileConfig.reads(file.path()) || !usesExtension(content)) {
      return;
    }
    MicroProfileConfig all = MicroProfileConfig.of(List.of(content), Map.of(), List.of());
    all.gap().ifPresent(facts::addGap);
    List<ProfileProperties> profiles = all.profiles();
    List<ClientConfig> configs = profiles.stream().map(profile -> config(profile, file)).toList();
    configs.stream()
        .flatMap(config -> config.settings().stream())
        .map(Setting::site)
        .min(Comparator.naturalOrder())
        .map(
            first ->
                new ClientFact(
                    first, Framework.KAFKA_CLIENTS, List.of(), Optional.empty(), configs))
        .ifPresent(facts.streams()::addApplication);
  }

  private static boolean usesExtension(ConfigFile content) {
    return content.documents().stream()
        .flatMap(document -> document.entries().stream())
        .anyMatch(entry -> entry.key().contains(OF_EXTENSION));
  }

  private static ClientConfig config(ProfileProperties profile, SourceFile file) {
    List<Setting> settings =
        profile.under(PASSED_ON).entrySet().stream()
            .map(entry -> entry.getValue().asSetting(entry.getKey()))
            .toList();
    return new ClientConfig(
            ClientRole.STREAMS,
            settings,
            List.of(),
            List.of(),
            false,
            profile.profile(),
            Optional.empty())
        .withNaming(new KeyNaming(file.path(), PASSED_ON, Map.of()));
  }
}
