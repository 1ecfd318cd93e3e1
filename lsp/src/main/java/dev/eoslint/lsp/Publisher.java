package dev.eoslint.lsp;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.services.LanguageClient;

/** Sends the editor the diagnostics that differ from those that it has. */
final class Publisher {

  private final LanguageClient client;
  private final Documents documents;
  private Map<String, PublishDiagnosticsParams> published = Map.of();

  Publisher(LanguageClient client, Documents documents) {
    this.client = client;
    this.documents = documents;
  }

  void publish(Analyses analyses) {
    Map<String, PublishDiagnosticsParams> now = new TreeMap<>();
    byFile(analyses)
        .forEach((file, diagnostics) -> {
          String uri = documents.uriOf(file);
          Integer version = documents.at(file).map(Document::version).orElse(null);
          now.put(uri, new PublishDiagnosticsParams(uri, diagnostics, version));
        });
    // First, since the editor may take another spelling of a URI for the same file.
    published.forEach((uri, before) -> {
      if (!now.containsKey(uri) && !before.getDiagnostics().isEmpty()) {
        client.publishDiagnostics(new PublishDiagnosticsParams(uri, List.of()));
      }
    });
    now.values().stream()
        .filter(each -> !each.equals(published.get(each.getUri())))
        .forEach(client::publishDiagnostics);
    published = now;
  }

  /** Every version of an open document gets an answer, even an empty one. */
  private Map<Path, List<Diagnostic>> byFile(Analyses analyses) {
    Map<Path, List<Diagnostic>> byFile = new TreeMap<>();
    for (Findings findings : analyses.all()) {
      Stream<Marker> own =
          findings.ofSources(documents).stream()
              .filter(marker ->
                  analyses.of(marker.file()).orElse(findings).scope().equals(findings.scope()));
      Stream.concat(own, findings.ofSetup(documents).stream())
          .forEach(marker ->
              byFile
                  .computeIfAbsent(marker.file(), first -> new ArrayList<>())
                  .add(marker.diagnostic()));
      findings.newest().stream()
          .flatMap(analysis -> analysis.revisions().keySet().stream())
          .forEach(file -> byFile.putIfAbsent(file, new ArrayList<>()));
    }
    return byFile;
  }
}
