package dev.eoslint.analyzer.knowledge.library;

import java.util.EnumSet;
import java.util.Map;

/** The ways to start a reactive chain, which {@code reactive-factories.txt} gives to methods. */
public enum ReactiveFactory {
  JUST,
  JUST_OR_EMPTY,
  ITEM,
  ITEMS,
  NULL_ITEM,
  CALLABLE,
  RUNNABLE,
  FUTURE,
  ITERABLE,
  RANGE,
  DEFER,
  FROM,
  EMPTY,
  NEVER,
  DELAY,
  ERROR,
  CREATE,
  MERGE,
  CONCAT,
  CONCAT_DELAY_ERROR,
  ZIP,
  WHEN,
  UNKNOWN;

  private static final Map<String, ReactiveFactory> ALL =
      NameTable.read("reactive-factories.txt", row -> valueOf(row.get(0)));

  /** Returns whether it makes one chain of several. */
  public boolean combines() {
    return EnumSet.of(MERGE, CONCAT, CONCAT_DELAY_ERROR, ZIP, WHEN).contains(this);
  }

  /** Returns whether the chain ends as the future or publisher does that it is made from. */
  public boolean adapts() {
    return this == FUTURE || this == FROM;
  }

  public boolean isEmpty() {
    return this == EMPTY || this == NULL_ITEM;
  }

  public static ReactiveFactory of(String method) {
    return ALL.getOrDefault(method, UNKNOWN);
  }
}
