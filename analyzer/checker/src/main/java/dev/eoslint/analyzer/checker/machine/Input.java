package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The few records that the input topic holds in a simulated run, with their partitions and offsets.
 * The constants are the inputs for the different kinds of pipeline.
 *
 * @param firstPoll how many of them the first poll returns
 * @param subject the one whose content a {@link BranchChoices} describes
 * @param alike whether the others have such content too; otherwise they take the usual route
 */
public record Input(List<Rec> records, int firstPoll, Rec subject, boolean alike) {
  static final int PARTITIONS = 2;

  /** Two polls on two partitions, so that a later commit can pass each record of the first. */
  public static final Input FULL =
      new Input(
          List.of(
              new Rec(0, 0, 0),
              new Rec(1, 0, 1),
              new Rec(2, 1, 0),
              new Rec(3, 0, 2),
              new Rec(4, 1, 1)),
          3,
          new Rec(1, 0, 1));

  /** For a batch listener that carries nothing over to its next call. */
  public static final Input ONE_POLL = new Input(FULL.records().subList(0, 3), 3, FULL.subject());

  /** For code that gets one record at a time, and so cannot mix up the partitions of a poll. */
  public static final Input ONE_BY_ONE =
      new Input(List.of(new Rec(0, 0, 0), new Rec(1, 0, 1), new Rec(2, 1, 0)), 2, new Rec(0, 0, 0));

  /** For a consumer that assigns itself a partition. */
  public static final Input ONE_PARTITION =
      new Input(List.of(new Rec(0, 0, 0), new Rec(1, 0, 1), new Rec(2, 0, 2)), 2, new Rec(1, 0, 1));

  /** Shows what the code does with a record when nothing interferes. */
  public static final Input SINGLE = new Input(List.of(new Rec(0, 0, 0)), 1, new Rec(0, 0, 0));

  private Input(List<Rec> records, int firstPoll, Rec subject) {
    this(records, firstPoll, subject, false);
  }

  public Input allAlike() {
    return new Input(records, firstPoll, subject, true);
  }

  /** Returns whether a route describes the content of one of a set of records. */
  public boolean routes(int set) {
    return alike ? set != 0 : (set & 1 << subject.index()) != 0;
  }

  List<Rec> among(int set) {
    return records.stream().filter(record -> (set & 1 << record.index()) != 0).toList();
  }

  /** Returns the set of the records of {@code partition} before {@code offset}. */
  int before(int partition, int offset) {
    int set = 0;
    for (Rec record : records) {
      set |= record.partition() == partition && record.offset() < offset ? 1 << record.index() : 0;
    }
    return set;
  }

  int end(int partition) {
    return Integer.bitCount(before(partition, Integer.MAX_VALUE));
  }

  /** Returns the partitions that hold records. */
  List<Val> partitions() {
    return IntStream.range(0, PARTITIONS)
        .filter(each -> end(each) > 0)
        .<Val>mapToObj(Partition::new)
        .toList();
  }

  /** An empty collection means all partitions, and an unknown one is taken to hold them all. */
  List<Val> partitionsIn(Val given) {
    List<Val> elements = given instanceof Aggregate all ? all.elements() : List.of();
    return !elements.isEmpty() && elements.stream().allMatch(Partition.class::isInstance)
        ? elements
        : partitions();
  }
}
