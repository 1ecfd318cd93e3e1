package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.config.microprofile.ConfigProperty;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.microprofile.ProfileProperties;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the build and the sources say about the runtime around the channels. */
public final class Platform {

  private static final List<String> AUTO_ATTACHMENT =
      List.of(
          "quarkus.messaging.auto-connector-attachment",
          "quarkus.reactive-messaging.auto-connector-attachment");

  private final ModuleContext module;
  private final ProfileProperties properties;
  private final Set<String> artifacts;
  private final List<SourceFile> otherLanguages;

  Platform(ModuleContext module, ProfileProperties properties) {
    this.module = module;
    this.properties = properties;
    this.artifacts = module.dependencies().artifacts();
    this.otherLanguages = module.project().sources().mattering(FileKind.OTHER_JVM_SOURCE);
  }

  /** Returns whether Quarkus is seen to run the application. */
  boolean isQuarkus() {
    return artifacts.stream().anyMatch(artifact -> artifact.startsWith("io.quarkus"))
        || properties.names().stream().anyMatch(name -> name.startsWith("quarkus."));
  }

  /** Returns whether the build takes SmallRye's Kafka connector without Quarkus. */
  boolean isPlainSmallRye() {
    return !isQuarkus()
        && artifacts.contains("io.smallrye.reactive:smallrye-reactive-messaging-kafka");
  }

  /** Returns whether the build declares SmallRye's Kafka connector. */
  boolean hasKafkaConnector() {
    return connectors().contains("kafka");
  }

  /**
   * Returns whether Kafka gets the channels that name no connector and have no other end in the
   * code. Quarkus does that for the only connector on the class path.
   */
  boolean attachesKafka() {
    return isQuarkus()
        && connectors().equals(Set.of("kafka"))
        && !mentions("ConnectorAttribute")
        && AUTO_ATTACHMENT.stream()
            .flatMap(name -> properties.find(name).stream())
            .allMatch(attachment -> attachment.is("true"));
  }

  private Set<String> connectors() {
    return artifacts.stream()
        .flatMap(LibraryName.CONNECTOR_ARTIFACT::partsOf)
        .filter(name -> !LibraryName.NON_CONNECTOR_MODULE.matches(name))
        .collect(Collectors.toSet());
  }

  /** Returns whether channels can be used in code that is not analyzed. */
  public boolean hasUnreadCode() {
    return !otherLanguages.isEmpty() || module.project().sources().files(FileKind.JAVA).isEmpty();
  }

  /** Returns whether code in any language has one of {@code words}. */
  public boolean mentions(String... words) {
    return module.project().mentions(words) || Stream.of(words).anyMatch(this::unreadCodeMentions);
  }

  boolean unreadCodeMentions(String word) {
    return otherLanguages.stream()
        .anyMatch(file -> module.project().contentOf(file).contains(word));
  }

  /** Returns whether a bean or an application that is not read can add settings to any client. */
  boolean addsSettings() {
    SourceTree sources = module.project().sources();
    // Files without any code override those of an application that is somewhere else.
    return (sources.files(FileKind.JAVA).isEmpty()
            && sources.files(FileKind.OTHER_JVM_SOURCE).isEmpty())
        || mentions("ClientCustomizer")
        || (hasOwnConfigSource() && mentions("read_committed", "READ_COMMITTED"))
        || producesSettings("default-kafka-broker");
  }

  /** Returns how to name a config source of the code or of a dependency, which is not read. */
  Optional<String> unreadSource() {
    return hasOwnConfigSource()
        ? Optional.of("the project's ConfigSource")
        : artifacts.stream()
            .filter(artifact -> artifact.contains("config-source"))
            .sorted()
            .findFirst()
            .map(artifact -> artifact.substring(artifact.indexOf(':') + 1));
  }

  private boolean hasOwnConfigSource() {
    return mentions("ConfigSourceFactory", "ConfigSourceProvider", "ConfigSource");
  }

  /** Returns whether a bean with this identifier can be a map of settings. */
  boolean producesSettings(String identifier) {
    SourceTree sources = module.project().sources();
    return Stream.concat(
            module.project().filesContaining("Produces").stream(), otherLanguages.stream())
        .map(file -> sources.text(file).withoutComments().content())
        .anyMatch(text ->
            text.contains("Produces")
                && text.contains("Map<")
                && (text.contains("@Identifier") || text.contains("@Named"))
                // A class that only injects these settings may produce something else.
                && Stream.of(text.split(";", -1))
                    .anyMatch(declaration ->
                        declaration.contains('"' + identifier + '"')
                            && (declaration.contains("Produces")
                                || !declaration.contains("@Inject"))));
  }

  /** Returns {@code quarkus.application.name}, which defaults to the name of the artifact. */
  Value applicationName(ProfileProperties profile, Site user) {
    return profile
        .find("quarkus.application.name")
        .map(ConfigProperty::value)
        .orElseGet(() ->
            Value.known(
                module.unit().main().names().stream()
                    .findFirst()
                    .orElse("${quarkus.application.name}"),
                user));
  }

  /** Returns the file in which the application's settings belong. */
  String configurationFile() {
    return properties.names().stream()
        .flatMap(name -> properties.find(name).stream())
        .map(property -> property.site().file())
        .filter(MicroProfileConfig::reads)
        .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .orElse(
            Folders.child(
                module.unit().main().root(), "src/main/resources/application.properties"));
  }
}
