package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import dev.eoslint.oracle.program.Sink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What one run left at a sink.
 *
 * @param lost the ids of the events that arrived neither there nor at the dead-letter topic
 * @param doubled the ids of the events that arrived again, once for each further arrival
 */
public record Tally(Sink sink, List<String> lost, List<String> doubled) {

  static Tally of(Sink sink, List<String> amounts, List<String> deadLetters) {
    List<String> lost = new ArrayList<>();
    List<String> doubled = new ArrayList<>();
    for (Event event : Event.ALL) {
      int arrivals = Collections.frequency(amounts, String.valueOf(event.amount()));
      if (!sink.share().includes(event)) {
        if (arrivals > 0) {
          throw new AssertionError(event + " is not meant for " + sink);
        }
      } else if (arrivals > 0) {
        doubled.addAll(Collections.nCopies(arrivals - 1, event.id()));
      } else if (sink.share() != Sink.Share.FAILED
          && !deadLetters.contains(String.valueOf(event.amount()))) {
        lost.add(event.id());
      }
    }
    return new Tally(sink, List.copyOf(lost), List.copyOf(doubled));
  }
}
