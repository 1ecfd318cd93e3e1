package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code ReceiverOptions} and {@code SenderOptions}.
 *
 * <p>Source: {@code ImmutableReceiverOptions} and {@code ImmutableSenderOptions}. Since 1.3, a
 * method returns changed options and leaves its receiver as it is.
 */
final class Options {

  static final String PROPERTIES = "properties";
  static final String TOPICS = "subscription";
  static final String PARTITIONS = "assignment";
  static final String DEFERRED_COMMITS = "maxDeferredCommits";
  static final String STOPS_ON_ERROR = "stopOnError";
  static final String ASSIGN_LISTENER = "addAssignListener";

  /** Marks options that come from code outside the sources. */
  static final String UNSEEN = "unseen";

  static final String AUTO_COMMIT = "enable.auto.commit";

  private static final Set<String> REMEMBERED =
      Set.of(TOPICS, PARTITIONS, DEFERRED_COMMITS, STOPS_ON_ERROR, ASSIGN_LISTENER);

  private static final Set<String> GUARANTEES =
      Set.of("isolation.level", "transactional.id", "acks", "enable.idempotence", DEFERRED_COMMITS);

  private final boolean mutable;

  private final FactCollector facts;

  /** The calls that return changed options. */
  private final Set<Site> chained = new HashSet<>();

  /** The calls that set something on which a guarantee depends, each with what it sets. */
  private final Map<Site, String> guarantees = new LinkedHashMap<>();

  Options(boolean mutable, FactCollector facts) {
    this.mutable = mutable;
    this.facts = facts;
  }

  /** Returns the options that hold whichever of several {@code value} is. */
  static AbstractValue joined(AbstractValue value, State state) {
    List<LibraryObject> all = state.objects(value, LibraryObject.class);
    List<HeapObject> maps =
        all.stream()
            .flatMap(each -> each.attribute(PROPERTIES).stream())
            .<HeapObject>flatMap(map -> state.object(map, ConfigMap.class).stream())
            .toList();
    if (all.size() < 2 || maps.size() < value.alternatives().size()) {
      return value;
    }
    LibraryObject options =
        (LibraryObject)
            all.stream().<HeapObject>map(each -> each).reduce(HeapObject::join).orElseThrow();
    return state.reference(
        options.with(
            PROPERTIES, state.reference(maps.stream().reduce(HeapObject::join).orElseThrow())));
  }

  /** Says that the result of the statement {@code call} is not used. */
  void dropped(Site call) {
    guarantees.forEach((site, name) -> {
      if (site.startLine() == call.startLine()
          && site.startColumn() == call.startColumn()
          && call.contains(site)
          && chained.contains(call)) {
        facts.addHazard(
            new DeliveryHazard.IneffectiveSetting(
                site,
                Explanation.of(
                    "The call that sets %s has no effect: its result is not used.".formatted(name),
                    "Options are immutable, and each method returns a changed copy.",
                    "Assign the result, and create the client from it.")));
      }
    });
  }

  AbstractValue call(Invocation call) {
    if (call.method().equals("create")) {
      return call.newObject(
          call.typeName(), Map.of(PROPERTIES, call.state().reference(initial(call))));
    }
    LibraryObject options = call.receiverAs(LibraryObject.class).orElseGet(() -> unseen(call));
    if (call.arguments().isEmpty()) {
      return read(options, call);
    }
    LibraryObject changed =
        switch (call.method()) {
          case "consumerProperty", "producerProperty" ->
              options.with(PROPERTIES, call.state().reference(withProperty(options, call)));
          default ->
              REMEMBERED.contains(call.method())
                  ? options.with(call.method(), call.arguments().get(0))
                  : options;
        };
    if (!mutable) {
      chained.add(call.site());
      call.argument(0)
          .flatMap(AbstractValue::text)
          .filter(key -> call.method().endsWith("Property"))
          .or(() -> Optional.of(call.method()))
          .filter(GUARANTEES::contains)
          .ifPresent(name -> guarantees.put(call.site(), name));
    }
    Optional<Integer> same =
        call.receiver().flatMap(AbstractValue::onlyObject).filter(any -> mutable);
    same.ifPresent(id -> call.state().update(id, changed));
    return same.isPresent() ? call.receiver().orElseThrow() : call.state().reference(changed);
  }

  /** Receiver options overwrite the auto-commit of the map that they are created from. */
  private static ConfigMap initial(Invocation call) {
    ConfigMap map =
        call.argument(0)
            .map(given ->
                call.state().object(given, ConfigMap.class).orElseGet(() -> ConfigMap.unknown()))
            .orElseGet(() -> ConfigMap.empty().beginningAt(call.site()));
    return call.isOn(ReactorKafkaTypes.RECEIVER_OPTIONS) ? map.without(AUTO_COMMIT) : map;
  }

  private static LibraryObject unseen(Invocation call) {
    return new LibraryObject(
        JavaType.library(call.typeName()),
        Optional.empty(),
        Map.of(UNSEEN, AbstractValue.opaque()));
  }

  private static AbstractValue read(LibraryObject options, Invocation call) {
    return switch (call.method()) {
      case "consumerProperties", "producerProperties" ->
          options.attribute(PROPERTIES).orElseGet(AbstractValue::opaque);
      case "toImmutable" -> call.state().reference(options);
      default -> AbstractValue.opaque();
    };
  }

  private static ConfigMap withProperty(LibraryObject options, Invocation call) {
    ConfigMap map =
        options
            .attribute(PROPERTIES)
            .flatMap(known -> call.state().object(known, ConfigMap.class))
            .orElseGet(() -> ConfigMap.unknown());
    return call.argument(0)
        .flatMap(AbstractValue::text)
        .map(key -> map.with(key, call.argumentOrOpaque(1), call.site()))
        .orElseGet(map::overwritten);
  }
}
