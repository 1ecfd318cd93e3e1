package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of the {@code ConsumerRecords} that a poll returns. It answers calls
 * such as {@code partitions()} and {@code records(partition)}, and otherwise acts as a list.
 */
record Batch(List<Rec> records) implements Aggregate, Model {

  @Override
  public List<Val> elements() {
    return List.copyOf(records);
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return switch (call.method()) {
      case "records" ->
          Sequence.list(records.stream().filter(record -> isOf(record, call.argument(0))).toList());
      case "partitions" ->
          new Sequence(
              Sequence.Kind.SET,
              records.stream().map(record -> new Partition(record.partition())).toList());
      case "nextOffsets" -> {
        Table next = new Table(false);
        records.forEach(
            record -> next.put(new Partition(record.partition()), new Offset(record.offset() + 1)));
        yield next;
      }
      default -> Sequence.list(records).answer(call);
    };
  }

  private static boolean isOf(Rec record, Val partitionOrTopic) {
    return !(partitionOrTopic instanceof Partition partition)
        || partition.number() == record.partition();
  }
}
