package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the properties that are meant for a binding and stand where its binder does not read them.
 * The blocks look alike, and Spring Boot ignores a property that nothing binds.
 */
public record StrayProperties(Set<String> inUse) {

  /** The Kafka keys that matter, by the ways in which people end their properties. */
  private static final Map<ClientRole, Map<String, String>> MEANT =
      Map.of(
          ClientRole.CONSUMER,
          ApiTables.pairs("binder-misplaced-consumer"),
          ClientRole.PRODUCER,
          ApiTables.pairs("binder-misplaced-producer"),
          ClientRole.STREAMS,
          ApiTables.pairs("binder-misplaced-streams"));

  /** Returns the settings of Kafka keys that do not reach the client of {@code view}. */
  public List<IgnoredSetting> missing(ClientConfig config, BindingView view) {
    Set<Site> read = config.settings().stream().map(Setting::site).collect(Collectors.toSet());
    Map<String, String> meant = MEANT.getOrDefault(config.role(), Map.of());
    List<IgnoredSetting> ignored = new ArrayList<>();
    for (SpringProperty property : candidates(view, config.role() == ClientRole.STREAMS)) {
      endings(property)
          .map(meant::get)
          .filter(Objects::nonNull)
          .findFirst()
          .filter(key -> !config.mentions(key) && !read.contains(property.site()))
          .ifPresent(key ->
              ignored.add(
                  new IgnoredSetting(
                      view.setting(key, property, Binders.ROOT + "." + property.key()),
                      reason(property, config, view),
                      true)));
    }
    return ignored;
  }

  /** Returns the properties, with their whole keys, that look like this option of the binding. */
  public Stream<SpringProperty> like(String option, BindingView view) {
    String letters = Words.withoutSeparators(Words.afterLastDot(option));
    return candidates(view, false).stream()
        .filter(property -> endings(property).limit(1).anyMatch(letters::equals))
        .map(property -> property.withKey(Binders.ROOT + "." + property.key()));
  }

  private List<SpringProperty> candidates(BindingView view, boolean ofStreams) {
    return view.binder().writtenUnder(Binders.ROOT).stream()
        .filter(property -> !BindingView.is(Optional.of(property), ""))
        .filter(property -> LibraryName.BINDING_BLOCK.matches(property.key()))
        .filter(property -> ofStreams || !property.key().startsWith("kafka.streams."))
        .filter(
            property -> !Words.withoutSeparators(property.key()).contains("dlqproducerproperties"))
        .filter(property -> owner(property).map(owner -> isMeant(owner, view)).orElse(true))
        .toList();
  }

  /** People name the block of a binding after its function or its topic. */
  private boolean isMeant(String owner, BindingView view) {
    return SpringNames.same(owner, view.name())
        || (!inUse.contains(owner)
            && (view.name().startsWith(owner + "-in-")
                || view.name().startsWith(owner + "-out-")
                || BindingView.is(view.common("destination"), owner)));
  }

  private static Optional<String> owner(SpringProperty property) {
    return LibraryName.KEY_OF_BINDING.partOf(property.key());
  }

  private static String reason(SpringProperty property, ClientConfig config, BindingView view) {
    if (owner(property).filter(owner -> !SpringNames.same(owner, view.name())).isPresent()) {
      return "The binding is called '%s', not '%s'."
          .formatted(view.name(), owner(property).orElseThrow());
    } else if (config.role() == ClientRole.PRODUCER
        && view.transactionIdPrefix().isPresent()
        && LibraryName.KAFKA_BINDING_KEY.matches(property.key())) {
      return "All bindings of a transactional binder share one producer, and their own producer"
          + " settings are ignored.";
    } else if (property.key().startsWith("kafka.binder.transaction.producer.configuration.")
        && config.role() == ClientRole.PRODUCER) {
      return "The binder reads this block only if it has a transaction id prefix.";
    }
    return "The %s binder does not read %s.%s."
        .formatted(
            config.role() == ClientRole.STREAMS ? "Kafka Streams" : "Kafka",
            Binders.ROOT,
            property.key());
  }

  /** Returns the letters of the last segment, of the last two, and of the last three. */
  private static Stream<String> endings(SpringProperty property) {
    List<String> segments = List.of(property.key().split("\\.", -1));
    return IntStream.rangeClosed(1, Math.min(3, segments.size()))
        .mapToObj(count -> segments.subList(segments.size() - count, segments.size()))
        .map(last -> Words.withoutSeparators(String.join("", last)));
  }
}
