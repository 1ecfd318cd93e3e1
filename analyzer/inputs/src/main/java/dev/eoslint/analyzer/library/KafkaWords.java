package dev.eoslint.analyzer.library;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Finds the words by which a class or a configuration file speaks of Kafka. */
final class KafkaWords {

  private static final List<byte[]> WORDS =
      Stream.of(
              "kafka",
              "Kafka",
              "KAFKA",
              "reactive/messaging",
              "mp.messaging",
              "cloud/stream",
              "cloud.stream")
          .map(word -> word.getBytes(StandardCharsets.US_ASCII))
          .toList();

  /** A step is no longer than the number of pairs in the shortest word, so it skips no word. */
  private static final int STEP = 4;

  /** For two adjacent bytes, the offsets below {@link #STEP} at which a word has them, as bits. */
  private static final byte[] OFFSETS = offsets();

  private KafkaWords() {}

  private static byte[] offsets() {
    byte[] offsets = new byte[1 << 16];
    for (byte[] word : WORDS) {
      for (int offset = 0; offset < STEP; offset++) {
        offsets[pairAt(word, offset)] |= (byte) (1 << offset);
      }
    }
    return offsets;
  }

  private static int pairAt(byte[] bytes, int index) {
    return ((bytes[index] & 0xFF) << 8) | (bytes[index + 1] & 0xFF);
  }

  /** On an empty cache this sees all classes of a class path, so it looks for all words at once. */
  static boolean areIn(byte[] content) {
    for (int index = STEP - 1; index + 1 < content.length; index += STEP) {
      for (int offsets = OFFSETS[pairAt(content, index)]; offsets != 0; offsets &= offsets - 1) {
        if (startAt(content, index - Integer.numberOfTrailingZeros(offsets))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean startAt(byte[] content, int start) {
    for (byte[] word : WORDS) {
      if (word[0] == content[start]
          && Arrays.equals(
              word,
              0,
              word.length,
              content,
              start,
              Math.min(content.length, start + word.length))) {
        return true;
      }
    }
    return false;
  }
}
