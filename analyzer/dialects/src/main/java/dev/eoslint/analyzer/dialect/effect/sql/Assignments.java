package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.dialect.effect.condition.Change;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The assignments of a {@code SET} clause. */
final class Assignments {

  /** The arithmetic operators, those that bind weakest first. */
  private static final List<Set<String>> ARITHMETIC =
      List.of(Set.of("+", "-", "||"), Set.of("*", "/"));

  /** A second execution finds the bound reached that the first one set. */
  private static final Set<String> BOUNDING = Set.of("greatest", "least");

  static final Set<String> DEFAULTING = Set.of("coalesce", "ifnull", "nvl", "isnull");

  /** The words and operators by which a value can leave its column as it is. */
  private static final Set<String> CHOOSING =
      Set.of(
          "case",
          "if",
          "iif",
          "decode",
          "nullif",
          "greatest",
          "least",
          "sign",
          "is",
          "=",
          "<>",
          "!=",
          "<",
          "<=",
          ">",
          ">=");

  /** One assignment. */
  private record Assignment(Token target, Tokens value) {}

  private final List<Assignment> all = new ArrayList<>();
  private final Set<String> owners;
  private final ColumnReads reads;
  private boolean understood = true;

  /**
   * Reads assignments.
   *
   * @param clause what stands behind {@code SET}
   * @param owners names that qualify columns of the row that is changed, in lower case
   */
  Assignments(Tokens clause, Optional<String> table, Set<String> owners) {
    this.owners = owners;
    this.reads = new ColumnReads(table.orElse(""), owners);
    for (Tokens part : clause.split(",")) {
      boolean several = part.isSymbol(0, "(");
      int equals = several ? part.closing(0) + 1 : 1;
      List<Tokens> targets = several ? part.inside(0).split(",") : List.of(part.between(0, 1));
      List<Tokens> values = several ? part.inside(equals + 1).split(",") : List.of(part.from(2));
      understood &= part.isSymbol(equals, "=") && targets.size() == values.size();
      for (int index = 0; understood && index < targets.size(); index++) {
        Tokens value = values.get(index);
        understood = targets.get(index).onlyName().isPresent() && !value.isEmpty();
        targets.get(index).onlyName().ifPresent(target -> all.add(new Assignment(target, value)));
      }
    }
    understood &= !clause.anyHoleBesidesValues();
  }

  Set<String> owners() {
    return owners;
  }

  /** Returns what they do to each column, by {@link Token#column}. */
  Map<String, Change> changes(SqlOperands operands) {
    Map<String, Change> changes = new HashMap<>();
    all.forEach(each -> changes.put(each.target().column(owners), changeBy(each, operands)));
    return changes;
  }

  /** Returns the other columns that they read, and do not change. */
  Set<String> copiedColumns() {
    Set<String> copied = new TreeSet<>();
    all.forEach(each -> copied.addAll(reads.in(each.value())));
    all.forEach(each -> copied.remove(each.target().column(owners)));
    return copied;
  }

  /**
   * Returns, for each value, whether a retry changes its column again.
   *
   * @param meets says whether a retry meets a test, such as that of {@code n = IF(test, n + 1, n)}
   */
  List<Rematch> rematchesOfValues(Function<Tokens, Rematch> meets) {
    return all.stream()
        .filter(each -> !onlyChooses(each) || readsChange(each))
        .map(each -> rematchOf(each, meets))
        .toList();
  }

  /**
   * A condition in another form is not evaluated, and may hold a retry off if it tests a change.
   */
  private Rematch rematchOf(Assignment assignment, Function<Tokens, Rematch> meets) {
    Token target = assignment.target();
    Tokens value = assignment.value().withoutCasts();
    List<Tokens> parts = testAndBranches(value);
    if (parts.size() == 3 && isOldValue(parts.get(2), target)) {
      return meets.apply(parts.getFirst());
    }
    boolean testsOwnValue =
        parts.size() == 3
            && isOldValue(parts.get(1), target)
            && mentionsTarget(new Assignment(target, parts.getFirst()));
    return testsOwnValue || (readsChange(assignment) && hasCondition(value))
        ? Rematch.UNKNOWN
        : Rematch.AS_BEFORE;
  }

  /** Returns the test and the values of an {@code IF}, or of a {@code CASE} with one test. */
  private static List<Tokens> testAndBranches(Tokens value) {
    if (value.function().equals("if")) {
      return value.inside(1).split(",");
    } else if (value.isWord(0, "CASE")
        && value.isWord(1, "WHEN")
        && value.outermost(any -> true).count() == 2
        && value.isWord(value.size() - 1, "END")) {
      return value.between(2, value.size() - 1).split("THEN").stream()
          .flatMap(part -> part.split("ELSE").stream())
          .toList();
    }
    return List.of();
  }

