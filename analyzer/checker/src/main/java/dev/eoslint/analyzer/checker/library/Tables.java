package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the methods of {@code Map}, such as {@code put} and {@code containsKey}, on a {@link
 * Table}.
 */
final class Tables {
  private Tables() {}

  static @Nullable Val call(Table self, LibraryCall call) {
    Val key = call.argument(0);
    return switch (call.method()) {
      case "size", "mappingCount" -> Num.size(self.size());
      case "isEmpty" -> Val.of(self.size() == 0);
      case "get" -> lookUp(self, self.get(key), Val.NULL, call);
      case "getOrDefault" -> lookUp(self, self.get(key), call.argument(1), call);
      case "containsKey" -> lookUp(self, Val.TRUE, Val.FALSE, call);
      case "containsValue" ->
          Val.of(self.view(Sequence.Kind.QUEUE, Entry::value).indexOf(key) >= 0);
      case "keySet", "navigableKeySet" -> self.view(Sequence.Kind.SET, Entry::key);
      case "values" -> self.view(Sequence.Kind.QUEUE, Entry::value);
      case "entrySet" -> self.view(Sequence.Kind.SET, entry -> entry);
      case "firstKey" -> Operands.first(self.keys());
      case "lastKey" -> Operands.last(self.keys());
      case "firstEntry" -> Operands.first(self.elements());
      case "lastEntry" -> Operands.last(self.elements());
      case "headMap", "tailMap" -> self.range(each -> Sequences.isInRange(each, call));
      case "forEach" -> {
        self.entries().forEach(entry -> applyTo(entry, call));
        yield Val.NULL;
      }
      default -> change(self, key, call);
    };
  }

  private static @Nullable Val change(Table self, Val key, LibraryCall call) {
    Val before = self.get(key);
    boolean absent = before.equals(Val.NULL);
    switch (call.method()) {
      case "put" -> store(self, key, call.argument(1), call);
      case "putIfAbsent" -> {
        if (absent) {
          store(self, key, call.argument(1), call);
        } else {
          Operands.found(call, key);
        }
      }
      case "replace" -> {
        boolean matches =
            !absent && (call.arguments().size() == 2 || isSame(before, call.argument(1)));
        if (matches) {
          store(self, key, Operands.last(call.arguments()), call);
        }
        return call.arguments().size() == 2 ? before : Val.of(matches);
      }
      case "remove" -> {
        boolean matches = call.arguments().size() == 1 || isSame(before, call.argument(1));
        if (matches) {
          self.remove(key);
        }
        return call.arguments().size() == 1 ? before : Val.of(matches);
      }
      case "computeIfAbsent" -> {
        return absent ? update(self, key, Operands.apply(call, 1, key), call) : before;
      }
      case "computeIfPresent" -> {
        return absent ? before : update(self, key, Operands.apply(call, 1, key, before), call);
      }
      case "compute" -> {
        return update(self, key, Operands.apply(call, 1, key, before), call);
      }
      case "merge" -> {
        return update(
            self,
            key,
            absent ? call.argument(1) : Operands.apply(call, 2, before, call.argument(1)),
            call);
      }
      case "putAll" -> putAll(self, key, call);
      case "replaceAll" ->
          self.entries().forEach(entry -> self.put(entry.key(), applyTo(entry, call)));
      case "clear" -> self.keys().forEach(self::remove);
      case "pollFirstEntry", "pollLastEntry" -> {
        Val end =
            call.method().equals("pollFirstEntry")
                ? Operands.first(self.elements())
                : Operands.last(self.elements());
        if (end instanceof Entry entry) {
          self.remove(entry.key());
        }
        return end;
      }
      default -> {
        return null;
      }
    }
    return before;
  }

  private static boolean isSame(Val left, Val right) {
    return Operands.key(left).equals(Operands.key(right));
  }

  @CanIgnoreReturnValue
  private static Val applyTo(Entry entry, LibraryCall call) {
    return call.host().forElement(entry, () -> Operands.apply(call, 0, entry.key(), entry.value()));
  }

  private static Val lookUp(Table self, Val present, Val absent, LibraryCall call) {
    Val key = call.argument(0);
    if (!self.has(key)) {
      return Operands.mayBeAmong(key, self.keys()) ? unknownEntry(call) : absent;
    }
    Operands.found(call, key);
    return present;
  }

  /** What the key of one record finds is that record's, even if the map holds a whole batch. */
  private static Val unknownEntry(LibraryCall call) {
    int records = Data.of("", call.argument(0)).records();
    return records == 0 ? call.derived() : call.derived().withRecords(records);
  }

  private static void store(Table self, Val key, Val value, LibraryCall call) {
    self.put(key, value);
    call.host().stores(self, new Entry(key, value, null), call.op());
  }

  private static Val update(Table self, Val key, Val value, LibraryCall call) {
    if (value.equals(Val.NULL)) {
      self.remove(key);
    } else {
      store(self, key, value, call);
    }
    return value;
  }

  static void putAll(Table self, Val source, LibraryCall call) {
    for (Val each : call.host().elements(source)) {
      if (each instanceof Entry entry) {
        store(self, entry.key(), entry.value(), call);
      } else {
        store(self, each, each, call);
      }
    }
  }
}
