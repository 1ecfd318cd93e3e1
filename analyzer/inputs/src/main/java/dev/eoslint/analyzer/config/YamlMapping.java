package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A YAML or JSON mapping as it is laid out, for adding to it. Aliases and merge keys are not
 * followed. Offsets are those of the text, and ends are exclusive.
 *
 * @param members its keys in the order of the text; at least one
 * @param flow whether it is written in braces
 * @param anchored whether aliases can repeat it elsewhere
 */
public record YamlMapping(List<Member> members, boolean flow, boolean anchored) {

  /** Copies the members. */
  public YamlMapping {
    members = List.copyOf(members);
  }

  /**
   * A key and its value.
   *
   * @param name the key without quotes and brackets
   * @param start where the key starts
   * @param end where the last part of the value ends
   * @param mapping the value, if it is a mapping with members
   */
  public record Member(String name, int start, int end, Optional<YamlMapping> mapping) {}

  /** Returns the root of the document that holds {@code offset}; empty if it is no plain YAML. */
  public static Optional<YamlMapping> rootAt(SourceText text, int offset) {
    String content =
        FileKind.JSON.isOf(text.path()) ? text.content().replace('\t', ' ') : text.content();
    if (TemplateText.of(content).isTemplate()) {
      return Optional.empty();
    }
    YamlComposer composer = new YamlComposer(content, 0, new ReadBudget());
    try {
      Optional<YamlNode> root = composer.next();
      while (root.isPresent() && root.get().end() <= offset) {
        root = composer.next();
      }
      return root.flatMap(node -> of(node, content));
    } catch (UnreadableYamlException unreadable) {
      return Optional.empty();
    }
  }

  private static Optional<YamlMapping> of(YamlNode node, String content) {
    if (!(node instanceof YamlNode.Mapping mapping) || mapping.pairs().isEmpty()) {
      return Optional.empty();
    }
    List<Member> members = new ArrayList<>();
    for (YamlNode.Pair pair : mapping.pairs()) {
      String name = pair.key() instanceof YamlNode.Scalar key ? key.text() : "";
      members.add(
          new Member(
              FlatKeys.withoutBrackets(name),
              pair.key().start(),
              end(pair.value(), content),
              of(pair.value(), content)));
    }
    return Optional.of(
        new YamlMapping(members, isFlow(mapping, content), content.charAt(mapping.start()) == '&'));
  }

  private static boolean isFlow(YamlNode.Mapping mapping, String content) {
    return content.substring(mapping.start(), mapping.pairs().get(0).key().start()).contains("{")
        && content.charAt(mapping.end() - 1) == '}';
  }

  /** A block's own end is where the next token starts, after blank lines and comments. */
  private static int end(YamlNode node, String content) {
    if (node instanceof YamlNode.Mapping mapping
        && !mapping.pairs().isEmpty()
        && !isFlow(mapping, content)) {
      return end(mapping.pairs().get(mapping.pairs().size() - 1).value(), content);
    } else if (node instanceof YamlNode.Sequence list
        && !list.items().isEmpty()
        && content.charAt(list.end() - 1) != ']') {
      return end(list.items().get(list.items().size() - 1), content);
    }
    return node.end();
  }
}
