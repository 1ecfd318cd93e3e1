package dev.eoslint.differential.protocol;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of code that a slip may add or remove. A slip is a fault with its variant, such as {@code
 * init-repeated/each-use}.
 */
record Line(String code, List<String> addedBy, List<String> removedBy) {
  private static final Pattern MARK = Pattern.compile(" @([+-])([a-z/-]+)");

  static Line parse(String written) {
    return new Line(MARK.matcher(written).replaceAll(""), marks(written, "+"), marks(written, "-"));
  }

  private static List<String> marks(String written, String sign) {
    return MARK.matcher(written)
        .results()
        .filter(mark -> mark.group(1).equals(sign))
        .map(mark -> mark.group(2))
        .toList();
  }

  /**
   * Returns this line as one of those that {@code reference} stands for, with the marks of both.
   */
  Line within(Line reference) {
    return new Line(code, both(addedBy, reference.addedBy), both(removedBy, reference.removedBy));
  }

  private static List<String> both(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  boolean isPresentWith(String slip) {
    return addedBy.stream().allMatch(slip::equals) && !removedBy.contains(slip);
  }

  /** Returns the slips that add this line to the correct program, or remove it from there. */
  Stream<String> slips() {
    return both(addedBy, removedBy).stream()
        .filter(slip -> isPresentWith(slip) != isPresentWith(Program.NO_SLIP));
  }
}