  private static boolean hasCondition(Tokens value) {
    return IntStream.range(0, value.size())
        .anyMatch(index ->
            CHOOSING.stream()
                .anyMatch(text -> value.isWord(index, text) || value.isSymbol(index, text)));
  }

  private Change changeBy(Assignment assignment, SqlOperands operands) {
    Token target = assignment.target();
    Tokens value = assignment.value().withoutCasts();
    if (value.isTooDeep()) {
      return Change.UNKNOWN;
    } else if (!mentionsTarget(assignment)) {
      return new Change(Change.Kind.SET, operands.of(value));
    }
    boolean joins = value.split("||").size() == 2;
    List<Tokens> arguments = joins ? value.split("||") : operands(value);
    List<Tokens> others = arguments.stream().filter(each -> !isOldValue(each, target)).toList();
    if (arguments.size() == 2
        && others.size() == 1
        && !mentionsTarget(new Assignment(target, others.get(0)))) {
      Change.Kind kind =
          switch (joins ? "array_append" : value.function()) {
            case "greatest" -> Change.Kind.RAISE;
            case "least" -> Change.Kind.LOWER;
            case "array_append" -> Change.Kind.ADD;
            case "array_remove" -> Change.Kind.REMOVE;
            default -> Change.Kind.UNKNOWN;
          };
      if (kind != Change.Kind.UNKNOWN) {
        return new Change(kind, operands.of(others.get(0)));
      } else if (DEFAULTING.contains(value.function())) {
        return new Change(
            Change.Kind.SET,
            operands.of(isOldValue(arguments.get(0), target) ? value : others.get(0)));
      }
    }
    return change(value, target).isPresent() ? Change.COUNTED : Change.UNKNOWN;
  }

  /**
   * Returns the statement with these assignments under the condition {@code where}.
   *
   * @param inserted the row that an upsert inserts if there is none, by its columns
   */
  Statement classify(
      Optional<String> table, Tokens where, Map<String, Tokens> inserted, Merging merging) {
    return classify(table, where, merging)
        .under(
            List.of(
                new ConditionalWrite(
                    table.orElse(""), this, where, inserted, merging.types(), /* alone= */ true)));
  }

  private Statement classify(Optional<String> table, Tokens where, Merging merging) {
    List<Assignment> selfReferring = all.stream().filter(this::refersToItself).toList();
    boolean repeats = all.stream().noneMatch(this::readsChange);
    if (understood && selfReferring.isEmpty() && repeats) {
      return Statement.repeats(table);
    } else if (!understood
        || !where.isExpression()
        || !all.stream().map(Assignment::value).allMatch(Tokens::isExpression)) {
      return Statement.undecided(table);
    }
    for (Assignment assignment : selfReferring) {
      Optional<String> operator = change(assignment.value(), assignment.target());
      Merging.Outcome outcome = combination(assignment, table.orElse(""), merging);
      repeats &= outcome == Merging.Outcome.SAME || onlyChooses(assignment);
      if (operator.isPresent() && outcome == Merging.Outcome.ACCUMULATES) {
        return Statement.adds(described(assignment.target().name(), operator.get()), table);
      }
    }
    return repeats
        ? Statement.repeats(table)
        : lostCopy().map(harm -> Statement.adds(harm, table)).orElse(Statement.undecided(table));
  }

  /** Returns whether a value reads what the statement changes, other than its own old value. */
  private boolean readsChange(Assignment assignment) {
    Set<String> read = reads.in(assignment.value());
    if (mentionsTarget(assignment)) {
      read.remove(assignment.target().column(owners));
    }
    return all.stream().anyMatch(each -> read.contains(each.target().column(owners)));
  }

  /**
   * Describes the copy of a column that a later assignment overwrites. After an earlier one, MySQL
   * copies the new value in each attempt, and other databases the old one.
   */
  private Optional<String> lostCopy() {
    for (int index = 0; index < all.size(); index++) {
      Assignment copy = all.get(index);
      for (Assignment later : all.subList(index + 1, all.size())) {
        if (!mentionsTarget(copy) && isOldValue(copy.value(), later.target())) {
          return Optional.of(
              "a retry copies the new value of '%s' to '%s', and the old one is lost"
                  .formatted(later.target().name(), copy.target().name()));
        }
      }
    }
    return Optional.empty();
  }

