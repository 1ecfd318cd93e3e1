package dev.eoslint.analyzer.source;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Reads the files of a request under changing layouts. No folder is listed twice. */
public final class SourceReader {
  private final Path root;
  private final Notices notices = new Notices();
  private final FolderWalk walk;
  private final TriggerScan scan;
  private final Map<String, ScannedFile> scanned = new HashMap<>();

  /** Creates a reader for use from one thread. */
  public SourceReader(SourceRequest request) {
    this.root = request.root();
    this.walk = new FolderWalk(request, notices);
    this.scan = new TriggerScan(request.triggerWords(), notices);
  }

  /** Returns the files that are in scope under {@code layout}. */
  public SourceTree read(SourceLayout layout) {
    Map<String, FoundFile> found = walk.walk(layout);
    scan.read(found.values().stream().filter(this::isNew).toList())
        .forEach(each -> scanned.put(each.file().path(), each));
    return new SourceTree(
        root,
        found.keySet().stream().sorted().map(scanned::get).filter(Objects::nonNull).toList(),
        notices);
  }

  private boolean isNew(FoundFile found) {
    ScannedFile known = scanned.get(found.path().toString());
    return known == null || known.file().test() != found.test();
  }
}
