package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A properties, YAML or JSON file with its entries. */
final class ConfigText {

  private static final String REPEATED = "A YAML alias can repeat the edited text elsewhere.";

  private record Held(ConfigEntry entry, DocumentKeys document) {}

  private final EditableText text;
  private final FileKind kind;
  private final List<DocumentKeys> documents = new ArrayList<>();
  private final Map<Integer, List<Held>> byEnd = new HashMap<>();

  ConfigText(EditableText text, FileKind kind, List<ConfigDocument> read) {
    this.text = text;
    this.kind = kind;
    for (ConfigDocument each : read) {
      DocumentKeys document = new DocumentKeys(text, each.entries());
      documents.add(document);
      for (ConfigEntry entry : each.entries()) {
        byEnd
            .computeIfAbsent(text.end(entry.valueSite()), any -> new ArrayList<>())
            .add(new Held(entry, document));
      }
    }
  }

  EditableText text() {
    return text;
  }

  List<DocumentKeys> documents() {
    return documents;
  }

  /** Returns the entry whose value is at {@code site}, which may include the key. */
  Optional<ConfigEntry> entryAt(Site site) {
    return at(site).map(Held::entry).findFirst();
  }

  /** Returns the document that holds {@code entry}. */
  DocumentKeys documentOf(ConfigEntry entry) {
    return at(entry.valueSite()).findFirst().orElseThrow().document();
  }

  /** Returns an edit of {@code entry} as a patch, which is unsafe if other keys share its text. */
  Patch patch(ConfigEntry entry, TextEdit edit) {
    boolean anchored = kind == FileKind.YAML && text.at(entry.valueSite()).startsWith("&");
    return Patch.of(edit).riskyIf(anchored || at(entry.valueSite()).count() > 1, REPEATED);
  }

  /** Adds the flat key {@code property} to a document, near those that resemble it. */
  Optional<Patch> add(DocumentKeys document, String property, String kafkaKey, String value) {
    if (document.has(property)) {
      return Optional.empty();
    } else if (kind == FileKind.PROPERTIES) {
      return Optional.of(Patch.of(addLine(document.nearest(property), property, value)));
    }
    return document
        .root()
        .flatMap(root -> new YamlInsertion(text, root, kafkaKey, value).add(property))
        .map(added -> Patch.of(added.edit()).riskyIf(added.anchored(), REPEATED));
  }

  private TextEdit addLine(ConfigEntry nearest, String property, String value) {
    int start = text.start(nearest.keySite());
    int end = text.end(nearest.valueSite());
    String between =
        text.content().substring(text.end(nearest.keySite()), text.start(nearest.valueSite()));
    String separator = between.matches(" ?[=:] ?") ? between : between.contains(" =") ? " = " : "=";
    List<String> line = List.of(text.indentAt(start) + property + separator + value);
    // A backslash before a blank line or the end of the file would join the new line to the value.
    boolean open = (text.content().substring(start, end) + text.restOfLine(end)).endsWith("\\");
    return open ? text.insertLinesBefore(start, line) : text.insertLinesAfter(end, line);
  }

  /** Returns how many names at the start of two flat keys are the same. */
  static int commonNames(String one, String other) {
    String[] names = one.split("\\.", -1);
    int differing = Arrays.mismatch(names, other.split("\\.", -1));
    return differing < 0 ? names.length : differing;
  }

  private Stream<Held> at(Site site) {
    return byEnd.getOrDefault(text.end(site), List.of()).stream()
        .filter(held -> site.contains(held.entry().valueSite()));
  }
}
