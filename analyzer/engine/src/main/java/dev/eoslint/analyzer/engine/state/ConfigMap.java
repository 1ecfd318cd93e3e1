package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The abstract heap object for a {@code Map} or {@code Properties}, above all for the settings of a
 * Kafka client. It holds the known entries with the places that put them, and says whether there
 * can be others.
 *
 * @param entries what was put under known keys, in the order of first writing
 * @param complete whether nothing else can be in it
 * @param others what was put under keys that are not known
 * @param beginning where the code that fills it begins: the variable that holds it, or else the
 *     expression that makes it; absent when that differs from path to path or is not code
 * @param unseen what has made it incomplete, if that is known
 */
public record ConfigMap(
    Map<String, Entry> entries,
    boolean complete,
    List<AbstractValue> others,
    Optional<Site> beginning,
    Optional<UnseenInput> unseen)
    implements HeapObject {

  /** Values under unknown keys beyond these are not followed. */
  private static final int MOST_OTHERS = 8;

  /** Among {@link #others}, stands for what can be put at any time through an alias. */
  private static final AbstractValue THROUGH_ALIAS =
      AbstractValue.ofType(JavaType.library("value put through an alias"));

  /** Copies the entries, whose order is kept. */
  public ConfigMap {
    entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    others = List.copyOf(others);
  }

  /** Returns this map after {@code value} was put under a key that is not known. */
  public ConfigMap withOther(AbstractValue value) {
    ConfigMap changed = overwritten();
    if (others.contains(value) || others.size() >= MOST_OTHERS) {
      return changed;
    }
    List<AbstractValue> more = new ArrayList<>(others);
    more.add(value);
    return new ConfigMap(changed.entries, false, more, beginning, changed.unseen);
  }

  /**
   * Returns this map when it can change unseen from now on, so that no lookup has a constant
   * result.
   */
  public ConfigMap escaped() {
    return hasEscaped()
        ? this
        : new ConfigMap(
            entries,
            complete,
            Stream.concat(Stream.of(THROUGH_ALIAS), others.stream()).toList(),
            beginning,
            unseen);
  }

  public boolean hasEscaped() {
    return others.contains(THROUGH_ALIAS);
  }

  /** Returns the values that were seen to be put under unknown keys. */
  public Stream<AbstractValue> knownOthers() {
    return others.stream().filter(each -> !each.equals(THROUGH_ALIAS));
  }

  /** Returns the quantity that it keeps for each key, such as a partition's last offset. */
  public Optional<AbstractValue> quantity() {
    return others.size() < MOST_OTHERS && others.stream().anyMatch(AbstractValue::isQuantity)
        ? Optional.of(AbstractValue.join(knownOthers().toList())).filter(AbstractValue::isQuantity)
        : Optional.empty();
  }

  /** Returns this map after code has computed other values from its {@link #quantity}. */
  public ConfigMap recomputed() {
    return quantity()
        .map(kept -> withOther(AbstractValue.derivedFrom(kept.sources())))
        .orElse(this);
  }

  ConfigMap withValues(UnaryOperator<AbstractValue> change) {
    Map<String, Entry> changed = new LinkedHashMap<>(entries);
    changed.replaceAll((key, entry) ->
        new Entry(
            entry.isOnlyPreset() ? entry.value() : change.apply(entry.value()),
            entry.site(),
            entry.spelling(),
            entry.conditional(),
            entry.overridable(),
            entry.inherited(),
            entry.preset()));
    return new ConfigMap(
        changed, complete, others.stream().map(change).toList(), beginning, unseen);
  }

  /**
   * Returns what {@code value} holds, if it is one map or one of several. Where a failed load has
   * left it null, its use throws.
   */
  public static Optional<ConfigMap> of(AbstractValue value, State state) {
    if (value instanceof AbstractValue.Choice choice
        && choice.alternatives().stream()
            .filter(each -> !(each instanceof AbstractValue.Null))
            .allMatch(each -> state.object(each, ConfigMap.class).isPresent())) {
      return state.objects(value, ConfigMap.class).stream().reduce(ConfigMap::joinedWith);
    }
    return state.object(value, ConfigMap.class);
  }

  /**
   * Returns whether the maps that {@code value} can be have no names of their own. Each then exists
   * only on the paths on which it is the one, so a change through {@code value} certainly reaches
   * it.
   */
  public static boolean areAlternatives(AbstractValue value, State state) {
    return value instanceof AbstractValue.Choice
        && of(value, state).isPresent()
        && Referrers.in(state).holdOnlyTogether(Set.copyOf(value.references()), state);
  }

  /** Returns an empty map that is complete. */
  public static ConfigMap empty() {
    return new ConfigMap(Map.of(), true, List.of(), Optional.empty(), Optional.empty());
  }

  /** Returns a map whose content is not known. */
  public static ConfigMap unknown() {
    return empty().incomplete();
  }

  /** Returns the map that stands for {@code value}, whose content is not known, at {@code use}. */
  public static ConfigMap unknown(AbstractValue value, Site use) {
    return unknown().lostAt(new UnseenInput(value.lostAt().orElse(use), true), empty());
  }

  /** Returns this map, which {@code input} has made of {@code before}. */
  public ConfigMap lostAt(UnseenInput input, ConfigMap before) {
    ConfigMap cause = new ConfigMap(Map.of(), false, List.of(), beginning, Optional.of(input));
    return complete
        ? this
        : new ConfigMap(entries, false, others, beginning, before.unseenWith(cause));
  }

  private Optional<UnseenInput> unseenWith(ConfigMap other) {
    if (complete || other.complete) {
      return complete ? other.unseen : unseen;
    }
    boolean merged =
        Stream.of(unseen, other.unseen)
            .allMatch(each -> each.filter(UnseenInput::merged).isPresent());
    return unseen.or(other::unseen).map(first -> new UnseenInput(first.site(), merged));
  }

  /** Returns the {@code Properties} that have this map as their defaults. */
  public ConfigMap asDefaults() {
    return edited(changed -> changed.replaceAll((key, entry) -> entry.asInherited(true)));
  }

  /** Returns a map that holds both the entries and the defaults of this one. */
  public ConfigMap withDefaultsAsOwn() {
    return edited(changed -> changed.replaceAll((key, entry) -> entry.asInherited(false)));
  }

  /** Returns this map without its defaults, which only {@code getProperty} and its like see. */
  public ConfigMap withoutDefaults() {
    return entries.values().stream().anyMatch(Entry::inherited)
        ? edited(changed -> changed.values().removeIf(Entry::inherited))
        : this;
  }

  /** Returns this map when the code that fills it from now on begins at {@code site}. */
  public ConfigMap beginningAt(Site site) {
    return new ConfigMap(entries, complete, others, Optional.of(site), unseen);
  }

  /** Returns this map after everything was taken out of it. */
  public ConfigMap emptied() {
    return new ConfigMap(
        Map.of(),
        true,
        others.stream().filter(THROUGH_ALIAS::equals).toList(),
        beginning,
        Optional.empty());
  }

  /** Returns this map after {@code entry} was put under {@code key}. */
  public ConfigMap with(String key, Entry entry) {
    Map<String, Entry> changed = new LinkedHashMap<>(entries);
    changed.remove(key);
    changed.put(key, entry);
    return new ConfigMap(changed, complete, others, beginning, unseen);
  }

  /** Returns this map after each of {@code added} was put under its spelling, in order. */
  public ConfigMap withEach(List<Entry> added) {
    return edited(changed ->
        added.forEach(entry -> {
          changed.remove(entry.spelling());
          changed.put(entry.spelling(), entry);
        }));
  }

  /** Returns this map after the code at {@code site} put {@code value} under {@code key}. */
  public ConfigMap with(String key, AbstractValue value, Site site) {
    return with(key, new Entry(value, site, key, false));
  }

  /** Returns this map after the value of {@code key} was taken out. */
  public ConfigMap without(String key) {
    return edited(changed -> changed.remove(key));
  }

  /** Returns this map after the value of {@code key}, if there is one, became another one. */
  public ConfigMap withUnknown(String key) {
    return edited(
        changed -> changed.computeIfPresent(key, (name, entry) -> entry.withUnknownValue()));
  }

  /** Returns this map after all of its values became others. */
  public ConfigMap withUnknownValues() {
    return edited(changed -> changed.replaceAll((key, entry) -> entry.withUnknownValue()));
  }

  /**
   * Returns this map after something unseen was put into it that may have replaced or removed what
   * was there.
   */
  public ConfigMap overwritten() {
    return edited(changed -> changed.replaceAll((key, entry) -> entry.asOverridable()))
        .incomplete();
  }

  private ConfigMap edited(Consumer<Map<String, Entry>> edit) {
    Map<String, Entry> changed = new LinkedHashMap<>(entries);
    edit.accept(changed);
    return new ConfigMap(changed, complete, others, beginning, unseen);
  }

  /** Returns this map after all of {@code other} was put into it. */
  public ConfigMap withAll(ConfigMap other) {
    Map<String, Entry> changed =
        new LinkedHashMap<>(other.complete ? entries : overwritten().entries);
    other.entries.forEach((key, entry) -> {
      Entry before = changed.remove(key);
      changed.put(key, before == null ? entry : entry.over(before));
    });
    return new ConfigMap(
        changed, complete && other.complete, allOthers(other), beginning, unseenWith(other));
  }

  /** Returns this map when something unseen may have changed it. */
  public ConfigMap incomplete() {
    return complete || unseen.filter(UnseenInput::merged).isPresent()
        ? new ConfigMap(
            entries, false, others, beginning, unseen.map(input -> UnseenInput.at(input.site())))
        : this;
  }

  /** Returns the map that is either this one or {@code other}. */
  public ConfigMap joinedWith(ConfigMap other) {
    Map<String, Entry> joined = new LinkedHashMap<>();
    entries.forEach((key, entry) -> {
      Entry there = other.entries.get(key);
      joined.put(key, there == null ? entry.asConditional() : entry.or(there));
    });
    other.entries.forEach((key, entry) -> joined.putIfAbsent(key, entry.asConditional()));
    return new ConfigMap(
        joined,
        complete && other.complete,
        allOthers(other),
        beginning.filter(site -> other.beginning.equals(Optional.of(site))),
        unseenWith(other));
  }

  private List<AbstractValue> allOthers(ConfigMap other) {
    List<AbstractValue> all = new ArrayList<>(others);
    other.others.stream()
        .filter(value -> !all.contains(value) && all.size() < MOST_OTHERS)
        .forEach(all::add);
    return all;
  }

  /**
   * A value in a map.
   *
   * @param value the value
   * @param site the statement or argument that put it there
   * @param spelling how the key was written there
   * @param conditional whether it is there on some paths only
   * @param overridable whether it is conditional only because something unseen was put after it
   * @param inherited whether it is only among the defaults of {@code Properties}
   * @param preset what the library that has built the map puts wherever nobody sets the key
   */
  public record Entry(
      AbstractValue value,
      Site site,
      String spelling,
      boolean conditional,
      boolean overridable,
      boolean inherited,
      Optional<AbstractValue> preset) {
    /** Returns the entry that a library puts for a key which nobody sets. */
    public static Entry ofPreset(String key, AbstractValue value, Site site) {
      return new Entry(value, site, key, false, false, false, Optional.of(value));
    }

    /** Returns whether it holds nothing but the default of a library, and so is no setting. */
    public boolean isOnlyPreset() {
      return preset.filter(value::equals).isPresent();
    }

    /** Creates an entry of the map itself. */
    public Entry(
        AbstractValue value, Site site, String spelling, boolean conditional, boolean overridable) {
      this(value, site, spelling, conditional, overridable, false, Optional.empty());
    }

    /** Creates an entry over which nothing unseen was put. */
    public Entry(AbstractValue value, Site site, String spelling, boolean conditional) {
      this(value, site, spelling, conditional, false);
    }

    private Entry asInherited(boolean fromDefaults) {
      return new Entry(value, site, spelling, conditional, overridable, fromDefaults, preset);
    }

    /** Returns whether only something unseen can have replaced it. */
    public boolean isPutOnAllPaths() {
      return !conditional || overridable;
    }

    Entry asOverridable() {
      return conditional ? this : new Entry(value, site, spelling, true, true, inherited, preset);
    }

    Entry withUnknownValue() {
      return new Entry(AbstractValue.opaque(), site, spelling, conditional);
    }

    Entry asConditional() {
      return isPutOnAllPaths() || preset.isPresent()
          ? new Entry(value, site, spelling, true, false, inherited, preset.filter(value::equals))
          : this;
    }

    /** Returns whether the map has its key on all paths, if only with the library's default. */
    public boolean isPreset() {
      return preset.isPresent() && (isPutOnAllPaths() || !isOnlyPreset());
    }

    /**
     * Returns what is left when it is put over {@code before}. A default that displaces a setting
     * becomes one, so that findings name the place.
     */
    private Entry over(Entry before) {
      if (!isPreset()) {
        return conditional ? before.or(this) : this;
      }
      return isOnlyPreset() && !before.isOnlyPreset()
          ? new Entry(value, site, spelling, conditional, overridable)
          : this;
    }

    private boolean hasKey() {
      return isPreset() || isPutOnAllPaths();
    }

    Entry or(Entry other) {
      if (isOnlyPreset() != other.isOnlyPreset()) {
        Entry set = isOnlyPreset() ? other : this;
        Entry unset = isOnlyPreset() ? this : other;

        return new Entry(
            set.value,
            set.site,
            set.spelling,
            true,
            false,
            set.inherited,
            unset.preset.filter(any -> hasKey() && other.hasKey()));
      } else if (inherited != other.inherited) {
        return new Entry(AbstractValue.join(value, other.value), site, spelling, true);
      }
      return equals(other)
          ? this
          : new Entry(
              AbstractValue.join(value, other.value),
              site,
              spelling,
              conditional || other.conditional,
              (conditional || other.conditional) && isPutOnAllPaths() && other.isPutOnAllPaths(),
              inherited,
              preset
                  .or(other::preset)
                  .filter(any -> isOnlyPreset() || (hasKey() && other.hasKey())));
    }
  }
}
