package dev.eoslint.analyzer.knowledge.library;

import java.util.List;
import java.util.Map;

/** A row of {@code reactive-operators.txt}. */
public record ReactiveOperator(Kind kind, List<Trait> traits) {
  private static final ReactiveOperator UNLISTED = new ReactiveOperator(Kind.UNKNOWN, List.of());
  private static final Map<String, ReactiveOperator> ALL =
      NameTable.read(
          "reactive-operators.txt",
          row ->
              new ReactiveOperator(
                  Kind.valueOf(row.get(0)), row.stream().skip(1).map(Trait::valueOf).toList()));

  private static final Map<String, ReactiveOperator> REACTOR = NameTable.under("reactor", ALL);
  private static final Map<String, ReactiveOperator> MUTINY = NameTable.under("mutiny", ALL);

  /** What an operator does. */
  public enum Kind {
    MAP,
    /** Gives each element and a sink to its function. */
    HANDLE,
    OBSERVE,
    /** Subscribes to what its function returns, for several elements at once. */
    MERGE,
    MERGE_IN_ORDER,
    /** Subscribes to what its function returns, for one element after the other. */
    CONCAT,
    FLATTEN_COLLECTION,
    /** Waits for what its function returns, and keeps the element. */
    DELAY,
    ZIP_WITH_RESULT,
    ZIP_WITH_OTHER,
    FILTER,
    FILTER_WHEN,
    /** Leaves out the elements before or after the one that its function picks. */
    CUT,
    TAKE,
    /** Leaves elements out, as the library says. */
    SELECT,
    /** Goes on on another thread. */
    MOVE,
    MOVE_TO_RAILS,
    /** May change threads, but delays no element. */
    MAY_MOVE,
    SUBSCRIBE_ELSEWHERE,
    /** Hands every element on in its order, but perhaps later or from a new subscription. */
    DEFER,
    /** Hands every element on as it is. */
    PASS,
    GROUP,
    WINDOW,
    BUFFER,
    COLLECT,
    COLLECT_LIST,
    FIRST,
    LAST,
    REDUCE,
    COUNT,
    HAS_ELEMENTS,
    BEFORE_SUBSCRIBE,
    ON_SUBSCRIBE,
    ON_SUCCESS,
    ON_COMPLETE,
    SWITCH_IF_EMPTY,
    DEFAULT_IF_EMPTY,
    THEN,
    THEN_RETURN,
    CONCAT_WITH,
    MERGE_WITH,
    ON_ERROR,
    MAP_ERROR,
    ON_TERMINATE,
    AFTER_TERMINATE,
    FINALLY,
    RETRY,
    RESUME,
    RESUME_WITH_VALUE,
    RESUME_EMPTY,
    CONTINUE,
    BLOCK,
    BLOCK_FIRST,
    BLOCK_OPTIONAL,
    TO_ITERABLE,
    TO_STREAM,
    TO_FUTURE,
    SUBSCRIBE,
    /** Gives the chain itself to its function. */
    APPLY,
    /** Subscribes once, whoever subscribes to its result. */
    SHARE,
    CONNECT,
    UNKNOWN,
    /** Says what the next method means, as {@code onFailure()} of Mutiny does. */
    SELECTOR,
    /** Like {@code MAP}, but also runs for the null item of Mutiny. */
    MAP_ITEM,
    /** Like {@code CONCAT}, but also runs for the null item of Mutiny. */
    CHAIN,
    FAIL,
    RECOVER,
    AWAIT
  }

  /** What else is known of an operator. */
  public enum Trait {
    /** Turns a {@code Flux} into a {@code Mono}. */
    MONO,
    /** Turns a {@code Mono} into a {@code Flux}. */
    FLUX,
    /** Its name shows a receiver of unknown type to be a chain. */
    TELLING,
    /** Its name shows that in code that is known to be reactive. */
    IN_CHAIN,
    /** Continues a chain that is not seen only if the receiver has the type of one. */
    IF_TYPED,
    /** Can cancel its source. */
    CANCELS,
    /** Its function leaves the outcome of the chain as it is. */
    NEUTRAL,
    /** Differs from its kind in a way that the checker does not model. */
    NOT_SEARCHED
  }

  /** Returns the operator of Reactor that has this name. */
  public static ReactiveOperator ofReactor(String method) {
    return REACTOR.getOrDefault(method, UNLISTED);
  }

  /** Returns the operator that only Mutiny has under this name. */
  public static ReactiveOperator ofMutiny(String method) {
    return MUTINY.getOrDefault(method, UNLISTED);
  }

  /** Returns the operator of either library. For a name that both list, it is Reactor's. */
  public static ReactiveOperator of(String method) {
    return REACTOR.getOrDefault(method, ofMutiny(method));
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** Returns whether its name shows a receiver to be a chain, in code that is reactive. */
  public boolean showsChain() {
    return is(Trait.TELLING) || is(Trait.IN_CHAIN);
  }

  /** Returns whether it subscribes and waits for the outcome. */
  public boolean blocks() {
    return switch (kind) {
      case BLOCK, BLOCK_FIRST, BLOCK_OPTIONAL, AWAIT -> true;
      default -> false;
    };
  }

  /** Returns whether it can turn a failure into a result. */
  public boolean recovers() {
    return switch (kind) {
      case RESUME, RESUME_WITH_VALUE, RESUME_EMPTY, CONTINUE, RECOVER -> true;
      default -> false;
    };
  }
}
