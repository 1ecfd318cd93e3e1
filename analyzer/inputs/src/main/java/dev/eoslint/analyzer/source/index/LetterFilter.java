package dev.eoslint.analyzer.source.index;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The sequences of five letters and digits in a file, as a Bloom filter. Case, dots, dashes and
 * underscores do not count, so it rules out all spellings of a setting's name at once.
 *
 * <p>Guava's {@code BloomFilter} would stall a run on a repository with much data: it takes 1.9 s
 * for 8 MiB against 0.03 s here, and onesaitplatform-cloud has over 200 MiB of text beside its
 * Java. That is also too much to keep for {@code String.contains}.
 */
public final class LetterFilter {
  private static final int LENGTH = 5;
  private static final int BITS_PER_LETTER = 6;
  private static final int SEQUENCE = (1 << (LENGTH * BITS_PER_LETTER)) - 1;
  private static final int SMALLEST = 1 << 8;
  private static final int LARGEST = 1 << 18;
  private static final byte SKIPPED = -1;
  private static final byte BREAK = 0;

  /** For each byte, the number of its letter or digit, or what else it is. */
  private static final byte[] CODES = codes();

  private final long[] bits;
  private final int shift;

  private LetterFilter(int size) {
    this.bits = new long[size / Long.SIZE];
    this.shift = Integer.SIZE - Integer.numberOfTrailingZeros(size);
  }

  /** Returns the filter of a file, including its comments. */
  public static LetterFilter of(FileBytes file) {
    LetterFilter filter =
        new LetterFilter(
            Math.min(LARGEST, Math.max(SMALLEST, Integer.highestOneBit(file.length()) << 1)));
    byte[] bytes = file.bytes();
    int sequence = 0;
    int letters = 0;
    for (int index = 0, end = file.length(); index < end; index++) {
      byte code = CODES[bytes[index] & 0xFF];
      if (code == BREAK) {
        letters = 0;
      } else if (code != SKIPPED) {
        sequence = sequence << BITS_PER_LETTER | code;
        if (++letters >= LENGTH) {
          int bit = filter.bitOf(sequence);
          filter.bits[bit >>> 6] |= 1L << bit;
        }
      }
    }
    return filter;
  }

  /** Returns false if no spelling of {@code name} is in the file, not even in a longer word. */
  public boolean maySpell(String name) {
    int sequence = 0;
    int letters = 0;
    for (byte each : name.getBytes(StandardCharsets.UTF_8)) {
      byte code = CODES[each & 0xFF];
      if (code == BREAK) {
        letters = 0;
      } else if (code != SKIPPED) {
        sequence = sequence << BITS_PER_LETTER | code;
        int bit = bitOf(sequence);
        if (++letters >= LENGTH && (bits[bit >>> 6] & 1L << bit) == 0) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the place of a sequence's last five letters, by Fibonacci hashing. */
  private int bitOf(int sequence) {
    return ((sequence & SEQUENCE) * 0x9E3779B1) >>> shift;
  }

  private static byte[] codes() {
    byte[] codes = new byte[256];
    Arrays.fill(codes, BREAK);
    String alphabet = "abcdefghijklmnopqrstuvwxyz0123456789";
    for (int index = 0; index < alphabet.length(); index++) {
      char letter = alphabet.charAt(index);
      codes[letter] = (byte) (index + 1);
      codes[Character.toUpperCase(letter)] = (byte) (index + 1);
    }
    "._-".chars().forEach(separator -> codes[separator] = SKIPPED);
    return codes;
  }
}
