package dev.eoslint.differential.environments;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** The random choices for one service. It notes their names, so that a failure can list them. */
final class Choices {
  private final SplittableRandom random;
  private final Set<String> features = new TreeSet<>();

  Choices(long seed) {
    random = new SplittableRandom(seed);
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  boolean has(String feature, int percent) {
    boolean chosen = chance(percent);
    if (chosen) {
      features.add(feature);
    }
    return chosen;
  }

  String oneOf(String... options) {
    return options[random.nextInt(options.length)];
  }

  /** Chooses a word from a list with weights, such as {@code "common 3, rare 1"}. */
  String feature(String topic, String weighted) {
    List<String> lots = new ArrayList<>();
    for (String option : weighted.split(", ")) {
      String[] parts = option.split(" ");
      lots.addAll(Collections.nCopies(Integer.parseInt(parts[1]), parts[0]));
    }
    String chosen = lots.get(random.nextInt(lots.size()));
    features.add(topic + "=" + chosen);
    return chosen;
  }

  String features() {
    return String.join(" ", features);
  }
}
