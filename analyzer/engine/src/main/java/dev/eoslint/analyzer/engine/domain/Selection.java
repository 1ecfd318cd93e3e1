package dev.eoslint.analyzer.engine.domain;

import java.util.List;
import java.util.Optional;

/**
 * How code has selected a value that can be one of several objects, such as a handler from a
 * registry. It tells whether running each of them at a call is a guess.
 *
 * @param beanName the name under which a container was asked for it, if that is a constant
 */
public record Selection(Kind kind, Optional<String> beanName) {

  public static final Selection UNSEEN = new Selection(Kind.UNSEEN);
  public static final Selection EACH = new Selection(Kind.EACH);
  public static final Selection BY_BRANCH = new Selection(Kind.BY_BRANCH);
  public static final Selection BY_RECORD = new Selection(Kind.BY_RECORD);
  public static final Selection BY_UNKNOWN_KEY = new Selection(Kind.BY_UNKNOWN_KEY);

  /** The ways of selecting, from the weakest evidence that an object is used to the strongest. */
  public enum Kind {
    /** No selection was seen. */
    UNSEEN,
    /** A lookup whose result could not be computed. */
    BY_UNKNOWN_KEY,
    /** An element of a collection has passed a test that could not be computed. */
    PASSED_TEST,
    /** It has failed such a test. */
    FAILED_TEST,
    /** A key or a test that depends on the record. */
    BY_RECORD,
    /** The code's own branches name the objects. */
    BY_BRANCH,
    /** It is each element of a collection in turn. */
    EACH
  }

  private Selection(Kind kind) {
    this(kind, Optional.empty());
  }

  /** Returns the selection of the bean with this name. */
  public static Selection named(String beanName) {
    return new Selection(Kind.BY_UNKNOWN_KEY, Optional.of(beanName));
  }

  /**
   * Returns the selection after a branch on a condition that could not be computed, such as {@code
   * handler.supports(command)}. It changes only for an element of a collection, since a condition
   * on any other value does not choose among objects.
   */
  public Selection tested(boolean outcome, boolean dependsOnRecord) {
    if (dependsOnRecord && (kind == Kind.EACH || isTested())) {
      return BY_RECORD;
    }
    return kind == Kind.EACH ? new Selection(outcome ? Kind.PASSED_TEST : Kind.FAILED_TEST) : this;
  }

  /**
   * Returns the selection of an element, given that of its collection. The elements of a collection
   * that was looked up by a key are as doubtful as the key; otherwise each one is used.
   */
  public Selection ofElement() {
    return kind == Kind.UNSEEN || kind == Kind.BY_BRANCH || beanName.isPresent() ? EACH : this;
  }

  /**
   * Returns whether two values with these selections can stand for each other. A join must see
   * different names and both outcomes of a test; the other kinds must not make a state differ.
   */
  boolean isLike(Selection other) {
    return beanName.equals(other.beanName)
        && (kind == other.kind || !(isTested() || other.isTested()));
  }

  /** Returns the selection where paths meet. After both outcomes of a test, it selects nothing. */
  static Selection join(List<Selection> selections) {
    return selections.stream().reduce(Selection::join).orElse(UNSEEN);
  }

  private Selection join(Selection other) {
    if (equals(other)) {
      return this;
    } else if (isTested() && other.isTested()) {
      return EACH;
    } else if (beanName.isPresent() && other.beanName.isPresent()) {
      return BY_BRANCH;
    }
    return new Selection(kind.compareTo(other.kind) > 0 ? kind : other.kind);
  }

  private boolean isTested() {
    return kind == Kind.PASSED_TEST || kind == Kind.FAILED_TEST;
  }
}
