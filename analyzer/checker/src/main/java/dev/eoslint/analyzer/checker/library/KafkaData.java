package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the constructors and accessors of {@code ConsumerRecord}, {@code TopicPartition} and
 * {@code OffsetAndMetadata}. Partitions and offsets stay exact, so the model checker knows which
 * records a commit covers.
 */
final class KafkaData {
  private static final Data TOPIC = Data.named("topic");

  private KafkaData() {}

  static @Nullable Val create(LibraryCall call) {
    if (!call.method().equals("<init>")) {
      return null;
    } else if (call.type().equals("OffsetAndMetadata")) {
      return Operands.isNumber(call.argument(0))
          ? new Offset((int) Operands.number(call.argument(0), 0))
          : Operands.opaque(call);
    } else if (call.argument(1) instanceof Num number
        && (number.value() == 0 || number.value() == 1)) {
      return new Partition((int) number.value());
    }
    return call.argument(1) instanceof Partition partition ? partition : Operands.opaque(call);
  }

  static @Nullable Val ofRecord(Rec record, LibraryCall call) {
    if (call.method().equals("stream") || call.method().equals("forEach")) {
      return Unknowns.call(Data.of("value", record), call);
    }
    if (!call.arguments().isEmpty()) {
      return null;
    }
    return switch (LibraryNames.POSITIONS.meaningOf(call.method())) {
      case "offset" -> new Offset(record.offset());
      case "partition" -> new Partition(record.partition());
      case "topic", "getTopic", "originalTopic" -> TOPIC;
      case "value", "getPayload" -> Data.of("value", record);
      // A listener's payload is the record itself, and a conversion keeps all of it.
      case "toString", "getBytes", "trim", "strip", "toUpperCase", "toLowerCase" -> call.derived();
      default -> Data.select(record, call.method());
    };
  }

  static @Nullable Val ofPartition(Partition partition, LibraryCall call) {
    return switch (call.method()) {
      case "partition", "intValue", "longValue" -> partition;
      case "topic" -> TOPIC;
      default -> null;
    };
  }

  /** An offset also stands for the row or {@code Optional} that holds it. */
  static @Nullable Val ofOffset(Offset offset, LibraryCall call) {
    return switch (call.method()) {
      case "isPresent", "next" -> Val.TRUE;
      case "isEmpty", "wasNull" -> Val.FALSE;
      case "orElse", "orElseGet", "orElseThrow" -> offset;
      case "map", "flatMap", "ifPresent", "ifPresentOrElse", "forEach" ->
          Operands.apply(call, 0, offset);
      default -> call.arguments().isEmpty() || call.method().startsWith("get") ? offset : null;
    };
  }
}
