package dev.eoslint.analyzer.dialect.typesafe;

import dev.eoslint.analyzer.config.hocon.HoconReader.Place;
import dev.eoslint.analyzer.config.hocon.HoconSettings;
import dev.eoslint.analyzer.config.hocon.HoconSettings.Leaf;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.jdk.FileHandles;
import dev.eoslint.analyzer.engine.jdk.MapEntries;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.environment.HoconFiles;
import dev.eoslint.analyzer.environment.HoconLayers;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code ConfigFactory}, {@code Config} and their parts. */
final class ConfigSemantics implements ThirdPartySemantics {
  private static final String PACKAGE = "com.typesafe.config.";
  private static final String FACTORY = PACKAGE + "ConfigFactory";
  private static final String CONFIG = PACKAGE + "Config";
  private static final String OBJECT = PACKAGE + "ConfigObject";
  private static final String VALUE = PACKAGE + "ConfigValue";
  private static final HoconLayers UNKNOWN = HoconLayers.of(HoconSettings.UNKNOWN);
  private static final String APPLICATION = "application";

  /**
   * The attribute that holds an object's position in {@link #known}; large files stay off the heap.
   */
  private static final String SETTINGS = "hocon settings";

  private static final String UNWRAPPED = "unwrapped";

  private final Configurations configurations;
  private final List<HoconLayers> known = new ArrayList<>();

