package dev.eoslint.analyzer.engine.domain;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A persistent (immutable) map from object ids to values, implemented as a trie and iterated in
 * ascending order. It holds the abstract heap and the typestates.
 *
 * <p>An updated map shares all unchanged nodes with the old one, and a join visits only the nodes
 * that two maps do not share. That matters because states are forked and joined far more often than
 * they change, and hold far more objects than a path touches.
 *
 * @param <V> what is known of an object
 */
@SuppressWarnings("ReferenceEquality") // Versions of a map share their unchanged nodes.
public final class IdMap<V> {

  private static final int BITS = 4;
  private static final int WIDTH = 1 << BITS;

  /**
   * The slot of a branch that holds the tags of all its values, once a search has asked for them.
   */
  private static final int TAGS = WIDTH;

  /** Selects every value, tagged or not. */
  static final long ALL = 0;

  /** Branches and, in the lowest ones, values; {@code null} where there is none. */
  private final Object[] root;

  /** How many bits of an id lie below those that choose a branch of the root. */
  private final int shift;

  private IdMap(Object[] root, int shift) {
    this.root = root;
    this.shift = shift;
  }

  /** A value with a set of bits, by which a search skips the branches that hold nothing for it. */
  public interface Tagged {
    long tags();
  }

  /** What is done with each entry. */
  public interface Entries<V> {

    /** Takes an entry. */
    void take(int id, V value);
  }

  public static <V> IdMap<V> empty() {
    return new IdMap<>(newBranch(), 0);
  }

  /** Returns the value of {@code id}, which is not negative. */
  public Optional<V> get(int id) {
    if (!reaches(id)) {
      return Optional.empty();
    }
    Object[] branch = root;
    for (int below = shift; below > 0; below -= BITS) {
      Object next = branch[index(id, below)];
      if (next == null) {
        return Optional.empty();
      }
      branch = (Object[]) next;
    }
    return Optional.ofNullable(value(branch[index(id, 0)]));
  }

  /** Returns this map with {@code value} for {@code id}, which is not negative. */
  public IdMap<V> with(int id, V value) {
    return reaches(id) ? of(put(root, shift, id, value)) : higher().with(id, value);
  }

  /** Returns this map without what is known of {@code id}. */
  public IdMap<V> without(int id) {
    return get(id).isPresent() ? of(remove(root, shift, id)) : this;
  }

  /** Returns this map with each value changed; itself if no change gives another object. */
  public IdMap<V> replaceAll(UnaryOperator<V> change) {
    return replaceAll(ALL, change);
  }

  /** As above, for the values that have one of {@code tags}. */
  public IdMap<V> replaceAll(long tags, UnaryOperator<V> change) {
    return selects(tags, root) ? of(replaceAll(root, shift, tags, change)) : this;
  }

  /**
   * Returns the entries of this map and of {@code other}.
   *
   * @param both what becomes of two different values of one id, the one of this map first
   */
  public IdMap<V> join(IdMap<V> other, BinaryOperator<V> both) {
    if (shift < other.shift) {
      return higher().join(other, both);
    } else if (shift > other.shift) {
      return join(other.higher(), both);
    }
    return of(join(root, other.root, shift, both));
  }

  /** Takes the entries whose value is not the same object in {@code other}. */
  public void forEachBeside(IdMap<V> other, Entries<V> entries) {
    if (shift < other.shift) {
      higher().forEachBeside(other, entries);
    } else if (shift > other.shift) {
      forEachBeside(other.higher(), entries);
    } else {
      forEach(root, other.root, shift, 0, ALL, entries);
    }
  }

  /** Takes all entries. */
  public void forEach(Entries<V> entries) {
    forEach(ALL, entries);
  }

  /** Takes the entries that have one of {@code tags}. */
  public void forEach(long tags, Entries<V> entries) {
    if (selects(tags, root)) {
      forEach(root, null, shift, 0, tags, entries);
    }
  }

  /** Returns whether a value has one of {@code tags}. */
  public boolean has(long tags) {
    return selects(tags, root);
  }

  /** Returns whether {@code test} holds for a value that has one of {@code tags}. */
  public boolean anyMatch(long tags, Predicate<V> test) {
    return selects(tags, root) && anyMatch(root, shift, tags, test);
  }

  /** Returns the ids in ascending order. */
  public Set<Integer> ids() {
    Set<Integer> ids = new LinkedHashSet<>();
    forEach((id, value) -> ids.add(id));
    return Collections.unmodifiableSet(ids);
  }

