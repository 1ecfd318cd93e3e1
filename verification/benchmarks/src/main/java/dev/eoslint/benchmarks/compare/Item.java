package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.RelatedPlace;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A finding, gap or verdict, in the form in which it is compared.
 *
 * @param subject what a counterpart must share: the rule, the kind of gap, or what has the verdict
 * @param level the severity, the verdict, or where a gap is shown
 * @param text the message, the reason or the id
 * @param evidence the evidence class, if any
 * @param related the other places that the report shows with it
 * @param labelled those that are no steps of a path
 */
record Item(
    String subject,
    Place place,
    String level,
    String text,
    String evidence,
    List<Place> related,
    List<RelatedPlace> labelled) {

  private static final int NEAR_LINES = 3;

  Item(String subject, Place place, String level, String text) {
    this(subject, place, level, text, "", List.of(), List.of());
  }

  boolean samePlace(Item other) {
    return place.where().equals(other.place.where());
  }

  boolean sameLevel(Item other) {
    return level.equals(other.level);
  }

  boolean sameText(Item other) {
    return text.equals(other.text);
  }

  /**
   * Tells whether the newer {@code other} can be this item, reported at another place. It is no
   * move if only this one points to the other: the first of two repeated mistakes may be lost.
   */
  boolean isMoved(Item other) {
    return other.pointsTo(place)
        || (sameText(other)
            && !pointsTo(other.place)
            && (place.distance(other.place.file(), other.place.firstLine()) <= NEAR_LINES
                || !Collections.disjoint(related, other.related)));
  }

  /** Returns its labelled places at which {@code other} has neither a label nor its message. */
  List<RelatedPlace> labelledBeyond(Item other) {
    List<String> shown =
        Stream.concat(Stream.of(other.place), other.labelled.stream().map(RelatedPlace::place))
            .map(Place::where)
            .toList();
    return labelled.stream().filter(each -> !shown.contains(each.place().where())).toList();
  }

  private boolean pointsTo(Place other) {
    return Stream.concat(Stream.of(place), related.stream())
        .anyMatch(each -> each.distance(other.file(), other.firstLine()) == 0);
  }
}
