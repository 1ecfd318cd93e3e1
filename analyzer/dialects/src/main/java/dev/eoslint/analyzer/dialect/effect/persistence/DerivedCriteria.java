package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.dialect.effect.guard.KeyValues;
import dev.eoslint.analyzer.dialect.effect.guard.StoredConstants;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.FinderName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the criteria of a Spring Data query from the name and the arguments of its method. */
final class DerivedCriteria {
  /** A keyword precedes those that it ends with. The last one fits any criterion. */
  private static final List<Keyword> KEYWORDS =
      List.of(
          new Keyword("NotNull", Operator.NOT_NULL, 0),
          new Keyword("Null", Operator.NULL, 0),
          new Keyword("True", Operator.IN, 0),
          new Keyword("False", Operator.IN, 0),
          new Keyword("NotIn", Operator.NOT_IN, 1),
          new Keyword("Not", Operator.NOT_IN, 1),
          new Keyword("In", Operator.IN, 1),
          new Keyword("Equals", Operator.IN, 1),
          new Keyword("Between", Operator.OTHER, 2),
          new Keyword("LessThan", Operator.OTHER, 1),
          new Keyword("GreaterThan", Operator.OTHER, 1),
          new Keyword("LessThanEqual", Operator.OTHER, 1),
          new Keyword("GreaterThanEqual", Operator.OTHER, 1),
          new Keyword("Before", Operator.OTHER, 1),
          new Keyword("After", Operator.OTHER, 1),
          new Keyword("", Operator.IN, 1));

  private record Keyword(String word, Operator operator, int arguments) {
    String propertyIn(String criterion) {
      String rest = criterion.substring(0, criterion.length() - word.length());
      return rest.endsWith("Is") ? rest.substring(0, rest.length() - 2) : rest;
    }
  }

  private DerivedCriteria() {}

  static List<Criterion> of(Invocation finder) {
    if (FinderName.hasAlternatives(finder.method())) {
      return List.of();
    }
    List<Criterion> criteria = new ArrayList<>();
    int position = 0;
    for (String criterion : FinderName.criteriaOf(finder.method())) {
      Keyword keyword =
          KEYWORDS.stream().filter(each -> criterion.endsWith(each.word)).findFirst().orElseThrow();
      AbstractValue argument = finder.argumentOrOpaque(position);
      Criterion test =
          Criterion.against(
              keyword.propertyIn(criterion),
              keyword.operator,
              keyword.arguments == 0
                  ? List.of(Optional.of(keyword.word.toLowerCase(Locale.ROOT)))
                  : constantsIn(argument, finder.state()));
      boolean takesMany = keyword.word.equals("In") || finder.method().endsWith("AllById");
      criteria.add(takesMany ? test : KeyValues.bound(test, argument, finder.state()));
      position += keyword.arguments;
    }
    return criteria;
  }

  private static List<Optional<String>> constantsIn(AbstractValue argument, State state) {
    return state
        .object(argument, HeapObject.Sequence.class)
        .filter(HeapObject.Sequence::fixed)
        .map(HeapObject.Sequence::elements)
        .orElse(List.of(argument))
        .stream()
        .map(value -> StoredConstants.of(value, state))
        .toList();
  }
}
