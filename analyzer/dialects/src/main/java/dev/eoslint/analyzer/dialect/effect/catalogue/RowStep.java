package dev.eoslint.analyzer.dialect.effect.catalogue;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * One thing that a call says or does.
 *
 * @param kind what it is
 * @param operands the arguments of the call that it is about
 * @param text what else belongs to it: a verb, a type, a reason
 */
public record RowStep(Kind kind, List<Operand> operands, String text) {

  /** Returns whether {@code name} is a word of the text, where a leading star is any beginning. */
  public boolean lists(String name) {
    return Arrays.stream(text.split(" "))
        .anyMatch(word ->
            (word.length() > 1 && word.startsWith("*"))
                ? name.endsWith(word.substring(1))
                : name.equals(word));
  }

  /**
   * An argument of the call.
   *
   * @param index its position, from 0
   * @param optional whether the call may leave it out
   */
  public record Operand(int index, boolean optional) {}

  /** What a step is about. */
  public enum Subject {
    /** Which calls the row is for. */
    CHOICE,
    /** The value that the call returns. */
    RESULT,
    /** A request to another system, and that it happens. */
    REQUEST,
    /** A statement for a relational database, its execution, and the transaction around it. */
    STATEMENT,
    /** What is written to a store without SQL, and under which condition. */
    CONTENT,
    /** What a second execution does, and what the answer tells. */
    EFFECT
  }

  /** What a step is; the README of the library tables explains each of them. */
  public enum Kind {
    IF_GIVEN(Subject.CHOICE),
    IF_TYPE(Subject.CHOICE),
    IF_VALUE(Subject.CHOICE),
    NEW(Subject.RESULT),
    COPY(Subject.RESULT),
    SELF(Subject.RESULT),
    VALUE(Subject.RESULT),
    GIVES(Subject.RESULT),
    INSTANCE(Subject.RESULT),
    JSON(Subject.RESULT, /* acts= */ true),
    LENDS(Subject.RESULT, /* acts= */ true),
    VERB(Subject.REQUEST),
    URL(Subject.REQUEST),
    VARIABLES(Subject.REQUEST),
    HEADER(Subject.REQUEST),
    HEADERS(Subject.REQUEST),
    DROPS_HEADER(Subject.REQUEST),
    CONDITION(Subject.REQUEST),
    BODY(Subject.REQUEST),
    REQUEST(Subject.REQUEST),
    FILLS_IN(Subject.REQUEST),
    FAMILY(Subject.REQUEST),
    CALLED(Subject.REQUEST),
    KEY(Subject.REQUEST),
    SENDS(Subject.REQUEST, /* acts= */ true),
    SENDS_IF_DROPPED(Subject.REQUEST),
    CALLS(Subject.REQUEST, /* acts= */ true),
    WRITES_BODY(Subject.REQUEST, /* acts= */ true),
    READS_ANSWER(Subject.REQUEST, /* acts= */ true),
    SQL(Subject.STATEMENT),
    TABLE(Subject.STATEMENT),
    CHAIN(Subject.STATEMENT),
    GENERATED(Subject.STATEMENT),
    KEYS(Subject.STATEMENT),
    PARAMETER(Subject.STATEMENT),
    PARAMETERS(Subject.STATEMENT),
    EXECUTES(Subject.STATEMENT, /* acts= */ true),
    QUERIES(Subject.STATEMENT, /* acts= */ true),
    COMMITS(Subject.STATEMENT, /* acts= */ true),
    ROLLS_BACK(Subject.STATEMENT, /* acts= */ true),
    TRANSACTION(Subject.STATEMENT, /* acts= */ true),
    IDENTIFIES(Subject.CONTENT),
    GUARDS(Subject.CONTENT),
    FIELD(Subject.CONTENT),
    MATCHES(Subject.CONTENT),
    COMPARES(Subject.CONTENT),
    RANKS(Subject.CONTENT),
    COLLECTS(Subject.CONTENT),
    SETS(Subject.CONTENT),
    COUNTS(Subject.CONTENT),
    ITEM(Subject.CONTENT),
    MAY_IDENTIFY(Subject.CONTENT),
    MAY_HOLD_ID(Subject.CONTENT),
    GUARDS_ONLY_AT(Subject.CONTENT),
    HASHED(Subject.CONTENT),
    ENTRY(Subject.CONTENT),
    OPERATORS(Subject.CONTENT),
    TESTS(Subject.CONTENT),
    MAY_DEDUPLICATE(Subject.CONTENT),
    KEY_EXPIRES(Subject.CONTENT),
    EXPIRES(Subject.CONTENT),
    KEY_LASTS_IF(Subject.CONTENT),
    UPSERTS(Subject.CONTENT),
    UNSURE(Subject.CONTENT),
    BINDS(Subject.CONTENT),
    ONLY_NEW(Subject.CONTENT),
    KEYS_IN(Subject.CONTENT),
    ACCUMULATES(Subject.CONTENT),
    PARTS(Subject.CONTENT),
    NAMED(Subject.CONTENT),
    KIND(Subject.EFFECT),
    ONCE(Subject.EFFECT),
    TELLS(Subject.EFFECT),
    TAKES(Subject.EFFECT),
    MOVES(Subject.EFFECT),
    NEEDS(Subject.EFFECT),
    REMOVES(Subject.EFFECT),
    MAKES(Subject.EFFECT),
    LATER(Subject.EFFECT),
    ASKS(Subject.EFFECT, /* acts= */ true),

    READS(Subject.EFFECT, /* acts= */ true),
    INERT(Subject.EFFECT),
    BY_POSITION(Subject.EFFECT),
    REPEATS(Subject.EFFECT, /* acts= */ true),
    OVERWRITES(Subject.EFFECT, /* acts= */ true),
    PUTS(Subject.EFFECT, /* acts= */ true),
    POPS(Subject.EFFECT, /* acts= */ true),
    TRIMS(Subject.EFFECT, /* acts= */ true),
    ADDS(Subject.EFFECT, /* acts= */ true),
    ADDS_IF(Subject.EFFECT, /* acts= */ true),
    UPDATES(Subject.EFFECT, /* acts= */ true),
    UPDATES_ONE(Subject.EFFECT, /* acts= */ true),
    STORES(Subject.EFFECT, /* acts= */ true),
    INSERTS(Subject.EFFECT, /* acts= */ true),
    REPLACES(Subject.EFFECT, /* acts= */ true),
    REMOVES_ONE(Subject.EFFECT, /* acts= */ true),
    SCRIPT(Subject.EFFECT, /* acts= */ true),
    MAY_ADD(Subject.EFFECT, /* acts= */ true);

    private final Subject subject;

    private final boolean acts;

    Kind(Subject subject) {
      this(subject, false);
    }

    Kind(Subject subject, boolean acts) {
      this.subject = subject;
      this.acts = acts;
    }

    /** Returns what the step is about. */
    public Subject subject() {
      return subject;
    }

    /**
     * Returns whether the step only says something, so that nothing happens and nothing answers.
     */
    public boolean isDescription() {
      return !acts;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
