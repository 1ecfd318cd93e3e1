package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An object or a single value of a YAML or JSON document. Lists are not read. */
final class DataNode {
  private static final int QUOTES = 2;

  private final Map<String, DataNode> members = new LinkedHashMap<>();
  private final Site site;
  private Optional<AbstractValue> leaf = Optional.empty();

  private boolean conditional;

  private DataNode(Site site) {
    this.site = site;
  }

  /**
   * Returns the root of {@code file}, if that is one document which was read in full.
   *
   * @param assumed whether the program may run with another file, so that each value is a default
   */
  static Optional<DataNode> rootOf(ConfigFile file, boolean assumed) {
    List<ConfigEntry> entries = file.entries().toList();
    if (!file.complete() || file.documents().size() != 1 || entries.isEmpty()) {
      return Optional.empty();
    }
    DataNode root = new DataNode(entries.get(0).site());
    for (ConfigEntry entry : entries) {
      DataNode node = root;
      for (String name : pathOf(entry)) {
        node = node.members.computeIfAbsent(name, first -> new DataNode(entry.site()));
      }
      node.leaf = valueOf(entry, assumed);
    }
    return Optional.of(root);
  }

  /**
   * A flat key does not show which dots part its names. The last name, such as {@code group.id}, is
   * as long as its place in the file; the others are taken to have no dots.
   */
  private static List<String> pathOf(ConfigEntry entry) {
    String key = entry.key();
    if (key.contains("[")) {
      return List.of(key.substring(0, key.indexOf('[')).split("\\.", -1));
    }
    int written = entry.keySite().endColumn() - entry.keySite().startColumn();
    int last =
        Stream.of(key.length() - written, key.length() - written + QUOTES)
            .filter(start -> start == 0 || key.startsWith(".", start - 1))
            .findFirst()
            .orElse(key.lastIndexOf('.') + 1);
    List<String> path = new ArrayList<>();
    if (last > 0) {
      path.addAll(List.of(key.substring(0, last - 1).split("\\.", -1)));
    }
    path.add(key.substring(last));
    return path;
  }

  private static Optional<AbstractValue> valueOf(ConfigEntry entry, boolean assumed) {
    if (entry.key().contains("[")) {
      return Optional.of(AbstractValue.opaque());
    } else if (entry.style() == ValueStyle.EMPTY_COLLECTION) {
      return Optional.empty();
    } else if (entry.style() == ValueStyle.NULL) {
      return Optional.of(new AbstractValue.Null());
    }
    Value value = Placeholders.parse(entry.value(), entry.valueSite());
    return Optional.of(
        AbstractValue.of(
            assumed && value.text().isPresent()
                ? new Value.External(entry.key(), Optional.of(value), value.origins())
                : value));
  }

  /** Returns the node that is either this one or {@code other}. */
  DataNode or(DataNode other) {
    DataNode joined = new DataNode(site);
    joined.conditional = conditional || other.conditional;
    if (leaf.isPresent() || other.leaf.isPresent()) {
      joined.leaf =
          Optional.of(
              AbstractValue.join(
                  leaf.orElseGet(AbstractValue::opaque),
                  other.leaf.orElseGet(AbstractValue::opaque)));
    }
    members.forEach((name, own) ->
        joined.members.put(
            name,
            Optional.ofNullable(other.members.get(name)).map(own::or).orElseGet(own::perhaps)));
    other.members.forEach(
        (name, its) -> joined.members.computeIfAbsent(name, any -> its.perhaps()));
    return joined;
  }

  private DataNode perhaps() {
    DataNode copy = new DataNode(site);
    copy.conditional = true;
    copy.leaf = leaf;
    members.forEach((name, member) -> copy.members.put(name, member.perhaps()));
    return copy;
  }

  /** Returns whether only some of the candidate files have it. */
  boolean isConditional() {
    return conditional;
  }

  /** Returns the single values below it by their dotted paths. */
  ConfigMap flat() {
    Map<String, ConfigMap.Entry> entries = new LinkedHashMap<>();
    addLeaves("", entries);
    return new ConfigMap(entries, true, List.of(), Optional.empty(), Optional.empty());
  }

  private void addLeaves(String prefix, Map<String, ConfigMap.Entry> entries) {
    members.forEach((name, member) -> {
      member.leaf.ifPresent(value ->
          entries.put(prefix + name, new ConfigMap.Entry(value, member.site, name, false)));
      member.addLeaves(prefix + name + ".", entries);
    });
  }

  Site site() {
    return site;
  }

  /** Returns the value, unless this is an object. */
  Optional<AbstractValue> leaf() {
    return leaf;
  }

  Map<String, DataNode> members() {
    return members;
  }

  /** Returns the first member that has one of {@code names} under any naming strategy. */
  Optional<DataNode> member(List<String> names) {
    return names.stream()
        .flatMap(name -> members.entrySet().stream().filter(each -> same(each.getKey(), name)))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** {@code groupId}, {@code group_id} and {@code group-id} are one name. */
  static boolean same(String one, String other) {
    return Words.relaxed(one).equals(Words.relaxed(other));
  }
}
