package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.YamlMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds a key to a YAML or JSON document, in the style of the keys around it. */
record YamlInsertion(EditableText text, YamlMapping root, String kafkaKey, String value) {

  private static final int USUAL_INDENT = 2;

  private static final Pattern BLOCK_HEADER =
      Pattern.compile("\\s[|>]([-+\\d]{0,2})[ \\t]*+(?:#.*)?$", Pattern.MULTILINE);

  /**
   * An insertion.
   *
   * @param anchored whether it is inside of a mapping that aliases can repeat
   */
  record Added(TextEdit edit, boolean anchored) {}

  /** A mapping, and the part of the new flat key that is below it. */
  private record Target(YamlMapping mapping, String rest, boolean anchored) {}

  Optional<Added> add(String property) {
    Target target = deepest(new Target(root, property, root.anchored()));
    YamlMapping.Member neighbor = neighbor(target);
    Optional<TextEdit> edit =
        target.mapping().flow()
            ? Optional.of(inBraces(target, neighbor))
            : inBlock(target, neighbor);
    return edit.map(found -> new Added(found, target.anchored()));
  }

  private static Target deepest(Target outer) {
    Target deepest = outer;
    for (YamlMapping.Member member : outer.mapping().members()) {
      if (member.mapping().isPresent() && outer.rest().startsWith(member.name() + ".")) {
        YamlMapping inner = member.mapping().get();
        String rest = outer.rest().substring(member.name().length() + 1);
        Target found = deepest(new Target(inner, rest, outer.anchored() || inner.anchored()));
        deepest = found.rest().length() < deepest.rest().length() ? found : deepest;
      }
    }
    return deepest;
  }

  /** Returns the last of the members whose names have most in common with the new key. */
  private static YamlMapping.Member neighbor(Target target) {
    YamlMapping.Member nearest = target.mapping().members().get(0);
    for (YamlMapping.Member member : target.mapping().members()) {
      if (ConfigText.commonNames(member.name(), target.rest())
          >= ConfigText.commonNames(nearest.name(), target.rest())) {
        nearest = member;
      }
    }
    return nearest;
  }

  private TextEdit inBraces(Target target, YamlMapping.Member neighbor) {
    String quote = text.content().charAt(neighbor.start()) == '"' ? "\"" : "";
    String gap =
        text.startsLine(neighbor.start())
            ? text.lineBreakAt(neighbor.start()) + text.indentAt(neighbor.start())
            : " ";
    return text.insert(
        neighbor.end(), "," + gap + quote + target.rest() + quote + ": " + quote + value + quote);
  }

  private Optional<TextEdit> inBlock(Target target, YamlMapping.Member neighbor) {
    List<String> names = names(target, neighbor);
    // A key of its own would replace all that a merge key brings in under that name.
    boolean merges = target.mapping().members().stream().anyMatch(it -> it.name().equals("<<"));
    if (merges && names.size() > 1) {
      names = List.of(target.rest());
    }
    if (!text.startsLine(neighbor.start())) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    for (int depth = 0; depth < names.size(); depth++) {
      lines.add(
          text.indentAt(neighbor.start())
              + " ".repeat(depth * indentStep())
              + names.get(depth)
              + (depth == names.size() - 1 ? ": " + value : ":"));
    }
    return Optional.of(
        takesNextLineBreak(neighbor)
            ? text.insertLinesBefore(neighbor.start(), lines)
            : text.insertLinesAfter(neighbor.end(), lines));
  }

  /**
   * The line break that ends a block scalar is a part of its value, and so are the blank lines
   * after it if its header has a plus sign (YAML 1.2, 8.1.1.2).
   */
  private boolean takesNextLineBreak(YamlMapping.Member member) {
    boolean endsFile =
        member.end() + text.restOfLine(member.end()).length() == text.content().length();
    return BLOCK_HEADER
        .matcher(text.content())
        .region(member.start(), member.end())
        .results()
        .anyMatch(header -> endsFile || header.group(1).contains("+"));
  }

  /**
   * Splits the new key into nested names. Not every framework reads a name with dots, so Kafka's
   * key stays whole only beside other such names.
   */
  private List<String> names(Target target, YamlMapping.Member neighbor) {
    String rest = target.rest();
    if (ConfigText.commonNames(neighbor.name(), rest) > 0) {
      return List.of(rest);
    }
    boolean whole =
        target.mapping().members().stream().anyMatch(member -> member.name().contains("."))
            && ("." + rest).endsWith("." + kafkaKey);
    String nested = whole ? rest.substring(0, rest.length() - kafkaKey.length()) : rest;
    return Stream.concat(Stream.of(nested.split("\\.")), Stream.of(whole ? kafkaKey : ""))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  private int indentStep() {
    return root.members().stream()
        .flatMap(outer ->
            outer.mapping().filter(inner -> !inner.flow()).stream()
                .map(inner -> column(inner.members().get(0)) - column(outer)))
        .filter(step -> step > 0)
        .findFirst()
        .orElse(USUAL_INDENT);
  }

  private int column(YamlMapping.Member member) {
    return text.source().columnOf(member.start());
  }
}
