package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.lsp4j.TextDocumentItem;

/** The open documents in languages that eoslint reads. */
final class Documents {

  private final Map<Path, Document> open = new HashMap<>();

  /** Returns the path of the document if eoslint reads it. */
  Optional<Path> open(TextDocumentItem item) {
    Optional<Path> path =
        FileUris.toPath(item.getUri())
            .filter(file -> FileKind.of(FileNames.name(file)).isPresent());
    path.ifPresent(file -> open.put(file, new Document(file, item)));
    return path;
  }

  Optional<Document> close(Path path) {
    return Optional.ofNullable(open.remove(path));
  }

  Optional<Document> at(Path path) {
    return Optional.ofNullable(open.get(path));
  }

  /** Returns the editor's own spelling if it has the file open. */
  String uriOf(Path path) {
    return at(path).map(Document::uri).orElseGet(() -> path.toUri().toString());
  }

  Map<Path, Revision> revisions() {
    return open.entrySet().stream()
        .collect(
            Collectors.toUnmodifiableMap(Map.Entry::getKey, entry -> entry.getValue().current()));
  }
}
