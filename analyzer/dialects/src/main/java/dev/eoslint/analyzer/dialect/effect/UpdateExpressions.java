package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.DocumentTexts;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.FieldUses;
import dev.eoslint.analyzer.dialect.effect.call.FieldUses.Use;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads updates and conditions that are written as text.
 *
 * <p>Sources: the update and condition expressions of DynamoDB, the clauses of Cypher.
 */
@TextParser
record UpdateExpressions(Draft draft) {
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?<![\\w.#:])([\\w.#]++)\\s*+=\\s*+(:\\w++)?");
  private static final Pattern COPY =
      Pattern.compile("(?<![\\w.#:])([\\w.#]++)\\s*+=\\s*+([\\w.#]++)\\s*+(?:,|$)");
  private static final Pattern ADDITION = Pattern.compile("(?:\\bADD\\s|,)\\s*+([\\w.#]++)\\s++:");
  private static final Pattern COMPARISON =
      Pattern.compile("(?<![\\w.#:])([\\w.#]++)\\s*+([<>=]++)\\s*+(:\\w++)");
  private static final Pattern ABSENCE =
      Pattern.compile("(?i)(?:attribute_not_exists|not\\s++contains)\\s*+\\(\\s*+([\\w.#]++)");
  private static final Pattern ALTERNATIVE = Pattern.compile("(?i)\\bOR\\b");
  private static final Map<String, String> OPERATORS =
      Map.of("<>", "$ne", "<", "$lt", "<=", "$lte", ">", "$gt", ">=", "$gte");
  private static final Pattern COUNTING =
      Pattern.compile("=\\s*+if_not_exists\\s*+\\([^()]*+\\)\\s*+[-+]");

  /** Notes what an update does to the values that are there. */
  void update(String text) {
    if (text.strip().startsWith("{")) {
      DocumentTexts.note(text, List.of(), draft);
    }
    ASSIGNMENT
        .matcher(text)
        .results()
        .forEach(set ->
            note(
                set.group(1),
                set.group(2) == null ? Use.COUNTED : Use.SET,
                "",
                Objects.requireNonNullElse(set.group(2), "")));
    ADDITION.matcher(text).results().forEach(add -> note(add.group(1), Use.COUNTED, "", ""));
    if (LibraryName.CYPHER_CREATE.matches(text)) {
      draft.accumulates("a retry creates a second node");
    } else if (LibraryName.SELF_ASSIGNMENT.matches(text)
        || LibraryName.DYNAMO_ADD_CLAUSE.matches(text)
        || LibraryName.DYNAMO_LIST_APPEND.matches(text)
        || COUNTING.matcher(text).find()) {
      draft.accumulates("a retry changes the value again");
    } else if (overwritesCopy(text)) {
      draft.accumulates("a retry copies the new value of an attribute, and the old one is lost");
    }
  }

  /** Returns whether an update of DynamoDB, which reads the old item, copies what it also sets. */
  private static boolean overwritesCopy(String text) {
    List<String> targets = ASSIGNMENT.matcher(text).results().map(set -> set.group(1)).toList();
    return text.strip().toLowerCase(Locale.ROOT).startsWith("set ")
        && COPY.matcher(text)
            .results()
            .anyMatch(
                copy -> !copy.group(1).equals(copy.group(2)) && targets.contains(copy.group(2)));
  }

  /**
   * Notes what a condition tests. An update creates the key of a missing item without naming it.
   */
  void condition(String text) {
    if (ALTERNATIVE.matcher(text).find()) {
      draft.mark(Draft.Mark.ALTERNATIVES);
    }
    for (MatchResult test : COMPARISON.matcher(text).results().toList()) {
      note(
          test.group(1),
          test.group(2).equals("=") ? Use.MATCHED : Use.COMPARED,
          OPERATORS.getOrDefault(test.group(2), ""),
          test.group(3));
    }
    for (MatchResult absent : ABSENCE.matcher(text).results().toList()) {
      String field = absent.group(1);
      boolean ofAttribute = absent.group().toLowerCase(Locale.ROOT).startsWith("attribute");
      note(field, Use.COMPARED, ofAttribute ? "$isNull" : "", "");
      if (ofAttribute && Guess.KEY_ATTRIBUTE.matches(field.toLowerCase(Locale.ROOT))) {
        note(field, Use.SET, "", "");
      }
    }
  }

  /** A placeholder stands for the same value wherever it is used, and for another than the rest. */
  private void note(String field, Use use, String operator, String placeholder) {
    FieldUses uses = new FieldUses(draft);
    uses.select(Optional.of(field));
    uses.note(use, operator, CallObjects.constant(placeholder));
  }
}
