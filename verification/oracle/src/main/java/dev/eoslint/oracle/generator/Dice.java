package dev.eoslint.oracle.generator;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** The seeded choices of one program, and their names. */
final class Dice {

  private final Random random;
  private final Set<Integer> slips;
  private final Set<String> features = new LinkedHashSet<>();
  private int occasions;

  /** Takes the numbers of the occasions at which the author slips, counted from 0. */
  Dice(long seed, Set<Integer> slips) {
    this.random = new Random(seed);
    this.slips = slips;
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** Like {@link #chance}, and names the feature if it comes up. */
  boolean maybe(int percent, String feature) {
    boolean chosen = chance(percent);
    if (chosen) {
      features.add(feature);
    }
    return chosen;
  }

  /** Picks one of the features. One that is listed twice is twice as likely. */
  String pick(String... options) {
    String chosen = options[random.nextInt(options.length)];
    features.add(chosen);
    return chosen;
  }

  /** Marks an occasion for one of these slips, and returns the one that is made, or "". */
  String slip(String... options) {
    // Drawn in any case, so that a slip leaves the rest of the program as it was.
    String chosen = options[random.nextInt(options.length)];
    if (!slips.contains(occasions++)) {
      return "";
    }
    features.add("!" + chosen);
    return chosen;
  }

  boolean slips(String option) {
    return !slip(option).isEmpty();
  }

  /** Returns the slip if one is made, and else the careful choice. */
  String slipOr(String careful, String... options) {
    String slip = slip(options);
    if (slip.isEmpty()) {
      return careful;
    }
    features.remove(careful);
    return slip;
  }

  int occasions() {
    return occasions;
  }

  List<String> features() {
    return List.copyOf(features);
  }
}
