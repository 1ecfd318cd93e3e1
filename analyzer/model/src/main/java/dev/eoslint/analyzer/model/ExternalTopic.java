package dev.eoslint.analyzer.model;

import java.util.stream.Collectors;

/**
 * A topic that a producer outside the project writes in transactions.
 *
 * @param name the name of the topic, or a pattern in which {@code *} stands for any characters
 * @param site where the settings say so
 */
public record ExternalTopic(String name, Site site) {

  /** Stands for a part that is not known, and so is matched only by a star. */
  private static final String OPEN = "?";

  /** Returns whether it has a star. */
  public boolean isPattern() {
    return name.contains("*");
  }

  /** Returns whether {@code topic} is meant, whatever its unknown parts turn out to be. */
  public boolean matches(Value topic) {
    return topic instanceof Value.OneOf choice
        ? choice.alternatives().stream().allMatch(this::matches)
        : matches(outline(topic));
  }

  /** Returns whether the topic of this name is meant. */
  public boolean matches(String topic) {
    if (!isPattern()) {
      return name.equals(topic);
    }
    String[] pieces = name.split("\\*", -1);
    if (!topic.startsWith(pieces[0])) {
      return false;
    }
    int end = pieces[0].length();
    for (int index = 1; index < pieces.length - 1; index++) {
      int start = topic.indexOf(pieces[index], end);
      if (start < 0) {
        return false;
      }
      end = start + pieces[index].length();
    }
    return topic.substring(end).endsWith(pieces[pieces.length - 1]);
  }

  private static String outline(Value topic) {
    return topic instanceof Value.Composite composite
        ? composite.parts().stream().map(ExternalTopic::outline).collect(Collectors.joining())
        : topic.text().orElse(OPEN);
  }
}