  private static Object[] newBranch() {
    return new Object[WIDTH + 1];
  }

  private static boolean selects(long tags, Object entry) {
    return tags == ALL || (tagsOf(entry) & tags) != 0;
  }

  private static long tagsOf(Object entry) {
    if (!(entry instanceof Object[] branch)) {
      return ((Tagged) entry).tags();
    } else if (branch[TAGS] instanceof Long known) {
      return known;
    }
    long all = 0;
    for (int index = 0; index < WIDTH; index++) {
      all |= branch[index] == null ? 0 : tagsOf(branch[index]);
    }
    branch[TAGS] = all;
    return all;
  }

  private IdMap<V> of(Object[] changed) {
    return changed == root ? this : new IdMap<>(changed, shift);
  }

  private boolean reaches(int id) {
    return id >>> shift < WIDTH;
  }

  private IdMap<V> higher() {
    Object[] higher = newBranch();
    higher[0] = root;
    return new IdMap<>(higher, shift + BITS);
  }

  private static int index(int id, int shift) {
    return (id >>> shift) & (WIDTH - 1);
  }

  private static Object[] put(Object[] branch, int shift, int id, Object value) {
    int index = index(id, shift);
    if (shift == 0) {
      return set(branch, branch, index, value);
    }
    Object[] next = branch[index] == null ? newBranch() : (Object[]) branch[index];
    return set(branch, branch, index, put(next, shift - BITS, id, value));
  }

  private static Object[] remove(Object[] branch, int shift, int id) {
    Object[] left = copy(branch);
    int index = index(id, shift);
    left[index] = shift == 0 ? null : remove((Object[]) branch[index], shift - BITS, id);
    return left;
  }

  private Object[] replaceAll(Object[] branch, int shift, long tags, UnaryOperator<V> change) {
    Object[] changed = branch;
    for (int index = 0; index < WIDTH; index++) {
      Object before = branch[index];
      if (before != null && selects(tags, before)) {
        Object after =
            shift == 0
                ? change.apply(value(before))
                : replaceAll((Object[]) before, shift - BITS, tags, change);
        changed = set(changed, branch, index, after);
      }
    }
    return changed;
  }

  private Object[] join(Object[] here, Object[] there, int shift, BinaryOperator<V> both) {
    Object[] joined = here;
    for (int index = 0; here != there && index < WIDTH; index++) {
      Object left = here[index];
      Object right = there[index];
      if (left == null && right != null) {
        joined = set(joined, here, index, right);
      } else if (right != null && left != right) {
        Object value =
            shift == 0
                ? both.apply(value(left), value(right))
                : join((Object[]) left, (Object[]) right, shift - BITS, both);
        joined = set(joined, here, index, value);
      }
    }
    return joined;
  }

  /**
   * Returns {@code changed}, or a copy of {@code original} if it is still that, with an element.
   */
  private static Object[] set(Object[] changed, Object[] original, int index, Object element) {
    if (changed[index] == element) {
      return changed;
    }
    Object[] own = changed == original ? copy(original) : changed;
    own[index] = element;
    return own;
  }

  /** Under Java's first compiler, {@code clone} is a call into the virtual machine. */
  private static Object[] copy(Object[] branch) {
    Object[] copy = newBranch();
    System.arraycopy(branch, 0, copy, 0, WIDTH);
    return copy;
  }

  private void forEach(
      Object[] branch,
      Object @Nullable [] beside,
      int shift,
      int prefix,
      long tags,
      Entries<V> entries) {
    for (int index = 0; branch != beside && index < WIDTH; index++) {
      Object entry = branch[index];
      Object other = beside == null ? null : beside[index];
      int id = prefix | index << shift;
      boolean wanted = entry != null && entry != other && selects(tags, entry);
      if (wanted && shift == 0) {
        entries.take(id, value(entry));
      } else if (wanted) {
        forEach((Object[]) entry, (Object @Nullable []) other, shift - BITS, id, tags, entries);
      }
    }
  }

  private boolean anyMatch(Object[] branch, int shift, long tags, Predicate<V> test) {
    for (int index = 0; index < WIDTH; index++) {
      Object entry = branch[index];
      boolean found =
          entry != null
              && selects(tags, entry)
              && (shift == 0
                  ? test.test(value(entry))
                  : anyMatch((Object[]) entry, shift - BITS, tags, test));
      if (found) {
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("unchecked") // the lowest branches hold nothing else
  private V value(Object entry) {
    return (V) entry;
  }
}
