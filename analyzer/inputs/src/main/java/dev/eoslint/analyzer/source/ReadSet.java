package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.WordFilter.SoughtText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * What a computation has read of a tree, and so which edits can change its result: a change of the
 * list of files, an edit of a file that it read, or one that changes the answer to a question that
 * it asked about a file.
 */
public final class ReadSet {

  private final Set<Revision> read = ConcurrentHashMap.newKeySet();
  private final Map<String, Set<Derivation.Summary<?>>> summaries = new ConcurrentHashMap<>();
  private final Set<String> sought = ConcurrentHashMap.newKeySet();
  private final Set<String> filtered = ConcurrentHashMap.newKeySet();
  private final Consumer<SourceFile> beforeReading;
  private List<Revision> revisions;

  /** Starts an empty set for a computation that reads {@code sources} through {@link #track}. */
  public ReadSet(SourceTree sources) {
    this(sources, file -> {});
  }

  /** Also tells {@code beforeReading} of each file whose content is asked for, each time. */
  public ReadSet(SourceTree sources, Consumer<SourceFile> beforeReading) {
    this.beforeReading = beforeReading;
    this.revisions = sources.revisions();
  }

  /** Returns a view of {@code sources} that records here, as do the views made from it. */
  public SourceTree track(SourceTree sources) {
    return sources.recordingIn(this);
  }

  void read(Revision revision) {
    beforeReading.accept(revision.file());
    read.add(revision);
  }

  void summarized(Revision revision, Derivation.Summary<?> summary) {
    beforeReading.accept(revision.file());
    summaries
        .computeIfAbsent(revision.file().path(), path -> ConcurrentHashMap.newKeySet(1))
        .add(summary);
  }

  /** Records an exact search. The files that it found count as read. */
  void sought(List<String> words, List<Revision> found) {
    sought.addAll(words);
    read.addAll(found);
  }

  /** Records a search that asked only the word filters. */
  void filtered(List<String> words) {
    filtered.addAll(words);
  }

  /** Returns whether the computation would read the same from {@code later}. */
  public boolean holdsIn(SourceTree later) {
    List<Revision> current = later.revisions();
    if (current.size() != revisions.size()) {
      return false;
    }
    for (int index = 0; index < current.size(); index++) {
      Revision before = revisions.get(index);
      Revision after = current.get(index);
      if (before.isCopiedTo(after)) {
        if (read.contains(before)) {
          read.add(after);
        }
      } else if (before != after && isAffected(before, after)) {
        return false;
      }
    }
    revisions = current;
    return true;
  }

  private boolean isAffected(Revision before, Revision after) {
    return read.contains(before)
        || !before.isOfSameFileAs(after)
        || (after.file().kind() == FileKind.JAVA && changesSearch(before, after))
        || summaries.getOrDefault(after.file().path(), Set.of()).stream()
            .anyMatch(summary -> !before.derived(summary).equals(after.derived(summary)));
  }

  private boolean changesSearch(Revision before, Revision after) {
    FileBuffer buffer = new FileBuffer();
    return sought.stream().map(SoughtText::of).anyMatch(word -> after.contains(word, buffer))
        || filtered.stream()
            .map(SoughtText::of)
            .anyMatch(word -> before.mayContain(word, buffer) != after.mayContain(word, buffer));
  }
}
