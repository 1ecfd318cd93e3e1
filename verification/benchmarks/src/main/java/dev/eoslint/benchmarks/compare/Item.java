package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.Place;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A finding, gap or verdict, in the form in which it is compared.
 *
 * @param subject what a counterpart must share: the rule, the kind of gap, or what has the verdict
 * @param level the severity, the verdict, or where a gap is shown
 * @param text the message, the reason or the id; empty for a folded finding
 * @param evidence the evidence class, if any
 * @param related the places that explain it
 */
record Item(
    String subject, Place place, String level, String text, String evidence, List<Place> related) {

  private static final int NEAR_LINES = 3;

  Item(String subject, Place place, String level, String text) {
    this(subject, place, level, text, "", List.of());
  }

  boolean samePlace(Item other) {
    return place.where().equals(other.place.where());
  }

  boolean sameLevel(Item other) {
    return level.equals(other.level);
  }

  boolean sameText(Item other) {
    return !text.isEmpty() && text.equals(other.text);
  }

  /** Tells whether it can be {@code other}, reported at another place. */
  boolean isMoved(Item other) {
    return pointsTo(other.place)
        || other.pointsTo(place)
        || (sameText(other)
            && (place.distance(other.place.file(), other.place.firstLine()) <= NEAR_LINES
                || !Collections.disjoint(related, other.related)));
  }

  private boolean pointsTo(Place other) {
    return Stream.concat(Stream.of(place), related.stream())
        .anyMatch(each -> each.distance(other.file(), other.firstLine()) == 0);
  }
}
