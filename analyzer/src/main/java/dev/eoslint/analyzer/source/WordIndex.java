package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.index.WordFilter;
import dev.eoslint.analyzer.source.index.WordFilter.SoughtText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tells which Java files contain a word, without keeping the files.
 *
 * <p>The scan of all files left a filter of the capitalised words of each, since most questions are
 * for types. A file gets a filter of all its words when it is first asked for another one. Only
 * files whose filter lets a word pass are read again to search for it.
 */
final class WordIndex {

  private final ScannedFile[] files;
  private final BiFunction<SourceFile, FileBuffer, FileBytes> reader;
  private final Deferred<Map<String, ScannedFile>> byPath;
  private final Map<String, WordFilter> allWords;

  /**
   * Creates the index.
   *
   * @param files the Java files, sorted by path
   * @param reader reads a file into a buffer, with one byte for each ASCII character
   */
  WordIndex(List<ScannedFile> files, BiFunction<SourceFile, FileBuffer, FileBytes> reader) {
    this.files = files.toArray(new ScannedFile[0]);
    this.reader = reader;
    this.byPath = new Deferred<>(this::byPath);
    this.allWords = new ConcurrentHashMap<>();
  }

  private WordIndex(WordIndex whole, ScannedFile[] files) {
    this.files = files;
    this.reader = whole.reader;
    this.byPath = whole.byPath;
    this.allWords = whole.allWords;
  }

  /** Returns an index of the Java files among {@code selected}, which are sorted by path. */
  WordIndex restrictedTo(List<SourceFile> selected) {
    Map<String, ScannedFile> scanned = byPath.get();
    return new WordIndex(
        this,
        selected.stream()
            .map(file -> scanned.get(file.path()))
            .filter(Objects::nonNull)
            .toArray(ScannedFile[]::new));
  }

  /**
   * Returns the files that contain one of the words with no part of a word beside it.
   *
   * @param among which files to search
   */
  List<SourceFile> filesContaining(List<String> words, Predicate<SourceFile> among) {
    List<SoughtText> sought = words.stream().map(SoughtText::of).toList();
    List<ScannedFile> candidates =
        new ArrayList<>(sought.size() == 1 ? candidates(sought.get(0)) : Arrays.asList(files));
    candidates.removeIf(scanned -> !among.test(scanned.file()));
    List<Boolean> found =
        Workers.map(
            candidates,
            FileBuffer.FILES_PER_THREAD,
            FileBuffer::new,
            (scanned, buffer) -> contains(scanned, sought, buffer));
    return IntStream.range(0, candidates.size())
        .filter(found::get)
        .mapToObj(index -> candidates.get(index).file())
        .toList();
  }

  /** Returns the files whose filters let {@code word} pass. */
  List<SourceFile> filesPerhapsContaining(String word) {
    SoughtText sought = SoughtText.of(word);
    FileBuffer buffer = new FileBuffer();
    return candidates(sought).stream()
        .filter(scanned -> mayContain(scanned, sought, buffer))
        .map(ScannedFile::file)
        .toList();
  }

  /** Returns a test, for one thread, whether the filter of a file lets one of the words pass. */
  Predicate<SourceFile> perhapsContaining(List<String> words) {
    List<SoughtText> sought = words.stream().map(SoughtText::of).toList();
    FileBuffer buffer = new FileBuffer();
    return file -> {
      ScannedFile scanned = byPath.get().get(file.path());
      return scanned != null && sought.stream().anyMatch(text -> mayContain(scanned, text, buffer));
    };
  }

  /** Returns the files that cannot be excluded without reading one. */
  private List<ScannedFile> candidates(SoughtText sought) {
    if (!sought.isCapitalised()) {
      return Arrays.asList(files);
    }
    List<ScannedFile> candidates = new ArrayList<>();
    for (ScannedFile scanned : files) {
      if (scanned.words().mayContain(sought)) {
        candidates.add(scanned);
      }
    }
    return candidates;
  }

  private boolean contains(ScannedFile scanned, List<SoughtText> sought, FileBuffer buffer) {
    for (SoughtText text : sought) {
      if (mayContain(scanned, text, buffer) && text.isIn(reader.apply(scanned.file(), buffer))) {
        return true;
      }
    }
    return false;
  }

  private boolean mayContain(ScannedFile scanned, SoughtText text, FileBuffer buffer) {
    SourceFile file = scanned.file();
    WordFilter filter =
        text.isCapitalised()
            ? scanned.words()
            : allWords.computeIfAbsent(
                file.path(), path -> WordFilter.of(reader.apply(file, buffer)));
    return filter.mayContain(text);
  }

  private Map<String, ScannedFile> byPath() {
    return Arrays.stream(files).collect(Collectors.toMap(each -> each.file().path(), each -> each));
  }
}
