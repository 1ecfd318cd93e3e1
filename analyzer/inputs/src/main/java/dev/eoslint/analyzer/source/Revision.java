package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.index.LetterFilter;
import dev.eoslint.analyzer.source.index.WordFilter;
import dev.eoslint.analyzer.source.index.WordFilter.SoughtText;
import dev.eoslint.analyzer.source.index.WordMatcher;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.attribute.FileTime;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One content of a file, and what has been computed from it. Trees that are read one after the
 * other share the revisions of unchanged files. Thread-safe.
 */
final class Revision {

  private final SourceFile file;
  private final long checksum;
  private final WordFilter capitalisedWords;
  private final Set<Notice> notices = ConcurrentHashMap.newKeySet(0);
  private final Map<Derivation<?>, Deferred<?>> derived = new ConcurrentHashMap<>(0);
  private volatile FoundFile origin;
  private volatile @Nullable Notice invalidBytes;
  private volatile @Nullable WordFilter allWords;
  private volatile @Nullable LetterFilter letters;
  private volatile @Nullable BitSet comments;
  private volatile @Nullable Search lastSearch;
  private volatile WeakReference<@Nullable SourceText> text = new WeakReference<>(null);

  /** The text of a file that matters. Its fixes are made later, when the file may have changed. */
  private volatile @Nullable SourceText pinned;

  private record Search(List<String> words, boolean found) {}

  /**
   * Creates a revision.
   *
   * @param capitalisedWords those of a Java file; nothing asks for the words of other files
   */
  Revision(SourceFile file, FoundFile origin, long checksum, WordFilter capitalisedWords) {
    this.file = file;
    this.origin = origin;
    this.checksum = checksum;
    this.capitalisedWords = capitalisedWords;
  }

  /** Returns the content on disk of a file that was not scanned. */
  static Revision outsideOfTree(SourceFile file) {
    FoundFile origin =
        new FoundFile(
            TreePath.ROOT.child(file.name()),
            file.location(),
            file.kind(),
            Scope.OTHER,
            new FoundFile.OnDisk(0, FileTime.fromMillis(0)),
            Optional.empty());
    return new Revision(file, origin, 0, WordFilter.EMPTY);
  }

  SourceFile file() {
    return file;
  }

  /**
   * Returns the revision to use from now on. Opening or saving a file moves its content between the
   * disk and an editor without changing it.
   */
  Revision succeededBy(Revision next) {
    if (checksum != next.checksum || !file.equals(next.file) || isFaulty()) {
      return next;
    }
    origin = next.origin;
    return this;
  }

  /** Returns whether {@code other} is the same file with the same bytes, in a copy of the tree. */
  boolean isCopiedTo(Revision other) {
    return checksum == other.checksum
        && !file.location().equals(other.file.location())
        && isOfSameFileAs(other)
        && !isFaulty();
  }

  /** Returns whether both are of one file, which can be in two copies of the tree. */
  boolean isOfSameFileAs(Revision other) {
    return file.path().equals(other.file.path())
        && file.kind() == other.file.kind()
        && file.test() == other.file.test()
        && file.matters() == other.file.matters()
        && (!file.isInLibrary() || file.location().equals(other.file.location()));
  }

  /**
   * Returns whether a reader gave up on the file. That depends on what was asked of it, so such a
   * revision serves one run only.
   */
  boolean isFaulty() {
    return notices.stream().anyMatch(notice -> !notice.equals(invalidBytes));
  }

  Set<Notice> notices() {
    return notices;
  }

  SourceText text() {
    SourceText kept = pinned != null ? pinned : text.get();
    if (kept != null) {
      return kept;
    }
    SourceText read = decoded();
    text = new WeakReference<>(read);
    pinned = file.matters() && !file.isInLibrary() ? read : null;
    return read;
  }

