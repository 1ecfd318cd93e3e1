package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A call that was not checked, as a part of the question whether its listener is safe to retry.
 *
 * @param listener the entry point under which reports for people print it
 * @param listeners the name of that listener, and then those of the others that get here
 * @param reason a sentence on why it was not checked
 * @param marks what a comment at the listener lists in order to accept it
 * @param fix what makes the listener's database writes safe, if that settles this call
 */
public record OpenPlace(
    Site listener,
    List<String> listeners,
    Work work,
    String reason,
    List<String> marks,
    Optional<SuggestedFix> fix) {

  /** What the call does, as far as that decides how to make it safe. */
  public enum Work {
    DATABASE_WRITE,
    OTHER_WRITE,
    REQUEST,
    UNKNOWN
  }

  /** Copies the lists. */
  public OpenPlace {
    listeners = List.copyOf(listeners);
    marks = List.copyOf(marks);
  }

  OpenPlace mapTexts(UnaryOperator<String> change) {
    return new OpenPlace(
        listener,
        listeners,
        work,
        change.apply(reason),
        marks,
        fix.map(suggested -> suggested.mapTexts(change)));
  }
}
