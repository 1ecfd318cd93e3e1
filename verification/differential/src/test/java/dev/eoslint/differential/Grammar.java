package dev.eoslint.differential;

import dev.eoslint.differential.Production.Scope;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes random programs from the productions in the resources. */
final class Grammar {
  private static final List<String> CHAPTERS =
      List.of(
          "variables",
          "expressions",
          "statements",
          "classes",
          "functions",
          "jdk",
          "lombok",
          "idioms",
          "patterns");
  private static final int DEPTH = 4;
  private static final Production BODY = Production.of("body", "body", "$do $do $use", "");
  private final List<Production> productions = new ArrayList<>();

  private final int deepest;

  /** Creates the grammar of one chapter, whose programs nest to about this depth. */
  Grammar(String chapter, int deepest) {
    this.deepest = deepest;
    read(chapter);
  }

  Grammar() {
    deepest = DEPTH;
    CHAPTERS.forEach(this::read);
  }

  static String resource(String name) {
    try (InputStream bytes = Grammar.class.getResourceAsStream(name)) {
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void read(String chapter) {
    String text = resource(chapter + ".txt");
    Matcher rule =
        Pattern.compile("(?m)^(\\w+): (.*(?:\\R  [^+].*)*)((?:\\R  \\+.*)*)").matcher(text);
    while (rule.find()) {
      String origin = chapter + ".txt:" + text.substring(0, rule.end(1)).lines().count();
      productions.add(
          Production.of(
              origin, rule.group(1), rule.group(2), rule.group(3).replaceAll("\\R  \\+", "")));
    }
  }

  List<Production> productions() {
    return productions;
  }

  Derivation program(Random random) {
    return derive(BODY, Scope.METHOD, deepest, random);
  }

  /** Returns a small program around {@code production}. */
  Derivation programWith(Production production, Random random) {
    Derivation part = derive(production, Scope.METHOD, 0, random);
    while (!part.production().sort().equals("do")) {
      part = userOf(part, random);
    }
    return derive(BODY, Scope.METHOD, 0, random).with(1, part);
  }

  /** Returns the simplest program that has {@code production}. */
  Derivation smallestWith(Production production) {
    Derivation part =
        new Derivation(
            production, production.holes().stream().map(hole -> simplest(hole.sort())).toList());
    while (!part.production().sort().equals("do")) {
      Production.Hole hole = new Production.Hole(part.production().sort(), Scope.METHOD);
      Production user =
          productions.stream()
              .filter(each -> each.holes().contains(hole))
              .findFirst()
              .orElseThrow();
      part =
          new Derivation(user, user.holes().stream().map(other -> simplest(other.sort())).toList())
              .with(user.holes().indexOf(hole), part);
    }
    return part;
  }

  private Derivation userOf(Derivation part, Random random) {
    Production.Hole hole = new Production.Hole(part.production().sort(), Scope.METHOD);
    Production user =
        productions.stream()
            .filter(each -> each.holes().contains(hole))
            .min(
                Comparator.comparing((Production each) ->
                    switch (each.sort()) {
                      case "use" -> 0;
                      case "int", "str", "do" -> 1;
                      default -> 2;
                    }))
            .orElseThrow();
    return derive(user, Scope.METHOD, 0, random).with(user.holes().indexOf(hole), part);
  }

  Derivation simplest(String sort) {
    Production first =
        productions.stream().filter(each -> each.sort().equals(sort)).findFirst().orElseThrow();
    return new Derivation(
        first, first.holes().stream().map(hole -> simplest(hole.sort())).toList());
  }

  private Derivation derive(Production production, Scope scope, int depth, Random random) {
    List<Derivation> parts = new ArrayList<>();
    for (Production.Hole hole : production.holes()) {
      Scope inner = Collections.min(List.of(scope, hole.scope()));
      parts.add(
          depth < -2
              ? simplest(hole.sort())
              : derive(choose(hole.sort(), inner, depth, random), inner, depth - 1, random));
    }
    return new Derivation(production, parts);
  }

  /**
   * Plain reads and writes of the common variables are favored, since they connect the other parts.
   */
  private Production choose(String sort, Scope scope, int depth, Random random) {
    List<Production> fitting =
        productions.stream()
            .filter(each -> each.sort().equals(sort) && each.needs().compareTo(scope) <= 0)
            .toList();
    List<Production> plain =
        fitting.stream()
            .filter(each ->
                each.origin().startsWith("variables") && each.code().matches("[\\w$.()\\[\\] ;]+"))
            .toList();
    boolean ends = depth <= 0 || (depth < DEPTH && random.nextInt(3) == 0);
    List<Production> offered = ends && !plain.isEmpty() && !sort.equals("set") ? plain : fitting;
    return offered.get(random.nextInt(offered.size()));
  }
}
