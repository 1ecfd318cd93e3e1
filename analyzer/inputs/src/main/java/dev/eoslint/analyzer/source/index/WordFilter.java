package dev.eoslint.analyzer.source.index;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The words of a file as a Bloom filter: a word that it does not know is not in the file, one that
 * it knows may be.
 *
 * <p>A word is a run of ASCII letters, digits, {@code _}, {@code $} and characters beyond ASCII.
 */
public final class WordFilter {

  private static final CharMatcher BETWEEN_WORDS =
      CharMatcher.forPredicate(each -> each < 0x80 && !Character.isLetterOrDigit(each))
          .and(CharMatcher.noneOf("_$"))
          .precomputed();
  private static final Splitter WORDS = Splitter.on(BETWEEN_WORDS).omitEmptyStrings();
  private static final double FALSE_HITS = 0.003;

  /** The filter of a text without words. */
  public static final WordFilter EMPTY = of(FileBytes.EMPTY);

  private final BloomFilter<Integer> hashes;

  private WordFilter(FileBytes file, Predicate<String> wanted) {
    Set<String> words = new HashSet<>();
    for (String word : WORDS.split(file.bytewise())) {
      if (wanted.test(word)) {
        words.add(word);
      }
    }
    this.hashes = BloomFilter.create(Funnels.integerFunnel(), words.size(), FALSE_HITS);
    words.forEach(word -> hashes.put(word.hashCode()));
  }

  /** Returns the filter of all words of a file. */
  public static WordFilter of(FileBytes file) {
    return new WordFilter(file, word -> true);
  }

  /** Returns the filter of the words that begin with a capital letter, as the names of types do. */
  public static WordFilter ofCapitalised(FileBytes file) {
    return new WordFilter(file, WordFilter::startsWithCapital);
  }

  /** Returns whether all words of a text may be in the file. */
  public boolean mayContain(SoughtText sought) {
    for (String word : sought.words) {
      if (!hashes.mightContain(word.hashCode())) {
        return false;
      }
    }
    return true;
  }

  private static boolean startsWithCapital(String text) {
    return text.charAt(0) >= 'A' && text.charAt(0) <= 'Z';
  }

  /** A text that is looked for in many files. */
  public static final class SoughtText {

    private final String text;
    private final List<String> words;

    private SoughtText(String text) {
      this.text = text;
      this.words = WORDS.splitToList(text);
    }

    /** Prepares the search for {@code text}. */
    public static SoughtText of(String text) {
      return new SoughtText(FileBytes.of(text).bytewise());
    }

    /** Returns whether it is a word that {@link #ofCapitalised} takes in. */
    public boolean isCapitalised() {
      return words.size() == 1 && startsWithCapital(text);
    }

    /** Returns whether a file contains the text with no part of a word beside it. */
    public boolean isIn(FileBytes file) {
      String content = file.bytewise();
      for (int at = content.indexOf(text); at >= 0; at = content.indexOf(text, at + 1)) {
        if (!splitsWord(content, at) && !splitsWord(content, at + text.length())) {
          return true;
        }
      }
      return false;
    }

    private static boolean splitsWord(String content, int at) {
      return at > 0
          && at < content.length()
          && !BETWEEN_WORDS.matches(content.charAt(at - 1))
          && !BETWEEN_WORDS.matches(content.charAt(at));
    }
  }
}
