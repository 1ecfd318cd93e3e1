package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.index.WordFilter.SoughtText;
import dev.eoslint.analyzer.source.index.WordMatcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The files in the scope of a run.
 *
 * <p>Left out are folders of version control, editors and build tools, generated code, what {@code
 * .gitignore} files inside the root name unless it is tracked or packaged, what the request
 * excludes, tests unless the request includes them, binary files and files that are larger than
 * {@link #MAXIMAL_SIZE}. Symbolic links are followed only to files inside the root.
 *
 * <p>The result depends on the files alone, not on the order in which the file system or several
 * threads deliver them. A tree can be used from several threads.
 */
public final class SourceTree {

  /** How large a file can be to be analysed, in bytes. */
  public static final int MAXIMAL_SIZE = 8 << 20;

  private final Path root;
  private final List<Revision> revisions;
  private final List<SourceFile> files;
  private final Deferred<Index> index;
  private final Whole whole;
  private final @Nullable ReadSet reads;
  private final Map<String, List<SourceFile>> javaFilesByWord = new ConcurrentHashMap<>();

  /** What all views of a tree share. */
  private record Whole(Map<String, Revision> byPath, List<Notice> notices) {}

  private record Index(
      Map<String, List<SourceFile>> byName,
      Map<FileKind, List<SourceFile>> byKind,
      WordIndex words) {}

  /** Creates a tree of {@code revisions}, which are sorted by path. */
  SourceTree(Path root, List<Revision> revisions, List<Notice> notices) {
    this(root, revisions, new Whole(byPath(revisions), notices), null);
  }

  private SourceTree(Path root, List<Revision> revisions, Whole whole, @Nullable ReadSet reads) {
    this.root = root;
    this.revisions = revisions;
    this.files = filesOf(revisions, kind -> kind != FileKind.OTHER_TEXT);
    this.whole = whole;
    this.reads = reads;
    this.index =
        new Deferred<>(() ->
            new Index(
                files.stream().collect(Collectors.groupingBy(SourceFile::name)),
                files.stream().collect(Collectors.groupingBy(SourceFile::kind)),
                new WordIndex(revisions)));
  }

  private static Map<String, Revision> byPath(List<Revision> revisions) {
    Map<String, Revision> byPath = new HashMap<>(2 * revisions.size());
    revisions.forEach(revision -> byPath.put(revision.file().path(), revision));
    return byPath;
  }

  private static List<SourceFile> filesOf(List<Revision> revisions) {
    return revisions.stream().map(Revision::file).toList();
  }

  private static List<SourceFile> filesOf(List<Revision> revisions, Predicate<FileKind> kinds) {
    return revisions.stream().map(Revision::file).filter(file -> kinds.test(file.kind())).toList();
  }

  /**
   * Finds the files of a request and reads each of them once to see whether it matters. What cannot
   * be read becomes a notice.
   */
  public static SourceTree read(SourceRequest request) {
    return new SourceReader(request).read(SourceLayout.NONE);
  }

  /** Returns a view of some of this tree's files. It shares texts and notices with it. */
  public SourceTree restrictedTo(List<SourceFile> selected) {
    List<Revision> sorted =
        selected.stream()
            .sorted(Comparator.comparing(SourceFile::path))
            .map(this::revisionOf)
            .toList();
    return new SourceTree(root, sorted, whole, reads);
  }

  /**
   * Returns this tree with entries of jars, by paths that {@link Site#libraryOf} takes for such.
   */
  public SourceTree withLibraries(Map<String, LibraryFile> entries, TriggerWords triggerWords) {
    List<FoundFile> found = new ArrayList<>();
    List<Revision> all = new ArrayList<>(revisions);
    entries.forEach((path, file) -> file.revisionAt(path).ifPresent(all::add));
    entries.forEach((path, file) ->
        FileKind.of(path)
            .filter(kind -> file.revisionAt(path).isEmpty())
            .ifPresent(kind ->
                found.add(
                    new FoundFile(
                        TreePath.of(path),
                        file.jar(),
                        kind,
                        Scope.MAIN,
                        new FoundFile.InJar(file),
                        Optional.empty()))));
    for (Revision scanned : new TriggerScan(triggerWords, new Notices()).read(found)) {
      Objects.requireNonNull(entries.get(scanned.file().path())).keep(scanned);
      all.add(scanned);
    }
    all.sort(Comparator.comparing(revision -> revision.file().path()));
    return new SourceTree(root, all, whole.notices());
  }

  /** Returns this tree without some of its files. */
  public SourceTree without(Predicate<SourceFile> unwanted) {
    return new SourceTree(
        root,
        revisions.stream().filter(each -> !unwanted.test(each.file())).toList(),
        whole.notices());
  }

  /** Returns this tree with the files of jars that {@code other} has. */
  public SourceTree withLibrariesOf(SourceTree other) {
    List<Revision> all = new ArrayList<>(revisions);
    other.revisions.stream().filter(each -> each.file().isInLibrary()).forEach(all::add);
    all.sort(Comparator.comparing(revision -> revision.file().path()));
    return new SourceTree(root, all, whole.notices());
  }

  SourceTree recordingIn(ReadSet recorder) {
    return new SourceTree(root, revisions, whole, recorder);
  }

  List<Revision> revisions() {
    return revisions;
  }

  /** Returns the absolute folder that all paths are relative to. */
  public Path root() {
    return root;
  }

  /** Returns all files of a known language, sorted by path. */
  public List<SourceFile> files() {
    return files;
  }

  /** Returns the other text files that may hold settings, sorted by path. */
  public List<SourceFile> otherTexts() {
    return filesOf(revisions, FileKind.OTHER_TEXT::equals);
  }

  /**
   * Returns those of some files that contain one of {@code words}, in any case and also in comments
   * or longer words. It decodes none of them, and a file remembers its last answer.
   */
  public List<SourceFile> containingAny(List<SourceFile> among, List<String> words) {
    WordMatcher matcher = WordMatcher.ignoringCase(words);
    FileBuffer buffer = new FileBuffer();
    return among.stream()
        .filter(file -> reading(file).containsAny(words, matcher, buffer))
        .toList();
  }

  /**
   * Returns a test, for one thread, that all files pass that have each of {@code names} in some
   * spelling, and a few others. A file is read once for all such tests, and is not decoded.
   */
  public Predicate<SourceFile> perhapsSpelling(List<String> names) {
    FileBuffer buffer = new FileBuffer();
    return file -> {
      Revision revision = reading(file);
      return names.stream().allMatch(name -> revision.maySpell(name, buffer));
    };
  }

  /** Returns the files of a kind, sorted by path. */
  public List<SourceFile> files(FileKind kind) {
    return Collections.unmodifiableList(index.get().byKind().getOrDefault(kind, List.of()));
  }

  /** Returns the files of a kind that hold a trigger word, sorted by path. */
  public List<SourceFile> mattering(FileKind kind) {
    return files(kind).stream().filter(SourceFile::matters).toList();
  }

  /**
   * Returns a file.
   *
   * @param path path relative to the root, with forward slashes
   * @return that file, or else the one that has its extension in capitals; empty when neither is in
   *     the scope of the run
   */
  public Optional<SourceFile> file(String path) {
    return exactly(path).or(() -> exactly(FileKind.withUpperCaseExtension(path)));
  }

  private Optional<SourceFile> exactly(String path) {
    return Optional.ofNullable(whole.byPath().get(path))
        .map(Revision::file)
        .filter(file ->
            file.kind() == FileKind.OTHER_TEXT
                || Collections.binarySearch(files, file, Comparator.comparing(SourceFile::path))
                    >= 0);
  }

  /**
   * Returns the text of a file. It is kept while somebody uses it and read again afterwards.
   *
   * <p>Bytes that are invalid in its {@link Encoding} become placeholders, with a notice if they
   * lie outside the comments of Java or of a file that matters. A file that cannot be read any more
   * is empty text and a notice.
   */
  public SourceText text(SourceFile file) {
    return reading(file).text();
  }

  /** Returns whether {@link #text} gives only the first {@link #MAXIMAL_SIZE} bytes of a file. */
  public boolean isTooLarge(SourceFile file) {
    return reading(file).isTooLarge();
  }

  /** Returns the encoding of a file on disk, given its bytes. */
  public Encoding encodingOf(SourceFile file, FileBytes bytes) throws IOException {
    return revisionOf(file).encodingOf(bytes);
  }

  /** Returns what the class files tell of a file in a jar, without reading it. */
  public LibraryFile.Bytecode bytecodeOf(SourceFile file) {
    return revisionOf(file).bytecode();
  }

  /** Counts files as read in this order, before several threads read them in any. */
  public void announce(List<SourceFile> expected) {
    if (reads != null) {
      expected.stream().map(this::revisionOf).forEach(reads::read);
    }
  }

  /** Returns the result of {@code derivation} for a file. It is kept until the file changes. */
  public <T> T derived(SourceFile file, Derivation<T> derivation) {
    if (reads != null && derivation instanceof Derivation.Summary<T> summary) {
      Revision revision = revisionOf(file);
      reads.summarized(revision, summary);
      return revision.derived(summary);
    }
    return reading(file).derived(derivation);
  }

  /** Returns the Java files called {@code <simpleTypeName>.java}, sorted by path. */
  public List<SourceFile> javaFilesNamed(String simpleTypeName) {
    List<SourceFile> found = index.get().byName().get(simpleTypeName + ".java");
    return found == null ? List.of() : Collections.unmodifiableList(found);
  }

  /**
   * Returns the Java files that contain a word, in code or strings but not in comments, sorted by
   * path.
   *
   * @param word ASCII text such as an identifier; parts of longer words do not count
   */
  public List<SourceFile> javaFilesContaining(String word) {
    List<SourceFile> known = javaFilesByWord.get(word);
    if (known != null) {
      return known;
    }
    List<SourceFile> found = search(List.of(word), file -> true);
    javaFilesByWord.put(word, found);
    return found;
  }

  /**
   * Returns the Java files that hold a trigger word and contain one of {@code words}, sorted by
   * path.
   *
   * @param words ASCII text such as identifiers; parts of longer words do not count
   */
  public List<SourceFile> matteringJavaFilesContaining(List<String> words) {
    return search(words, SourceFile::matters);
  }

  /**
   * Returns a test, for one thread, that all Java files pass that contain one of {@code words}, and
   * a few others.
   */
  public Predicate<SourceFile> perhapsContaining(List<String> words) {
    List<SoughtText> sought = words.stream().map(SoughtText::of).toList();
    FileBuffer buffer = new FileBuffer();
    if (reads != null) {
      reads.filtered(words);
    }
    return file ->
        file.kind() == FileKind.JAVA
            && sought.stream().anyMatch(text -> revisionOf(file).mayContain(text, buffer));
  }

  /**
   * Returns a test, for one thread, that all Java files pass in which a type inherits from one of
   * this name.
   */
  public Predicate<SourceFile> perhapsInheriting(String simpleName) {
    Predicate<SourceFile> byKeywords = perhapsContaining(List.of("extends", "implements"));
    return file ->
        revisionOf(file)
            .inherited()
            .map(names -> names.contains(simpleName))
            .orElseGet(() -> byKeywords.test(file));
  }

  /** Returns the simple names that a compiled class and those nested in it inherit from. */
  public Optional<Set<String>> inheritedByCompiled(SourceFile file) {
    return revisionOf(file).inherited().filter(any -> file.isInLibrary());
  }

  /** Returns the Java files that contain {@code word}, and a few others, sorted by path. */
  public List<SourceFile> javaFilesPerhapsContaining(String word) {
    if (reads != null) {
      reads.filtered(List.of(word));
    }
    return filesOf(index.get().words().perhapsContaining(word));
  }

  /** Records that a reader refused a file, with a full sentence that says why. */
  public void refuse(SourceFile file, String reason) {
    reading(file).notices().add(Notices.of(Notice.Level.INCOMPLETE, file.path(), reason));
  }

  /** Returns what reading has to tell so far, in the natural order of notices. */
  public List<Notice> notices() {
    Set<Notice> notices = new TreeSet<>(whole.notices());
    whole.byPath().values().forEach(revision -> notices.addAll(revision.notices()));
    return List.copyOf(notices);
  }

  private List<SourceFile> search(List<String> words, Predicate<SourceFile> among) {
    List<Revision> found = index.get().words().containing(words, among);
    if (reads != null) {
      reads.sought(words, found);
    }
    return filesOf(found);
  }

  private Revision reading(SourceFile file) {
    Revision revision = revisionOf(file);
    if (reads != null) {
      reads.read(revision);
    }
    return revision;
  }

  /** Callers of {@link #text} may describe a file that lies outside of the run's scope. */
  private Revision revisionOf(SourceFile file) {
    Revision known = whole.byPath().get(file.path());
    return known != null ? known : Revision.outsideOfTree(file);
  }
}