  private SourceText decoded() {
    FoundFile found = origin;
    try {
      FileBytes bytes = found.read(new FileBuffer());
      Encoding encoding = found.encodingOf(bytes);
      SourceText read = new SourceText(file.path(), encoding.decode(bytes), file.kind());
      if (read.content().indexOf(Encoding.REPLACEMENT) < 0 || encoding.roundTrips(bytes)) {
        return read.decodedFrom(bytes, encoding);
      }
      int place = read.withoutComments().content().indexOf(Encoding.REPLACEMENT);
      // Java without a trigger word is decoded because the analysis has followed a name into it.
      if (place >= 0 && (file.matters() || file.kind() == FileKind.JAVA)) {
        Notice note = Notices.invalidBytes(read.site(place, place + 1), encoding.charset());
        invalidBytes = note;
        notices.add(note);
      }
      return read.withLegalJavaNames().decodedFrom(bytes, encoding);
    } catch (IOException unreadable) {
      tellUnreadable();
      return new SourceText(file.path(), "", file.kind());
    }
  }

  /** Returns the encoding of the file on disk, given its bytes. */
  Encoding encodingOf(FileBytes bytes) throws IOException {
    return Encoding.of(bytes, file.kind(), origin.declared());
  }

  @SuppressWarnings("unchecked") // Each key is mapped to its own result.
  <T> T derived(Derivation<T> derivation) {
    return (T)
        derived
            .computeIfAbsent(derivation, key -> new Deferred<>(() -> derivation.from(file, text())))
            .get();
  }

  void dropDerived() {
    derived.clear();
  }

  /** A compiled class is searched exactly, since a false match would have it decompiled. */
  boolean mayContain(SoughtText sought, FileBuffer buffer) {
    return bytecode().size() > 0 ? contains(sought, buffer) : passesFilter(sought, buffer);
  }

  /**
   * Most questions are for types, which the filter of the scan rules out for most files. It
   * includes comments, so a hit is put to the filter of the code, which is built on demand.
   */
  private boolean passesFilter(SoughtText sought, FileBuffer buffer) {
    if (sought.isCapitalised() && !capitalisedWords.mayContain(sought)) {
      return false;
    }
    WordFilter filter = allWords;
    if (filter == null) {
      filter = WordFilter.of(searchable(buffer));
      allWords = filter;
    }
    return filter.mayContain(sought);
  }

  boolean contains(SoughtText sought, FileBuffer buffer) {
    return passesFilter(sought, buffer) && sought.isIn(searchable(buffer));
  }

  boolean isTooLarge() {
    return origin.size() > SourceTree.MAXIMAL_SIZE;
  }

  /** Returns whether the matcher of {@code words} finds one. */
  boolean containsAny(List<String> words, WordMatcher matcher, FileBuffer buffer) {
    Search search = lastSearch;
    if (search == null || !search.words().equals(words)) {
      FileBytes content = content(buffer);
      search = new Search(words, matcher.matches(content.bytes(), content.length()));
      lastSearch = search;
    }
    return search.found();
  }

  boolean maySpell(String name, FileBuffer buffer) {
    LetterFilter filter = letters;
    if (filter == null) {
      filter = LetterFilter.of(content(buffer));
      letters = filter;
    }
    return filter.maySpell(name);
  }

  private FileBytes searchable(FileBuffer buffer) {
    FileBytes content = content(buffer);
    BitSet known = comments;
    if (known == null) {
      known = Comments.in(content, origin);
      comments = known;
    }
    return Comments.blanked(content, known);
  }

  private FileBytes content(FileBuffer buffer) {
    try {
      return origin.searchable(buffer);
    } catch (IOException unreadable) {
      tellUnreadable();
      return FileBytes.EMPTY;
    }
  }

  private void tellUnreadable() {
    notices.add(Notices.of(Notice.Level.INCOMPLETE, file.path(), Notices.FILE_UNREADABLE));
  }

  /** Returns the simple names of the types that a compiled class inherits from. */
  Optional<Set<String>> inherited() {
    return origin.content() instanceof FoundFile.InJar entry
        ? entry.file().inherited()
        : Optional.empty();
  }

  LibraryFile.Bytecode bytecode() {
    return origin.content() instanceof FoundFile.InJar entry
        ? entry.file().bytecode()
        : LibraryFile.Bytecode.NONE;
  }
}
