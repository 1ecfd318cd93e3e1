package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code UPDATE}. */
final class Update {

  static final List<String> AFTER_ASSIGNMENTS =
      List.of("WHERE", "FROM", "RETURNING", "ORDER", "LIMIT", "OUTPUT");

  private Update() {}

  static Statement classify(Tokens tokens, Merging merging) {
    OptionalInt set = tokens.find("SET", 1);
    if (set.isEmpty()) {
      return Statement.undecided(Optional.empty());
    }
    Tokens target = tokens.between(1, set.getAsInt());
    Optional<String> table =
        firstNames(target).filter(name -> !name.equals("only") && !name.equals("top")).findFirst();
    int end = tokens.findAny(AFTER_ASSIGNMENTS, set.getAsInt());

    Set<String> owners = new LinkedHashSet<>();
    firstNames(target).forEach(owners::add);
    Tokens joined = tokens.between(end, tokens.findAny(List.of("WHERE"), end));
    if (tokens.isWord(end, "FROM") && table.filter(joined::contains).isPresent()) {
      // Under any name, a join of the table with itself reads the rows before the change.
      firstNames(joined).forEach(owners::add);
    }
    return new Assignments(tokens.between(set.getAsInt() + 1, end), table, owners)
        .classify(table, tokens.condition(end), Map.of(), merging);
  }

  private static Stream<String> firstNames(Tokens target) {
    return IntStream.range(0, target.size())
        .mapToObj(target::get)
        .filter(Token::isWord)
        .map(Token::name);
  }
}
