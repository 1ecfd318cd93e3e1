package dev.eoslint.analyzer;

import java.util.Random;

/** Generates the same texts in every run, for property tests. */
public final class RandomText {

  private final Random random;

  public RandomText(long seed) {
    random = new Random(seed);
  }

  public String oneOf(String... pieces) {
    return pieces[random.nextInt(pieces.length)];
  }

  /** Joins between one and {@code most} pieces. */
  public String upTo(int most, String... pieces) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(most); left >= 0; left--) {
      text.append(oneOf(pieces));
    }
    return text.toString();
  }
}
