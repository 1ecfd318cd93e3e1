package dev.eoslint.desugar;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lambdas and records of each form, whose results must not change with desugaring. */
public final class Sample implements Supplier<List<Object>> {
  private int calls;

  private record Row(int id, long size, double rate, boolean open, char grade, String name) {}

  private record Empty() {}

  private interface Named {
    default Supplier<String> greeting(String name) {
      return () -> prefix() + name;
    }

    private String prefix() {
      return "hello ";
    }
  }

  @Override
  public List<Object> get() {
    List<Object> results = new ArrayList<>();
    addLambdas(results, 7L, 0.5, "text");
    addConstants(results);
    addRecords(results);
    return results;
  }

  private long count(long step) {
    calls++;
    return calls * step;
  }

  private void addLambdas(List<Object> results, long size, double rate, String text) {
    List<Supplier<Object>> suppliers =
        List.of(() -> text + "!", () -> text + "?", text::length, () -> text + size * rate);
    suppliers.forEach(each -> results.add(each.get()));
    Function<Integer, Long> unboxes = this::count;
    Function<Character, Long> widensCharacter = this::count;
    IntFunction<Long> widens = this::count;
    LongSupplier unboxesResult = List.of(3).iterator()::next;
    AtomicLong total = new AtomicLong();
    Consumer<Long> dropsResult = total::addAndGet;
    dropsResult.accept(size);
    results.addAll(
        List.of(
            unboxes.apply(2),
            widensCharacter.apply('a'),
            widens.apply(5),
            unboxesResult.getAsLong(),
            total.get(),
            new Named() {}.greeting(text).get()));
  }

  private static void addConstants(List<Object> results) {
    Supplier<List<String>> creates = ArrayList::new;
    Function<String, StringBuilder> createsFrom = StringBuilder::new;
    IntFunction<String[]> createsArray = String[]::new;
    Predicate<String> isEmpty = String::isEmpty;
    BiPredicate<String, String> starts = String::startsWith;
    Comparator<String> byLength = (one, other) -> one.length() - other.length();
    Named other = new Named() {};
    Function<String, Supplier<String>> greets = other::greeting;
    results.addAll(
        List.of(
            creates.get(),
            createsFrom.andThen(StringBuilder::reverse).apply("ab").toString(),
            createsArray.apply(2).length,
            isEmpty.negate().test(""),
            starts.negate().test("ab", "b"),
            byLength.reversed().compare("a", "abc"),
            greets.apply("you").get(),
            constant().equals(constant())));
  }

  private static Runnable constant() {
    return () -> {};
  }

  private static void addRecords(List<Object> results) {
    for (Object one : records()) {
      results.add(one.hashCode());
      records().forEach(other -> results.add(one.equals(other)));
    }
  }

  private static List<Object> records() {
    return List.of(
        new Row(1, 1L << 40, 0.0, true, 'a', "x"),
        new Row(2, 1L << 40, 0.0, true, 'a', "x"),
        new Row(1, 1L << 41, 0.0, true, 'a', "x"),
        new Row(1, 1L << 40, -0.0, true, 'a', "x"),
        new Row(1, 1L << 40, Double.NaN, true, 'a', "x"),
        new Row(1, 1L << 40, 0.0, false, 'a', "x"),
        new Row(1, 1L << 40, 0.0, true, 'b', "x"),
        new Row(1, 1L << 40, 0.0, true, 'a', null),
        new Empty());
  }
}
