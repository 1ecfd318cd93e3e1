package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.path.RunInput;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;

/**
 * Keeps the diagnostics of each project in the result cache, for the next start of the server. They
 * only bridge the time until its own passes end, so a file that changes just before they are stored
 * does no lasting harm.
 */
final class LastResults implements AutoCloseable {

  private static final String NAME = "lsp";

  private final ResultCache cache;
  private final TaskThread writer;
  private final MessageJsonHandler json = new MessageJsonHandler(Map.of());

  /** What a result depends on besides the files that it reads. */
  record Key(ProjectScope scope, Map<Path, List<Path>> classPaths) {}

  /** A full pass, with all that it depends on. */
  record Entry(Key key, List<RunInput> inputs, Analysis analysis) {}

  LastResults(ResultCache cache, Consumer<Throwable> faults) {
    this.cache = cache;
    this.writer = new TaskThread("eoslint-cache", faults);
  }

  /** Returns what was stored for the files as they are now. Any thread may call it. */
  List<Marker> find(Key key, Map<Path, Revision> open) {
    if (!areSaved(open)) {
      return List.of();
    }
    return cache.run(key).find(NAME).stream()
        .flatMap(stored -> stored.parts().stream())
        .map(part ->
            new Marker(
                FileUris.toPath(part.channel()).orElseThrow(),
                json.getGson().fromJson(part.text(), Diagnostic.class)))
        .toList();
  }

  /** Stores a result in the background if it is that of the disk. Call it on the main loop. */
  void store(Entry entry, Documents documents) {
    Analysis analysis = entry.analysis();
    Map<Path, Revision> open = analysis.scope().within(documents.revisions());
    if (!analysis.setupErrors().isEmpty()
        || !open.keySet().stream()
            .allMatch(new Places(analysis.revisions(), documents)::isCurrent)) {
      return;
    }
    analysis.revisions().forEach((file, seen) -> open.put(file, seen.document().current()));
    List<Marker> markers = new Diagnostics(analysis, documents).ofSources();
    writer.run(() -> {
      if (areSaved(open)) {
        write(entry, markers);
      }
    });
  }

  /** Waits for the writes that are under way. */
  @Override
  public void close() {
    writer.finish();
  }

  private void write(Entry entry, List<Marker> markers) {
    Transcript output = new Transcript();
    markers.forEach(marker ->
        output.add(marker.file().toUri().toString(), json.getGson().toJson(marker.diagnostic())));
    CachedRun run = cache.run(entry.key());
    run.discardIfUnrepeatable(entry.analysis().result());
    try {
      run.store(
          NAME,
          run.record(() -> {
            entry.inputs().forEach(RunInput::announce);
            return output;
          }));
    } catch (ExecutionException fault) {
      throw new IllegalStateException(fault);
    }
  }

  private static boolean areSaved(Map<Path, Revision> open) {
    return open.entrySet().stream().allMatch(each -> each.getValue().isSavedAt(each.getKey()));
  }
}
