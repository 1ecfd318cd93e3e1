package dev.eoslint.differential.protocol;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One way to write one aspect of a program, such as the holder "null-check". README.md describes
 * the notation.
 *
 * @param name {@link #DEFAULTS} for what all fragments of the dimension share
 * @param needs the traits that earlier choices must give, or with "!" must not give
 * @param parts the code by the name of the part; the first part has the empty name
 */
record Fragment(
    String dimension,
    String name,
    int weight,
    List<String> needs,
    List<String> gives,
    Map<String, List<String>> parts) {
  static final String DEFAULTS = "*";

  /** Reads the fragments of a resource, in their order. */
  static List<Fragment> read(String resource) {
    String text = Resources.text(resource).replaceAll("(?m)^(#.*)?\\R", "");
    return Pattern.compile("(?m)^== ")
        .splitAsStream(text)
        .filter(block -> !block.isEmpty())
        .map(block -> parse(block.lines().toList()))
        .toList();
  }

  private static Fragment parse(List<String> lines) {
    Map<String, List<String>> parts = new HashMap<>();
    String part = "";
    for (String line : lines.subList(1, lines.size())) {
      if (line.startsWith("-- ")) {
        part = line.substring(3);
        parts.put(part, new ArrayList<>());
      } else {
        parts.computeIfAbsent(part, _ -> new ArrayList<>()).add(line.strip());
      }
    }
    List<String> header = List.of(lines.get(0).split(" "));
    int weight =
        values(header, "weight=").stream().mapToInt(Integer::parseInt).findFirst().orElse(1);
    return new Fragment(
        header.get(0),
        header.get(1),
        weight,
        values(header, "needs="),
        values(header, "gives="),
        parts);
  }

  private static List<String> values(List<String> header, String key) {
    return header.stream()
        .filter(word -> word.startsWith(key))
        .flatMap(word -> Stream.of(word.substring(key.length()).split(",")))
        .toList();
  }

  boolean fits(Set<String> traits) {
    return needs.stream()
        .allMatch(need ->
            need.startsWith("!") ? !traits.contains(need.substring(1)) : traits.contains(need));
  }

  @Override
  public String toString() {
    return dimension + ":" + name;
  }
}
