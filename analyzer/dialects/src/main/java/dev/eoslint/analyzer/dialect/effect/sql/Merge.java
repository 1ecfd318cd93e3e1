package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code MERGE INTO}. */
final class Merge {

  private static final List<String> AFTER_ASSIGNMENTS = List.of("WHERE", "DELETE", "OUTPUT");

  private Merge() {}

  static Statement classify(Tokens tokens, Merging merging) {
    Optional<String> table =
        tokens.isWord(1, "INTO")
            ? tokens.at(2).filter(Token::isWord).map(Token::name)
            : tokens.at(1).filter(Token::isWord).map(Token::name);

    Set<String> owners = new LinkedHashSet<>();
    int using = tokens.findAny(List.of("USING"), 0);
    for (int index = 1; index < using; index++) {
      tokens.at(index).filter(Token::isWord).map(Token::name).ifPresent(owners::add);
    }
    List<Statement> updates = new ArrayList<>();
    for (Tokens branch : tokens.split("WHEN")) {
      int set = branch.findAny(List.of("SET"), 0);
      if (set < branch.size()) {
        int end = branch.findAny(AFTER_ASSIGNMENTS, set);
        Tokens condition =
            branch.isWord(end, "WHERE")
                ? branch.condition(end)
                : branch.between(
                    branch.findAny(List.of("AND"), 0) + 1, branch.findAny(List.of("THEN"), 0));
        updates.add(
            new Assignments(branch.between(set + 1, end), table, owners)
                .classify(table, condition, Map.of(), merging));
      }
    }
    return Statement.together(updates, table);
  }
}
