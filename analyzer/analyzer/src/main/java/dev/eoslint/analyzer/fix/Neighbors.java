package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares all keys of a configuration file before and after some edits. */
public final class Neighbors {

  private record Key(int document, String name) {}

  private record Stated(Key key, ConfigEntry entry) {}

  private Neighbors() {}

  /** Returns a key that some fixes change by the way. Unsafe ones are left out, as they say so. */
  public static Optional<String> changedBy(List<Fix> fixes, SourceTree sources) {
    return fixes.stream()
        .filter(Fix::isSafe)
        .flatMap(fix -> fix.edits().stream())
        .collect(
            Collectors.groupingBy(edit -> edit.site().file(), TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .flatMap(edits ->
            sources
                .file(edits.getKey())
                .flatMap(file -> changedBy(edits.getValue(), file, sources.text(file)))
                .stream())
        .findFirst();
  }

  /** Returns a key that no edit is meant for, and that is gone or has another value afterwards. */
  static Optional<String> changedBy(List<TextEdit> edits, SourceFile file, SourceText before) {
    SourceText edited = new SourceText(before.path(), TextEdit.apply(before, edits));
    Map<Key, String> after =
        byKey(file, edited).stream()
            .collect(
                Collectors.toMap(Stated::key, it -> it.entry().value(), (earlier, last) -> last));
    List<Stated> all = byKey(file, before);
    Map<Key, Stated> effective =
        all.stream().collect(Collectors.toMap(Stated::key, it -> it, (earlier, last) -> last));
    return all.stream()
        .filter(it -> it.equals(effective.get(it.key())))
        .filter(it -> !it.entry().value().equals(after.get(it.key())))
        .filter(it -> !(it.entry().value().isEmpty() && hasMembers(it.key(), after)))
        .filter(it -> edits.stream().noneMatch(edit -> isMeantFor(edit, it.entry())))
        .map(it -> it.key().name())
        .findFirst();
  }

  private static List<Stated> byKey(SourceFile file, SourceText text) {
    return ConfigReaders.read(file, text).stream()
        .flatMap(content -> content.documents().stream())
        .flatMap(document ->
            document.entries().stream()
                .map(entry ->
                    new Stated(new Key(document.index(), entry.key()), asSpringReads(entry, text))))
        .toList();
  }

  /**
   * Our parser ends a block scalar at the end of the file with a line break; SnakeYAML does not.
   */
  private static ConfigEntry asSpringReads(ConfigEntry entry, SourceText text) {
    boolean open =
        entry.style() == ValueStyle.BLOCK
            && entry.value().endsWith("\n")
            && entry.valueSite().endLine() == text.lineOf(text.content().length());
    return open ? entry.withValue(entry.value().substring(0, entry.value().length() - 1)) : entry;
  }

  /** A mapping without members counts as an entry until it gets one. */
  private static boolean hasMembers(Key mapping, Map<Key, String> keys) {
    return keys.keySet().stream()
        .anyMatch(key ->
            key.document() == mapping.document() && key.name().startsWith(mapping.name() + "."));
  }

  /** New lines at the start or the end of an entry are not meant for it. */
  private static boolean isMeantFor(TextEdit edit, ConfigEntry entry) {
    return entry.site().contains(edit.site())
        && edit.replacement().chars().noneMatch(it -> it == '\n' || it == '\r');
  }
}
