package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the list {@code effects} of the settings: classes with effects outside of Kafka. */
final class EffectDeclarations {

  private static final Pattern ITEM = Pattern.compile("\\[(\\d+)](?:\\.(.*))?");
  private static final Pattern LISTED = Pattern.compile("([A-Za-z]+)\\[\\d+]");
  private static final Pattern IDENTIFIER = Pattern.compile("[\\p{L}_$][\\p{L}\\p{Nd}_$]*");
  private static final Pattern KEY_NAME = Pattern.compile("[\\p{L}\\p{Nd}_$.-]+");
  private static final Pattern POSITION = Pattern.compile("[1-9]\\d?");
  static final List<String> METHODS = List.of("adds", "repeats", "reads", "remembers");
  private static final List<String> KEYS =
      List.of("adds", "keyArgument", "keys", "kind", "reads", "remembers", "repeats", "type");

  private final SettingsSyntax syntax;
  private final Map<Position, Item> items = new LinkedHashMap<>();

  /** Where an item is: the file may have the key {@code effects} several times. */
  private record Position(int lineOfList, int index) {}

  /** One class, as far as it is read. */
  private static final class Item {
    private final Site site;
    private final Set<String> properties = new HashSet<>();
    private final Map<String, Set<String>> methods = new HashMap<>();
    private final Set<String> keys = new LinkedHashSet<>();
    private Optional<String> type = Optional.empty();
    private Optional<EffectKind> kind = Optional.empty();
    private OptionalInt key = OptionalInt.empty();
    private boolean flawed;

    private Item(Site site) {
      this.site = site;
    }

    private Set<String> methods(String property) {
      return methods.getOrDefault(property, Set.of());
    }

    /** Returns the methods of which another item says something else. */
    private Stream<String> contradictedBy(Item other) {
      boolean addsAlike = kind.equals(other.kind) && key.equals(other.key);
      return METHODS.stream()
          .filter(property -> type.equals(other.type))
          .flatMap(property ->
              methods(property).stream()
                  .filter(method ->
                      other.methods(property).contains(method)
                          ? property.equals("adds") && !addsAlike
                          : other.lists(method)));
    }

    private boolean lists(String method) {
      return methods.values().stream().anyMatch(names -> names.contains(method));
    }
  }

  EffectDeclarations(SettingsSyntax syntax) {
    this.syntax = syntax;
  }

  /**
   * Reads one entry.
   *
   * @param rest its key behind {@code effects}
   */
  void read(String rest, ConfigEntry entry) {
    Matcher matcher = ITEM.matcher(rest);
    if (!matcher.matches() || matcher.group(2) == null) {
      syntax.complain(
          entry.keySite(), "'effects' takes a list of classes, each with 'type' and 'kind'.");
      return;
    }
    Item item =
        items.computeIfAbsent(
            new Position(
                syntax.siteOfName("effects", entry).startLine(),
                Integer.parseInt(matcher.group(1))),
            position -> new Item(entry.keySite()));
    if (item.properties.add(matcher.group(2))) {
      property(matcher.group(2), entry, item);
    } else {
      complain(entry.keySite(), "'%s' is set twice.".formatted(entry.key()), item);
    }
  }

  private void property(String property, ConfigEntry entry, Item item) {
    Matcher listed = LISTED.matcher(property);
    String name = listed.matches() ? listed.group(1) : property;
    if (!KEYS.contains(name)) {
      String hint = SettingsSyntax.nearestOrAll(name, KEYS);
      complain(entry.keySite(), "An effect has no setting '%s'.%s".formatted(name, hint), item);
    } else if (METHODS.contains(name)) {
      method(name, entry, item);
    } else if (name.equals("keys")) {
      key(entry, item);
    } else if (listed.matches()) {
      complain(entry.valueSite(), "'%s' takes a single value.".formatted(name), item);
    } else {
      single(name, entry.value(), item)
          .map(fault -> "'%s' is not %s".formatted(entry.value(), fault))
          .ifPresent(message -> complain(entry.valueSite(), message, item));
    }
  }

  private void key(ConfigEntry entry, Item item) {
    if (KEY_NAME.matcher(entry.value()).matches()) {
      item.keys.add(entry.value());
    } else {
      complain(
          entry.valueSite(),
          "'%s' is not the name of a header or field.".formatted(entry.value()),
          item);
    }
  }

  private void method(String property, ConfigEntry entry, Item item) {
    String method = entry.value();
    if (!IDENTIFIER.matcher(method).matches()) {
      complain(entry.valueSite(), "'%s' is not the name of a method.".formatted(method), item);
    } else if (item.lists(method)) {
      complain(entry.valueSite(), "The method '%s' is listed twice.".formatted(method), item);
    } else {
      item.methods.computeIfAbsent(property, fresh -> new LinkedHashSet<>()).add(method);
    }
  }

  /** Takes a value, or returns what it should have been. */
  private static Optional<String> single(String property, String value, Item item) {
    if (property.equals("kind")) {
      item.kind = DeclaredClient.kind(value);
      String hint = SettingsSyntax.nearestOrAll(value, DeclaredClient.kindWords());
      return item.kind.isPresent() ? Optional.empty() : Optional.of("a kind of effect." + hint);
    } else if (property.equals("type")) {
      item.type = Optional.of(value).filter(EffectDeclarations::isTypeName);
      return item.type.isPresent()
          ? Optional.empty()
          : Optional.of("the qualified name of a class such as 'com.acme.pay.Gateway'.");
    } else if (!POSITION.matcher(value).matches()) {
      return Optional.of("the position of an argument, which counts from 1.");
    }
    item.key = OptionalInt.of(Integer.parseInt(value) - 1);
    return Optional.empty();
  }

  /** A class of the default package, or one that a sketch does not import, has no package. */
  private static boolean isTypeName(String name) {
    return Stream.of(name.split("\\.", -1)).allMatch(IDENTIFIER.asMatchPredicate());
  }

  /** Returns what was read; what is incomplete is complained about. */
  List<DeclaredClient> clients() {
    List<DeclaredClient> clients = new ArrayList<>();
    List<Item> earlier = new ArrayList<>();
    for (Item item : items.values()) {
      if (!item.flawed && isComplete(item)) {
        String type = item.type.orElseThrow();
        earlier.stream()
            .flatMap(item::contradictedBy)
            .forEach(method ->
                syntax.complain(
                    item.site,
                    "An earlier entry says something else of '%s.%s'.".formatted(type, method)));
        earlier.add(item);
        clients.add(
            new DeclaredClient(
                type,
                item.kind.orElseThrow(),
                item.methods("adds"),
                item.methods("repeats"),
                item.methods("reads"),
                item.methods("remembers"),
                item.key,
                item.keys));
      }
    }
    return clients;
  }

  private boolean isComplete(Item item) {
    if (item.type.isEmpty() || item.kind.isEmpty()) {
      syntax.complain(item.site, "An effect needs 'type' and 'kind'.");
      return false;
    } else if (item.methods.isEmpty() && item.keys.isEmpty()) {
      syntax.complain(
          item.site, "An effect needs methods: 'adds', 'repeats', 'reads' or 'remembers'.");
      return false;
    }
    return true;
  }

  private void complain(Site site, String message, Item item) {
    item.flawed = true;
    syntax.complain(site, message);
  }
}