  ConfigSemantics(Configurations configurations) {
    this.configurations = configurations;
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return Set.of(FACTORY, CONFIG, OBJECT, VALUE).contains(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return switch (call.typeName()) {
      case FACTORY -> created(call).map(settings -> object(CONFIG, settings, call));
      case CONFIG ->
          call.receiver()
              .flatMap(config -> layersOf(config, call))
              .flatMap(settings -> onConfig(settings, call));
      case OBJECT ->
          call.receiver()
              .flatMap(config -> layersOf(config, call))
              .flatMap(settings -> onObject(settings, call));
      case VALUE ->
          call.receiverAttribute(UNWRAPPED).filter(any -> call.method().equals(UNWRAPPED));
      default -> Optional.empty();
    };
  }

  private Optional<HoconLayers> created(Invocation call) {
    HoconFiles files = configurations.hoconFiles();
    Optional<String> name =
        call.arguments().stream()
            .flatMap(argument -> FileHandles.nameOf(argument, call).stream())
            .flatMap(argument -> argument.text().stream())
            .findFirst();
    return switch (call.method()) {
      case "load" ->
          call.arguments().isEmpty()
              ? Optional.of(files.load(APPLICATION))
              : name.map(files::load)
                  .or(() -> layersOf(call.argumentOrOpaque(0), call).map(files::load));
      case "defaultApplication" -> Optional.of(files.parse(APPLICATION, Place.CLASS_PATH));
      case "parseResources", "parseResourcesAnySyntax" ->
          Optional.of(name.map(each -> files.parse(each, Place.CLASS_PATH)).orElse(UNKNOWN));
      case "parseFile", "parseFileAnySyntax" ->
          Optional.of(name.map(each -> files.parse(each, Place.WORKING_DIRECTORY)).orElse(UNKNOWN));
      case "systemProperties", "defaultOverrides" -> Optional.of(files.overrides());
      // The names of variables have no dots, so they replace no setting of a client.
      case "empty", "systemEnvironment" -> Optional.of(HoconLayers.of(HoconSettings.EMPTY));
      default -> call.method().startsWith("parse") ? Optional.of(UNKNOWN) : Optional.empty();
    };
  }

  private Optional<AbstractValue> onConfig(HoconLayers layers, Invocation call) {
    HoconFiles files = configurations.hoconFiles();
    return switch (call.method()) {
      case "resolve" -> Optional.of(object(CONFIG, files.resolve(layers), call));
      case "root" -> Optional.of(object(OBJECT, layers, call));
      case "withFallback" ->
          Optional.of(
              object(
                  CONFIG,
                  layers.withFallback(layersOf(call.argumentOrOpaque(0), call).orElse(UNKNOWN)),
                  call));
      case "entrySet" -> {
        HoconSettings settings = files.settingsOf(layers);
        yield Optional.of(entries(leaves(settings), settings.complete(), call));
      }
      default ->
          call.argument(0)
              .flatMap(AbstractValue::text)
              .flatMap(HoconSettings::names)
              .flatMap(path -> atPath(files.settingsOf(layers), path, call));
    };
  }

  private Optional<AbstractValue> atPath(
      HoconSettings settings, List<String> path, Invocation call) {
    Optional<Leaf> leaf = Optional.ofNullable(settings.leaves().get(path));
    return switch (call.method()) {
      case "getConfig" -> Optional.of(object(CONFIG, HoconLayers.of(settings.under(path)), call));
      case "getObject" -> Optional.of(object(OBJECT, HoconLayers.of(settings.under(path)), call));
      case "getString", "getInt", "getLong", "getNumber", "getDouble", "getAnyRef" ->
          leaf.map(found -> AbstractValue.of(found.value()));
      case "getBoolean" ->
          leaf.map(found ->
              Scalars.map(
                  new AbstractValue.Scalar(found.value(), Set.of()),
                  text -> Boolean.toString(Set.of("true", "yes", "on").contains(text))));
      case "getValue" -> leaf.map(found -> wrapped(AbstractValue.of(found.value()), call));
      case "getStringList" ->
          leaf.filter(found -> !found.items().isEmpty())
              .map(found ->
                  call.state()
                      .reference(
                          Sequence.ofJust(found.items().stream().map(AbstractValue::of).toList())));
      case "hasPath" ->
          isPresent(settings, path)
              .map(present -> AbstractValue.known(present.toString(), call.site()));
      default -> Optional.empty();
    };
  }

  private static Optional<Boolean> isPresent(HoconSettings settings, List<String> path) {
    Leaf leaf = settings.leaves().get(path);
    if (leaf != null) {
      return Optional.of(true).filter(any -> !leaf.optional());
    }
    boolean present = !settings.under(path).leaves().isEmpty();
    return Optional.of(present).filter(any -> present || settings.complete());
  }

  /** A {@code ConfigObject} is a map of its direct members, whose names are not quoted. */
  private Optional<AbstractValue> onObject(HoconLayers layers, Invocation call) {
    HoconSettings settings = configurations.hoconFiles().settingsOf(layers);
    Map<String, AbstractValue> members = new LinkedHashMap<>();
    settings
        .leaves()
        .forEach((path, leaf) ->
            members.put(
                path.get(0),
                path.size() == 1 ? AbstractValue.of(leaf.value()) : AbstractValue.opaque()));
    return switch (call.method()) {
      case "entrySet" -> Optional.of(entries(members, settings.complete(), call));
      case UNWRAPPED -> {
        ConfigMap map = settings.complete() ? ConfigMap.empty() : ConfigMap.unknown();
        for (Map.Entry<String, AbstractValue> member : members.entrySet()) {
          map = map.with(member.getKey(), member.getValue(), call.site());
        }
        yield Optional.of(call.state().reference(map));
      }
      default -> Optional.empty();
    };
  }

  private static Map<String, AbstractValue> leaves(HoconSettings settings) {
    Map<String, AbstractValue> leaves = new LinkedHashMap<>();
    settings
        .leaves()
        .forEach(
            (path, leaf) -> leaves.put(HoconSettings.path(path), AbstractValue.of(leaf.value())));
    return leaves;
  }

  /** An entry with an unknown key comes first and stands for all that are not known. */
  private static AbstractValue entries(
      Map<String, AbstractValue> values, boolean complete, Invocation call) {
    if (values.size() >= Sequences.MOST_ENTRIES) {
      return AbstractValue.opaque();
    }
    List<AbstractValue> entries = new ArrayList<>();
    if (!complete) {
      entries.add(MapEntries.create(AbstractValue.opaque(), AbstractValue.opaque(), call));
    }
    values.forEach((key, value) ->
        entries.add(
            MapEntries.create(AbstractValue.known(key, call.site()), wrapped(value, call), call)));
    return call.state().reference(Sequence.ofJust(entries));
  }

  private static AbstractValue wrapped(AbstractValue value, Invocation call) {
    return call.newObject(VALUE, Map.of(UNWRAPPED, value));
  }

  private AbstractValue object(String type, HoconLayers settings, Invocation call) {
    if (!known.contains(settings)) {
      known.add(settings);
    }
    return call.newObject(
        type,
        Map.of(SETTINGS, AbstractValue.of(Value.known(Integer.toString(known.indexOf(settings))))));
  }

  private Optional<HoconLayers> layersOf(AbstractValue value, Invocation call) {
    return call.state()
        .attribute(value, SETTINGS)
        .flatMap(AbstractValue::text)
        .map(position -> known.get(Integer.parseInt(position)));
  }
}
