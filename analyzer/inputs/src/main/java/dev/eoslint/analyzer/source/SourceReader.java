package dev.eoslint.analyzer.source;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of a request, repeatedly: under changing layouts, and after edits. It lists
 * folders again only when told of a change on disk, and reads only the files that changed.
 */
public final class SourceReader {

  private final SourceRequest request;
  private final Map<SourceLayout, List<FoundFile>> walks = new WeakHashMap<>();
  private final Map<Path, Scan> scans = new HashMap<>();
  private Map<Path, String> buffers = Map.of();
  private FolderWalk walk;
  private @Nullable Deferred<Optional<SkippedKafkaFile>> skipped;

  /** Creates a reader for use from one thread at a time. */
  public SourceReader(SourceRequest request) {
    this.request = request;
    this.walk = new FolderWalk(request, Set.of());
  }

  /** What reading a file gave, and whether it must be read again although it looks the same. */
  private record Scan(
      FoundFile found, Optional<Revision> revision, List<Notice> notices, boolean stale) {

    boolean holdsFor(FoundFile file) {
      return !stale
          && found.test() == file.test()
          && found.kind() == file.kind()
          && found.declared().equals(file.declared())
          && found.content().equals(file.content());
    }

    Scan outdated() {
      return new Scan(found, revision, notices, true);
    }
  }

  /**
   * Takes in edits. Paths are absolute and normalized.
   *
   * @param unsaved the texts that replace files, which need not exist if their folder does
   * @param changed the files and folders that were created, changed or deleted on disk. Any of them
   *     also brings in the other changes that sizes and modification times show
   */
  public void update(Map<Path, String> unsaved, Set<Path> changed) {
    if (!changed.isEmpty() || !unsaved.keySet().equals(buffers.keySet())) {
      walk = new FolderWalk(request, unsaved.keySet());
      walks.clear();
      skipped = null;
    }
    buffers = unsaved;
    changed.forEach(path -> scans.computeIfPresent(path, (key, scan) -> scan.outdated()));
    scans.replaceAll((path, scan) ->
        scan.revision().filter(Revision::isFaulty).isPresent() ? scan.outdated() : scan);
  }

  /** Returns the files that are in scope under {@code layout}. */
  public SourceTree read(SourceLayout layout) {
    List<FoundFile> found =
        walks.computeIfAbsent(layout, this::sortedWalk).stream().map(this::withBuffer).toList();
    scan(found.stream().filter(this::isNew).toList());
    List<Revision> revisions = new ArrayList<>(found.size());
    List<Notice> notices = new ArrayList<>(walk.notices());
    for (FoundFile file : found) {
      Scan scan = Objects.requireNonNull(scans.get(file.location()));
      scan.revision().ifPresent(revisions::add);
      notices.addAll(scan.notices());
    }
    return new SourceTree(request.root(), revisions, notices);
  }

  /**
   * Returns a file that uses Kafka and that {@code read} lacks. The answer holds until the disk
   * changes.
   */
  public Optional<SkippedKafkaFile> skippedKafkaFile(SourceTree read) {
    if (skipped == null) {
      skipped = new Deferred<>(() -> SkippedKafkaFile.first(request, read));
    }
    return skipped.get();
  }

  /** Frees syntax trees and all else that only a further run would use. */
  public void dropDerived() {
    scans.values().forEach(scan -> scan.revision().ifPresent(Revision::dropDerived));
  }

  private List<FoundFile> sortedWalk(SourceLayout layout) {
    return walk.walk(layout).entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .map(file ->
            file.kind() == FileKind.JAVA
                ? file.with(layout.charsetOf(file.path().toString()))
                : file)
        .toList();
  }

  private FoundFile withBuffer(FoundFile file) {
    String text = buffers.get(file.location());
    return text == null ? file : file.with(new FoundFile.InMemory(text));
  }

  private boolean isNew(FoundFile found) {
    Scan known = scans.get(found.location());
    return known == null || !known.holdsFor(found);
  }

  private void scan(List<FoundFile> files) {
    Notices notices = new Notices();
    Map<Path, Revision> read = new HashMap<>();
    new TriggerScan(request.triggerWords(), notices)
        .read(files)
        .forEach(revision -> read.put(revision.file().location(), revision));
    for (FoundFile file : files) {
      Optional<Revision> earlier =
          Optional.ofNullable(scans.get(file.location())).flatMap(Scan::revision);
      Optional<Revision> revision =
          Optional.ofNullable(read.get(file.location()))
              .map(next -> earlier.map(known -> known.succeededBy(next)).orElse(next));
      scans.put(
          file.location(),
          new Scan(file, revision, notices.about(file.path().toString()), /* stale= */ false));
    }
  }
}
