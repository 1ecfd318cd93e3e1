package dev.eoslint.drills;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** What all drills need to know, as {@link Drill} has collected it. */
record Plan(
    String group,
    String topic,
    Optional<String> outputTopic,
    List<Input> records,
    Optional<Input> sentinel,
    Callable<Boolean> finished,
    Set<Caveat> accepted,
    boolean skipsUnread) {
  List<Input> allButLastRecord() {
    return records.subList(0, records.size() - 1);
  }

  List<Input> lastRecord() {
    return records.subList(records.size() - 1, records.size());
  }
}
