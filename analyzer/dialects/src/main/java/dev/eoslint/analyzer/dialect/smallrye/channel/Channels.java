package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.config.microprofile.ConfigProperty;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The Kafka channels of an application. Channels in memory and those of other connectors are not
 * among them.
 */
public final class Channels {

  /** How many channels of one direction only the settings may name. */
  private static final int MAX_UNUSED = 2_000;

  private final Wiring wiring;
  private final Platform platform;
  private final Map<Direction, Map<String, Channel>> channels = new LinkedHashMap<>();
  private final List<CoverageGap> gaps = new ArrayList<>();

  private Channels(ModuleContext module, Wiring wiring, MicroProfileConfig config) {
    this.wiring = wiring;
    this.platform = new Platform(module, config.byDefault());
    ChannelClients clients =
        new ChannelClients(
            platform, wiring, module.constants(), config.complete() && !platform.addsSettings());
    config.gap().ifPresent(gaps::add);
    for (Direction direction : Direction.values()) {
      Map<String, Channel> byName = new TreeMap<>();
      for (String name : names(direction, config)) {
        List<Attributes> profiles =
            config.profiles().stream()
                .map(profile -> new Attributes(direction, name, profile))
                .filter(this::isKafka)
                .toList();
        if (profiles.isEmpty()) {
          undecided(new Attributes(direction, name, config.byDefault())).ifPresent(gaps::add);
        } else {
          byName.put(
              name,
              new Channel(profiles, clients.of(profiles), platform.mentions("KafkaClientService")));
        }
      }
      channels.put(direction, byName);
    }
    if (platform.hasKafkaConnector()
        || !all(Direction.INCOMING).isEmpty()
        || !all(Direction.OUTGOING).isEmpty()) {
      wiring.unnamed().forEach(site -> gaps.add(unnamed(site)));
    }
  }

  /** Returns the channels of an application; nothing if neither code nor settings name any. */
  public static Optional<Channels> of(ModuleContext module) {
    if (module.unit().kind() == AnalysisUnit.Kind.SHARED_LIBRARY) {
      return Optional.empty();
    }
    Wiring wiring =
        Wiring.of(module.project(), new BuildProfiles(module.configurations()::microProfileConfig));
    if (wiring.endpoints().isEmpty()
        && wiring.unnamed().isEmpty()
        && !mayConfigureChannels(module.project().sources())) {
      return Optional.empty();
    }
    return Optional.of(new Channels(module, wiring, module.configurations().microProfileConfig()));
  }

  /** Returns whether an application file seems to set up channels. */
  public static boolean mayConfigureChannels(SourceTree sources) {
    return Stream.of(FileKind.PROPERTIES, FileKind.YAML)
        .flatMap(kind -> sources.files(kind).stream())
        .filter(file -> MicroProfileConfig.reads(file.path()))
        .anyMatch(file -> sources.text(file).mentions("messaging"));
  }

  private Set<String> names(Direction direction, MicroProfileConfig config) {
    Set<String> names = new TreeSet<>();
    wiring.endpoints().stream()
        .filter(endpoint -> endpoint.direction() == direction)
        .forEach(endpoint -> names.add(endpoint.channel()));
    String prefix = direction.prefix();
    Set<String> configured = new HashSet<>();
    config.profiles().stream()
        .flatMap(profile -> profile.names().stream())
        .filter(key -> key.startsWith(prefix))
        .flatMap(key -> LibraryName.CHANNEL_KEY.partsOf(key.substring(prefix.length())))
        .forEach(configured::add);
    configured.removeAll(names);
    if (configured.size() > MAX_UNUSED) {
      gaps.add(
          new CoverageGap(
              Site.startOf(platform.configurationFile()),
              CoverageGap.Kind.UNREADABLE_FILE,
              "The channels under %s that no code names were not checked: there are more than %d."
                  .formatted(prefix.substring(0, prefix.length() - 1), MAX_UNUSED),
              "Remove the settings of channels that are not used."));
    } else {
      names.addAll(configured);
    }
    return names;
  }

  private boolean isKafka(Attributes attributes) {
    if (attributes.own("enabled").filter(enabled -> enabled.is("false")).isPresent()) {
      return false;
    }
    return attributes
        .own("connector")
        .map(connector -> connector.usualText().equals(Optional.of(Attributes.KAFKA_CONNECTOR)))
        .orElseGet(() -> platform.attachesKafka() && isOrphan(attributes));
  }

  /** Where code is not analyzed, only settings show that a channel does not stay in memory. */
  private boolean isOrphan(Attributes attributes) {
    Direction direction = attributes.direction();
    Attributes other =
        new Attributes(direction.opposite(), attributes.channel(), attributes.properties());
    if (!wiring.endpoints(other.direction(), other.channel()).isEmpty()) {
      return false;
    }
    boolean unseenUses = platform.hasUnreadCode() || !wiring.unnamed().isEmpty();
    return unseenUses
        ? attributes.own().keySet().stream()
                .anyMatch(key -> !key.equals("merge") && !key.equals("broadcast"))
            && other.own().isEmpty()
        : !wiring.endpoints(direction, attributes.channel()).isEmpty();
  }

  /** Returns the gap of a channel that leaves the application, perhaps for Kafka. */
  private Optional<CoverageGap> undecided(Attributes attributes) {
    Optional<ConfigProperty> connector = attributes.own("connector");
    boolean open =
        connector
            .map(named -> named.usualText().isEmpty())
            .orElseGet(() -> attributes.own("enabled").isEmpty() && isOrphan(attributes));
    boolean usesKafka =
        platform.hasKafkaConnector()
            || attributes.properties().find("kafka.bootstrap.servers").isPresent();
    return wiring.endpoints(attributes.direction(), attributes.channel()).stream()
        .filter(any -> open && usesKafka)
        .findFirst()
        .map(use ->
            new CoverageGap(
                use.site(),
                CoverageGap.Kind.UNRESOLVED_FACTORY,
                "Channel '%s' was not checked: its connector is not known."
                    .formatted(attributes.channel()),
                "Set %sconnector in the application's configuration."
                    .formatted(attributes.prefix())));
  }

  private static CoverageGap unnamed(Site annotation) {
    return new CoverageGap(
        annotation,
        CoverageGap.Kind.UNRESOLVED_FACTORY,
        "The code of this channel was not checked: its name could not be worked out from the sources.",
        "Include the module that defines the constant.");
  }

  public Wiring wiring() {
    return wiring;
  }

  public Platform platform() {
    return platform;
  }

  /** Returns the Kafka channels of a direction, by name. */
  public List<Channel> all(Direction direction) {
    return List.copyOf(channels.getOrDefault(direction, Map.of()).values());
  }

  /** Returns the outgoing channel of this name, if it is Kafka's. */
  public Optional<Channel> outgoing(String name) {
    return Optional.ofNullable(channels.getOrDefault(Direction.OUTGOING, Map.of()).get(name));
  }

  /** Returns the channels that could not be told to be Kafka's or not. */
  public List<CoverageGap> gaps() {
    return List.copyOf(gaps);
  }
}
