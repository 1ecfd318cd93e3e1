package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.index.FileBuffer;
import dev.eoslint.analyzer.source.index.WordFilter.SoughtText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells which Java files contain a word, without keeping the files. Only files whose filter lets a
 * word pass are read again to search for it.
 */
final class WordIndex {

  private final Revision[] files;

  /** Creates an index of the Java files among {@code revisions}, which are sorted by path. */
  WordIndex(List<Revision> revisions) {
    this.files =
        revisions.stream()
            .filter(each -> each.file().kind() == FileKind.JAVA)
            .toArray(Revision[]::new);
  }

  /**
   * Returns the files that contain one of the words with no part of a word beside it.
   *
   * @param among which files to search
   */
  List<Revision> containing(List<String> words, Predicate<SourceFile> among) {
    List<SoughtText> sought = words.stream().map(SoughtText::of).toList();
    List<Revision> candidates =
        new ArrayList<>(
            sought.size() == 1 && sought.get(0).isCapitalised()
                ? passing(sought.get(0))
                : List.of(files));
    candidates.removeIf(revision -> !among.test(revision.file()));
    List<Boolean> found =
        Workers.map(
            candidates,
            FileBuffer.FILES_PER_THREAD,
            FileBuffer::new,
            (revision, buffer) ->
                sought.stream().anyMatch(text -> revision.contains(text, buffer)));
    return IntStream.range(0, candidates.size())
        .filter(found::get)
        .mapToObj(candidates::get)
        .toList();
  }

  /** Returns the files whose filters let {@code word} pass. */
  List<Revision> perhapsContaining(String word) {
    return passing(SoughtText.of(word));
  }

  private List<Revision> passing(SoughtText sought) {
    FileBuffer buffer = new FileBuffer();
    return Stream.of(files).filter(revision -> revision.mayContain(sought, buffer)).toList();
  }
}