  /** Judges an assignment of the old value and further terms. Any other form merges nothing. */
  private Merging.Outcome combination(Assignment assignment, String table, Merging merging) {
    Tokens value = assignment.value();
    Token target = assignment.target();
    List<Tokens> terms = value.splitAt(operators(value, ARITHMETIC.get(0)));
    List<Tokens> others = terms.stream().filter(term -> !isOldValue(term, target)).toList();
    return others.isEmpty()
            || others.size() != terms.size() - 1
            || others.stream().anyMatch(term -> refersToItself(new Assignment(target, term)))
        ? Merging.Outcome.ACCUMULATES
        : merging.of(table, target.name(), value, others);
  }

  private static int[] operators(Tokens value, Set<String> symbols) {
    return value
        .outermost(
            index -> symbols.contains(value.get(index).text()) && value.endsOperand(index - 1))
        .toArray();
  }

  /**
   * Returns whether an assignment only chooses between the old value and others, by size or by
   * {@code NULL}. A second execution makes the same choice.
   */
  private boolean onlyChooses(Assignment assignment) {
    Tokens value = assignment.value();
    String function = value.function();
    return !refersToItself(assignment)
        || value.onlyName().isPresent()
        || ((BOUNDING.contains(function) || DEFAULTING.contains(function))
            && operands(value).stream()
                .allMatch(operand -> onlyChooses(new Assignment(assignment.target(), operand))));
  }

  private static String described(String column, String operator) {
    return switch (operator) {
      case "+" -> "a retry adds to '%s' again".formatted(column);
      case "-" -> "a retry subtracts from '%s' again".formatted(column);
      case "||" -> "a retry appends to '%s' again".formatted(column);
      default -> "a retry changes '%s' again".formatted(column);
    };
  }

  /** Returns whether the new value depends on the old one, other than as a lock's version does. */
  private boolean refersToItself(Assignment assignment) {
    return mentionsTarget(assignment) && !Guess.LOCKING_COLUMN.matches(assignment.target().name());
  }

  /** {@code VALUES(n)} is the new value, and a subquery has columns of its own. */
  private boolean mentionsTarget(Assignment assignment) {
    return reads.ofRow(assignment.value()).anyMatch(name -> isSelf(name, assignment.target()));
  }

  /** {@code EXCLUDED.n} and columns of other tables are no self reference. */
  private boolean isSelf(Token token, Token target) {
    String qualifier = token.qualifier();
    return token.isWord()
        && token.name().equals(target.name())
        && (qualifier.isEmpty()
            || qualifier.equals(target.qualifier())
            || owners.contains(qualifier));
  }

  /** Returns the operator that the old value of {@code target} goes through. */
  private Optional<String> change(Tokens value, Token target) {
    for (Set<String> symbols : ARITHMETIC) {
      int[] operators = operators(value, symbols);
      List<Tokens> terms = value.splitAt(operators);
      if (terms.size() > 1) {
        return IntStream.range(0, terms.size())
            .mapToObj(index ->
                isOldValue(terms.get(index), target)
                    ? Optional.of(value.get(operators[Math.max(index - 1, 0)]).text())
                    : change(terms.get(index), target))
            .flatMap(Optional::stream)
            .findFirst();
      }
    }
    List<Tokens> operands = operands(value);
    return LibraryName.SQL_APPENDING_FUNCTION.matches(value.function())
            && operands.stream().anyMatch(each -> isOldValue(each, target))
        ? Optional.of("||")
        : operands.stream().flatMap(each -> change(each, target).stream()).findFirst();
  }

  /**
   * Returns whether this is the old value of the column, or that with a default for {@code NULL}.
   */
  private boolean isOldValue(Tokens value, Token target) {
    String function = value.function();
    boolean keepsValue =
        function.isEmpty() || function.equals("cast") || DEFAULTING.contains(function);
    return value.onlyName().filter(name -> isSelf(name, target)).isPresent()
        || (keepsValue && operands(value).stream().anyMatch(each -> isOldValue(each, target)));
  }

  /** Returns the arguments of a call, or the operand of a cast or of parentheses. */
  private static List<Tokens> operands(Tokens value) {
    String function = value.function();
    if (value.isSymbol(value.size() - 2, "::") && value.depth(value.size() - 2) == 0) {
      return List.of(value.split("::").get(0));
    } else if (function.equals("cast")) {
      return List.of(value.inside(1).split("AS").get(0));
    } else if (!function.isEmpty()) {
      return function.equals("values") ? List.of() : value.inside(1).split(",");
    }
    return value.endsWithGroupAt(0) && !value.isWord(1, "SELECT")
        ? List.of(value.inside(0))
        : List.of();
  }
}
