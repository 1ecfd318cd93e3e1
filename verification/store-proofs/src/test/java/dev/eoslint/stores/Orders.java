package dev.eoslint.stores;

import dev.eoslint.stores.Surroundings.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The input of one run of a generated service. */
record Orders(Surroundings choices, List<Order> all) {

  /** The credits with which each run starts. */
  static final Map<String, Long> CREDITS = Map.of("ann", 100L, "bob", 10L, "cat", 100L);

  /** The account whose order fails in the work. */
  static final String UNLUCKY = "cat";

  private static final int ROUNDS = 10;

  record Order(String account, long amount) {}

  /** Returns four orders. Ann's two need two ids, and Bob's is more than his credit. */
  static Orders few(Surroundings choices) {
    return new Orders(
        choices,
        List.of(
            new Order("ann", 60),
            new Order("bob", 60),
            new Order("cat", 60),
            new Order("ann", 30)));
  }

  /**
   * Returns orders to deal to three consumers, which share an account if the service allows that.
   * Their sequence does not change the result: all small ones are alike and covered, and no large
   * one is.
   */
  static Orders many(Surroundings choices) {
    List<Order> all = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (String own : List.of("ann", "bob", "cat")) {
        all.add(new Order(choices.sharesAccounts() ? "ann" : own, round == 3 ? 500 : 1));
      }
    }
    return new Orders(choices, all);
  }

  /** Returns the values of the records. */
  List<String> values() {
    return IntStream.range(0, all.size())
        .mapToObj(at -> "%s,%s,%s".formatted(id(at), all.get(at).account(), all.get(at).amount()))
        .toList();
  }

  /** Returns whether each order was charged or declined once, as the service is meant to do. */
  boolean areHandledIn(Result result) {
    Map<String, Long> credits = new TreeMap<>(CREDITS);
    List<String> sent = new ArrayList<>();
    for (Order order : all) {
      boolean paid =
          choices.decision() == Decision.ALWAYS_PAID
              || credits.get(order.account()) >= order.amount();
      sent.add(
          "%s:%s:amount %s".formatted(paid ? "paid" : "declined", order.account(), order.amount()));
      credits.merge(order.account(), paid ? -order.amount() : 0, Long::sum);
    }
    return result.consumed() == all.size()
        && result.sent().equals(sent)
        && result.count(".payments{") == sent.stream().filter(to -> to.startsWith("paid")).count()
        && credits.entrySet().stream()
            .map(left -> ".accounts{credit=%s, id=%s}".formatted(left.getValue(), left.getKey()))
            .allMatch(row -> result.count(row) > 0);
  }

  private String id(int index) {
    return switch (choices.ids()) {
      case UNIQUE_IDS -> "e" + index;
      case SHARED_IDS -> "e" + index % 2;
      case NULL_IDS -> "";
    };
  }
}
