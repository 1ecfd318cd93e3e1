package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.library.ThreadApi;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches a library call in a simulated run to the model of its class, such as that of lists or
 * futures. A model answers {@code null} to a call that it does not know.
 */
public final class LibraryModels {
  private LibraryModels() {}

  /** Returns the result of a call; empty if it is not modelled. */
  public static Optional<Val> call(LibraryCall call) {
    if (ThreadApi.runsInScope(call.op().type(), call.method()) && !call.arguments().isEmpty()) {
      return Optional.of(Operands.apply(call, call.arguments().size() - 1));
    }
    Val receiver = call.receiver();
    Val result = receiver == null ? ofType(call) : ofValue(receiver, call);
    return Optional.ofNullable(result == null ? Scalars.call(call) : result);
  }

  private static @Nullable Val ofType(LibraryCall call) {
    if (LibraryMethod.MEMOIZES.has(call.op().type(), call.method())
        && call.host().isFunction(call.argument(0))) {
      return new Memoized(call.argument(0));
    }
    return switch (LibraryNames.TYPES.meaningOf(call.type())) {
      case "TopicPartition", "OffsetAndMetadata" -> KafkaData.create(call);
      case "Optional", "OptionalLong", "OptionalInt" -> Optionals.create(call);
      case "Stream", "IntStream", "LongStream", "StreamSupport" -> Streams.create(call);
      case "Collectors", "" -> Collector.create(call);
      case LibraryTypes.ENUM_TABLE -> new EnumTable(call.argument(0), call.argument(1));
      case "Comparator" -> Order.create(call);
      case "AtomicBoolean" -> Cell.create(call);
      case "StringBuilder", "StringBuffer", "StringJoiner" ->
          call.method().equals("<init>") ? new Text(call.derived()) : null;
      case "CompletableFuture" -> Futures.create(call);
      case "Sinks", "Promise" ->
          Set.of("one", "empty", "promise").contains(call.method()) ? new PendingResult() : null;
      case "Thread" -> Threads.create(call);
      case "CountDownLatch", "Semaphore" -> Gate.create(call);
      case "Mono", "Flux", "Uni", "Multi", "Retry" -> Sources.create(call);
      default -> Containers.create(call);
    };
  }

  private static @Nullable Val ofValue(Val receiver, LibraryCall call) {
    if (receiver instanceof Rec record) {
      return KafkaData.ofRecord(record, call);
    } else if (receiver instanceof Offset offset) {
      return KafkaData.ofOffset(offset, call);
    } else if (receiver instanceof Partition partition) {
      return KafkaData.ofPartition(partition, call);
    } else if (receiver instanceof Model model) {
      return model.answer(call);
    } else if (receiver instanceof PendingResult promise) {
      return Futures.call(promise, call);
    } else if (receiver instanceof Publisher publisher) {
      return Chains.call(publisher, call);
    }
    Val result = Threads.call(receiver, call);
    return result == null && receiver instanceof Data data ? Unknowns.call(data, call) : result;
  }
}
