package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the maps that are only one layer of a client's settings. In {@code Vendor.merge(DEFAULTS,
 * Map.of(key, value))} the result is unknown, but the code shows that {@code DEFAULTS} does not
 * have the last word on the key.
 */
final class Layers implements CallObserver {
  private final ConfigKeys keys;

  /** The settings that code has handed to a call whose result is not known, in that order. */
  private final Set<Handed> handed = new LinkedHashSet<>();

  /** A setting in a call, which is a {@code step} if the JDK may only build a known map with it. */
  private record Handed(Setting setting, Optional<MethodSymbol> method, boolean step) {
    Handed(Setting setting, Invocation call) {
      this(
          setting,
          call.frame().method(),
          call.typeName().startsWith("java.") || call.typeName().contains("ImmutableMap"));
    }

    boolean continues(Handed earlier) {
      return !step && earlier.step && isSame(setting, earlier.setting);
    }
  }

  Layers(ConfigKeys keys) {
    this.keys = keys;
  }

  @Override
  public void observe(Invocation call) {
    State state = call.state();
    if (call.receiverAs(ConfigMap.class).isPresent()) {
      // What is put into a known map is seen where that map is handed on.
      if (Set.of("entrySet", "keySet", "forEach").contains(call.method())) {
        call.receiverAs(ConfigMap.class).ifPresent(map -> add(map, call));
      }
    } else if (!call.method().startsWith("get") && !call.method().startsWith("contains")) {
      addAll(call.arguments(), call, state, 0);
    }
  }

  /** Keys and values may be arguments, or the elements of arrays and lists among them. */
  private void addAll(List<AbstractValue> values, Invocation call, State state, int depth) {
    for (int index = 0; index < values.size(); index++) {
      AbstractValue value = values.get(index);
      Optional<String> key = value.text().filter(text -> !keys.rolesKnowing(text).isEmpty());
      if (key.isPresent()) {
        Value given =
            index + 1 < values.size()
                ? values.get(index + 1).asValue()
                : Value.unknown(call.site());
        Site site =
            given.origins().stream()
                .filter(call.site()::contains)
                .findFirst()
                .orElseGet(call::site);
        if (!buildsKnownMap(call)) {
          note(
              new Handed(
                  new Setting(
                      key.get(), given, site, key.get(), !call.frame().conditions().isEmpty()),
                  call));
        }
      } else if (value instanceof AbstractValue.Reference) {
        state.object(value, ConfigMap.class).ifPresent(map -> add(map, call));
        if (depth < 2) {
          state
              .object(value, Sequence.class)
              .ifPresent(list -> addAll(list.elements(), call, state, depth + 1));
        }
      }
    }
  }

  /** The steps that build a map say nothing about its rank, once the map itself is handed on. */
  private void note(Handed next) {
    if (!handed.contains(next) && handed.stream().noneMatch(other -> other.continues(next))) {
      handed.removeIf(next::continues);
      handed.add(next);
    }
  }

  private static boolean buildsKnownMap(Invocation call) {
    return call.method().equals("of") && call.typeName().endsWith("Map");
  }

  private void add(ConfigMap map, Invocation call) {
    ConfigView.settings(map).stream()
        .filter(setting -> !keys.rolesKnowing(setting.key()).isEmpty())
        .forEach(setting -> note(new Handed(setting, call)));
  }

  /**
   * Returns the maps with what the code lays over them. Maps that one method combines become one.
   *
   * @param taken the places from which known clients have their settings
   */
  List<UnusedSettings> combine(List<UnusedSettings> maps, Set<Site> taken) {
    List<UnusedSettings> combined = new ArrayList<>();
    for (UnusedSettings map : maps) {
      List<UnusedSettings> others =
          maps.stream()
              .filter(other -> other.config().role() == map.config().role() && !other.equals(map))
              .toList();
      if (others.stream().noneMatch(other -> meet(map, other) && firstUse(other) > firstUse(map))) {
        combined.add(withLayers(map, others, taken));
      }
    }
    return combined;
  }

  private UnusedSettings withLayers(
      UnusedSettings map, List<UnusedSettings> others, Set<Site> taken) {
    int used = firstUse(map);
    if (used < 0) {
      return map;
    }
    List<Setting> layers = new ArrayList<>();
    List<Setting> all = inOrder();
    for (int index = 0; index < all.size(); index++) {
      Setting layer = all.get(index);
      List<UnusedSettings> owners = others.stream().filter(other -> holds(other, layer)).toList();
      if (holds(map, layer)
          || taken.contains(layer.site())
          || !keys.rolesKnowing(layer.key()).contains(map.config().role())
          || !owners.stream().allMatch(owner -> meet(map, owner))) {
        continue;
      }
      boolean conflicts =
          map.config()
              .lastSetting(layer.key())
              .filter(own -> !own.value().sameMeaning(layer.value()))
              .isPresent();
      // Only what the method itself adds after the map is taken to win.
      layers.add(
          conflicts && (index < used || !owners.isEmpty())
              ? new Setting(
                  layer.key(), Value.unknown(layer.site()), layer.site(), layer.spelling(), false)
              : layer);
    }
    return new UnusedSettings(map.site(), map.config().withSettings(layers), map.isClientFile());
  }

  /** Returns whether code has handed {@code map} to a call that may build on it. */
  boolean isHandedOn(UnusedSettings map) {
    return firstUse(map) >= 0;
  }

  private boolean meet(UnusedSettings one, UnusedSettings other) {
    return !Collections.disjoint(methodsUsing(one), methodsUsing(other));
  }

  private Set<MethodSymbol> methodsUsing(UnusedSettings map) {
    return handed.stream()
        .filter(each -> holds(map, each.setting()))
        .flatMap(each -> each.method().stream())
        .collect(Collectors.toSet());
  }

  private int firstUse(UnusedSettings map) {
    List<Setting> all = inOrder();
    return IntStream.range(0, all.size())
        .filter(index -> holds(map, all.get(index)))
        .findFirst()
        .orElse(-1);
  }

  private List<Setting> inOrder() {
    return handed.stream().map(Handed::setting).toList();
  }

  /** Returns whether two settings stem from one place, whichever maps they have passed through. */
  static boolean isSame(Setting one, Setting other) {
    return one.key().equals(other.key())
        && one.value().sameMeaning(other.value())
        && (one.site().equals(other.site())
            || one.value()
                .innermostOrigin()
                .filter(origin -> other.value().origins().contains(origin))
                .isPresent());
  }

  private static boolean holds(UnusedSettings map, Setting setting) {
    return map.config().settings().stream()
        .anyMatch(own -> own.key().equals(setting.key()) && own.site().equals(setting.site()));
  }
}
